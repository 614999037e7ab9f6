// Finds and marks the lines of output that decide a question.
import { patternOf } from "../../format/pattern.ts";
import type { Transcript } from "./transcript.ts";

export interface Match {
  /** The index of the command in the transcript. */
  readonly entry: number;
  readonly firstLine: number;
  readonly lastLine: number;
  /** The pattern's first group, or else all that it matched. */
  readonly text: string;
}

/** `^` and `$` match at every line. */
export function linePatternOf(pattern: string): RegExp {
  const { source, flags } = patternOf(pattern);
  return new RegExp(source, flags.includes("m") ? flags : `${flags}m`);
}

/** The first match within one command's output, on a later line than `after`. */
export function findMatch(transcript: Transcript, pattern: string, after?: Match): Match | undefined {
  const expression = linePatternOf(pattern);
  for (const [entry, command] of transcript.entries()) {
    if (command.kind !== "command" || entry < (after?.entry ?? 0)) continue;
    const skipped = entry === after?.entry ? after.lastLine + 1 : 0;
    const found = expression.exec(command.output.slice(skipped).join("\n"));
    if (found === null || skipped >= command.output.length) continue;
    const lineAt = (index: number): number => skipped + found.input.slice(0, index).split("\n").length - 1;
    const lastLine = lineAt(found.index + found[0].trimEnd().length);
    return { entry, firstLine: lineAt(found.index), lastLine, text: found[1] ?? found[0] };
  }
  return undefined;
}

/** Each pattern must match after the previous one. The result ends before the first that does not. */
export function findInOrder(transcript: Transcript, patterns: readonly string[]): readonly Match[] {
  const matches: Match[] = [];
  for (const pattern of patterns) {
    const match = findMatch(transcript, pattern, matches.at(-1));
    if (match === undefined) break;
    matches.push(match);
  }
  return matches;
}

export function withMarks(transcript: Transcript, matches: readonly Match[]): Transcript {
  return transcript.map((command, index) => {
    if (command.kind !== "command") return command;
    const isMarked = (line: number): boolean =>
      matches.some(({ entry, firstLine, lastLine }) => entry === index && firstLine <= line && line <= lastLine);
    return { ...command, marked: [...command.output.keys()].filter(isMarked) };
  });
}
