/** Signal numbers on Linux, x86-64. Source: signal(7). */
export const SIGNAL_NUMBERS: Readonly<Record<string, number>> = {
  HUP: 1,
  INT: 2,
  QUIT: 3,
  ABRT: 6,
  KILL: 9,
  USR1: 10,
  SEGV: 11,
  USR2: 12,
  PIPE: 13,
  TERM: 15,
};

/** The exit code of a process that a signal killed: 128 and the signal's number. */
export function codeOfSignal(signal: string): number {
  return 128 + (SIGNAL_NUMBERS[signal] ?? 0);
}

/** `SIGTERM`, `term` and `15` are all `TERM`. */
export function signalNamed(text: string): string {
  const name = text.toUpperCase().replace(/^SIG/, "");
  return Object.entries(SIGNAL_NUMBERS).find(([, number]) => String(number) === name)?.[0] ?? name;
}
