import type { World } from "@workbook/engine";
import type { Execution } from "@workbook/labs";
import type { Moment, Picture, Values } from "../../session/explorable.ts";

/** What a picture is computed from: the run of an explorable, or of a lab's replay. */
export interface RecordedRun {
  readonly start: World;
  readonly execution: Execution;
}

export interface PictureResult<Content> {
  readonly data: Content;
  /** The facts at the end of the run. */
  readonly facts: Values;
  /** The facts that counters show during the run, in order. The first moment is at share 0. */
  readonly moments?: readonly Moment[];
  /** The share of the run at which the picture shows the outcome. The verdict waits for it. */
  readonly reveal?: number;
}

export function textOption(picture: Picture, name: string): string {
  const value = picture[name];
  if (typeof value !== "string") throw new Error(`the ${picture.view} picture needs the option "${name}"`);
  return value;
}
