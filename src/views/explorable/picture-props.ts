import type { Explorable, Snapshot, Values } from "../../session/explorable.ts";

/** The props of a picture that exists only in explorables. */
export interface PictureProps<Content, Options = Values> {
  readonly data: Content;
  readonly options: Options;
  readonly snapshot: Snapshot;
  /** How much of the run has been played, from 0 to 1. */
  readonly share: number;
  /** Simulated seconds a second, or 0 while a live cluster is not running. */
  readonly speed: number;
  /** Sets a control, for parts that the reader can click or drag. A replay has no controls. */
  readonly onSet?: ((control: string, value: unknown) => void) | undefined;
  readonly controls?: Explorable["controls"];
  /** The controls' settings, which are ahead of the data while the engine computes. */
  readonly settings?: Values;
  /** Moves the displayed time to a share of the run. */
  readonly onSeek?: ((share: number) => void) | undefined;
  readonly onClick: (target: Target) => void;
}

/** A part of a picture that the reader can click. */
export interface Target {
  readonly kind: string;
  readonly name: string;
  readonly isUp?: boolean | undefined;
}
