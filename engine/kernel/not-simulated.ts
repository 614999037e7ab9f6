import type { Effect } from "./process.ts";

/** Something that works on a real system and not in the simulation. It reaches the trace, so no redirection or exit code can hide it. */
export interface NotSimulated {
  /** The program that was asked. The shell replaces its name by the whole command. */
  readonly command: string;
  readonly what: string;
  /** A form that works, or what happens instead. */
  readonly instead?: string;
}

export const NOT_SIMULATED = "NotSimulated";

/** The message without the command: `not simulated: -j; leave it out`. */
export function explanationOf({ what, instead }: Omit<NotSimulated, "command">): string {
  return `not simulated: ${what}${instead === undefined ? "" : `; ${instead}`}`;
}

export function gapNote(gap: NotSimulated): Effect {
  return { kind: "note", note: { reason: NOT_SIMULATED, facts: { ...gap, message: explanationOf(gap) } } };
}

/**
 * The gap that a problem stands for, if any. Parsers return their problems as sentences, and the program that called them converts the sentence.
 * Pass only the engine's own sentences, never what a command has printed.
 */
export function gapIn(problem: string, command: string): NotSimulated | undefined {
  const [, what, instead] = /(?:^|: |:\d+ )not simulated: (.+?)(?:; (.+))?$/m.exec(problem) ?? [];
  return what === undefined ? undefined : { command, what, ...(instead === undefined ? {} : { instead }) };
}
