/** The commands that were typed, with when they began and ended in virtual time. */
export type CommandLog = readonly TypedCommand[];

export interface TypedCommand {
  readonly command: number;
  readonly line: string;
  readonly from: number;
  readonly to?: number;
  readonly isInterrupted?: boolean;
}

export function withStart(
  log: CommandLog,
  started: { readonly command: number; readonly line: string; readonly from: number },
): CommandLog {
  return [...log, started];
}

/** Adds a synthetic command that reproduces an edit made in the page's editor. */
export function withFileWrite(log: CommandLog, line: string, at: number): CommandLog {
  return [...log, { command: 0, line, from: at, to: at }];
}

export function withEnd(log: CommandLog, command: number, to: number): CommandLog {
  return log.map((entry) => (entry.command === command ? { ...entry, to } : entry));
}

export function withInterrupt(log: CommandLog, command: number): CommandLog {
  return log.map((entry) => (entry.command === command ? { ...entry, isInterrupted: true } : entry));
}

/** Drops the commands that started after `at`, for when the learner rewinds. */
export function commandsUntil(log: CommandLog, at: number): CommandLog {
  return log.filter((entry) => entry.from <= at);
}

/** Shorter pauses get no `sleep`. */
const PAUSE_MILLIS_MIN = 100;

/**
 * Converts the log to the lines of `commands.sh`, so that grading reproduces its timing. A pause becomes `sleep`, and a
 * command interrupted with Ctrl-C is wrapped in `timeout`.
 */
export function commandLines(log: CommandLog, origin: number): readonly string[] {
  return groupLines(log, origin).flat();
}

/** `commandLines` as they were entered, without the pauses and Ctrl+C. `isEntered` tells a typed `sleep` from a pause. */
export function enteredLines(lines: readonly string[], isEntered?: (pause: string) => boolean): readonly string[] {
  return lines
    .filter((line) => !/^sleep \d+\.\d+$/.test(line) || isEntered?.(line))
    .map((line) => line.replace(/^timeout \d+\.\d+ /, ""));
}

/** Where each command is among `commandLines`, counted from 0. */
export function commandIndexes(log: CommandLog, origin: number): readonly number[] {
  let index = -1;
  return groupLines(log, origin).map((lines) => (index += lines.length));
}

/** Each command's line, after that of its pause. */
function groupLines(log: CommandLog, origin: number): readonly (readonly string[])[] {
  let previousEnd = origin;
  return log.map(({ line, from, to = from, isInterrupted }) => {
    const pause = from - previousEnd;
    const own = isInterrupted === true ? `timeout ${secondsOf(to - from)} ${line}` : line;
    previousEnd = to;
    return pause >= PAUSE_MILLIS_MIN ? [`sleep ${secondsOf(pause)}`, own] : [own];
  });
}

function secondsOf(millis: number): string {
  return (millis / 1000).toFixed(3).replace(/0{1,2}$/, "");
}
