// Which attempts from inside a container succeed, and whether its application still serves a client.
import { exec, type World } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { textOption } from "../../reading/options.ts";

export interface ReachTarget {
  readonly label: string;
  readonly icon: "pod" | "process" | "file" | "router" | "power" | "program" | "port";
  /** Succeeds in the container if the target is within its reach. */
  readonly command: string;
}

export interface ReachOptions {
  readonly deployment: string;
  /** The first half is drawn above the Pod, and the rest below it. */
  readonly places: readonly { readonly label: string; readonly targets: readonly ReachTarget[] }[];
  /** A request from outside, which the application passes on to `backend`. */
  readonly client?: { readonly label: string; readonly command: string };
  readonly backend?: string;
}

export interface ReachPicture {
  /** By place and target. */
  readonly reached: readonly (readonly boolean[])[];
  readonly isServing: boolean;
}

export const reachReader: Reader<"reach", ReachPicture> = { read: reachOf };

function reachOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<ReachPicture> {
  const { places, client } = picture as Picture & ReachOptions;
  const deployment = textOption(picture, "deployment");
  // Without a running container, every attempt would look refused.
  if (!succeeds(world, deployment, "true")) throw new Error(`the reach picture cannot enter "${deployment}"`);
  const reached = places.map(({ targets }) => targets.map(({ command }) => succeeds(world, deployment, command)));
  const isServing = client !== undefined && exec(world, client.command).exitCode === 0;
  return {
    data: { reached, isServing },
    facts: { reached: reached.flat().filter(Boolean).length, isServing },
    reveal: 0.9,
  };
}

const COMMAND_NOT_FOUND = 127;

function succeeds(world: World, deployment: string, command: string): boolean {
  const quoted = `'${command.replaceAll("'", String.raw`'\''`)}'`;
  const { exitCode, stderr } = exec(world, `kubectl exec deployment/${deployment} -- sh -c ${quoted}`);
  if (exitCode === 0) return true;
  // A gap in the simulation must not be drawn as a defense.
  if (exitCode === COMMAND_NOT_FOUND || stderr.includes("not simulated"))
    throw new Error(`the reach picture cannot try "${command}": ${stderr}`);
  return false;
}
