// Runs the files and commands of a chapter step by step, without a terminal or a real-time clock.
import { advance, exec, type World, writeFile } from "@workbook/engine";
import { openCluster } from "@workbook/labs";
import type { ChapterCommandOutput, ChapterStep } from "../../../runtime/protocol/session.ts";

/** The state after some of a chapter's steps. */
export interface ChapterState {
  readonly world: World;
  /** The world in which the last commands began. */
  readonly before: World;
  /** What they printed. */
  readonly printed: readonly ChapterCommandOutput[];
}

export function openChapter(chapter: string): ChapterState {
  const world = openCluster(chapter);
  return { world, before: world, printed: [] };
}

export function takeStep(state: ChapterState, step: ChapterStep): ChapterState {
  const { world } = state;
  if (step.kind === "file") return { ...state, world: writeFile(world, `/home/learner/${step.name}`, step.text) };
  return step.lines.reduce(typeLine, { world, before: world, printed: [] });
}

/** The seconds of a line such as `sleep 30`, which may end with a comment. */
export function pauseOf(line: string): number | undefined {
  const seconds = /^sleep (\d+)(?: +#.*)?$/.exec(line)?.[1];
  return seconds === undefined ? undefined : Number(seconds);
}

/** `sleep 30` is waited for in virtual time. */
function typeLine({ world, before, printed }: ChapterState, line: string): ChapterState {
  const pause = pauseOf(line);
  if (pause !== undefined) {
    const noOutput = { line, stdout: "", stderr: "", terminal: "", exitCode: 0 };
    return { world: advance(world, { for: pause * 1000 }), before, printed: [...printed, noOutput] };
  }
  const { world: next, ...result } = exec(world, line);
  return { world: next, before, printed: [...printed, { line, ...result }] };
}
