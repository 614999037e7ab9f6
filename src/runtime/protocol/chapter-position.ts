import { enteredLines } from "./command-log.ts";
import type { ChapterStep } from "./session.ts";

/** How far a chapter's cluster has followed the text. */
export interface Position {
  /** How many of the chapter's command lines have run, in order. */
  readonly lines: number;
  /** Whether the reader has entered anything else. */
  readonly hasOwnCommands: boolean;
}

/** Derived from the commands, so that it also holds after a reload, a rewind, or typing the text's commands by hand. */
export function positionIn(steps: readonly ChapterStep[], typed: readonly string[]): Position {
  const chapterLines = linesIn(steps);
  const entered = enteredLines(typed, (pause) => chapterLines.includes(pause));
  const lines = entered.reduce((count, line) => count + Number(line === chapterLines[count]), 0);
  return { lines, hasOwnCommands: entered.length > lines };
}

/**
 * Returns the block that contains the chapter's command line number `lines`. A block is identified by the number of
 * steps up to and including it.
 */
export function blockAt(steps: readonly ChapterStep[], lines: number): number {
  return lines === 0 ? 0 : steps.findIndex((_, index) => linesIn(steps.slice(0, index + 1)).length >= lines) + 1;
}

export function linesIn(steps: readonly ChapterStep[]): readonly string[] {
  return steps.flatMap((step) => (step.kind === "commands" ? step.lines : []));
}

/** The chapter's files as they first appear. A later block may replace one. */
export function firstFilesIn(steps: readonly ChapterStep[]): Readonly<Record<string, string>> {
  const files = new Map<string, string>();
  for (const step of steps) if (step.kind === "file" && !files.has(step.name)) files.set(step.name, step.text);
  return Object.fromEntries(files);
}
