/** Signal numbers on Linux, x86-64. Source: signal(7). */
// cspell:ignore STKFLT TSTP TTIN TTOU XCPU XFSZ VTALRM
export const SIGNAL_NUMBERS: Readonly<Record<string, number>> = Object.fromEntries(
  "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH POLL PWR SYS"
    .split(" ")
    .map((name, index) => [name, index + 1]),
);

/** Why `kill` cannot send a signal. */
export function signalProblem(name: string): string | undefined {
  if (/^(?:STOP|TSTP|TTIN|TTOU)$/.test(name)) return `not simulated: stopping a process with SIG${name}`;
  return name === "0" || Object.hasOwn(SIGNAL_NUMBERS, name) ? undefined : `bad signal name '${name}'`;
}

/** The exit code of a process that a signal killed: 128 and the signal's number. */
export function codeOfSignal(signal: string): number {
  return 128 + (SIGNAL_NUMBERS[signal] ?? 0);
}

/** `SIGTERM`, `term` and `15` are all `TERM`. */
export function signalNamed(text: string): string {
  const name = text.toUpperCase().replace(/^SIG/, "");
  return Object.entries(SIGNAL_NUMBERS).find(([, number]) => String(number) === name)?.[0] ?? name;
}

/** The signal in an option such as `-HUP`, `-sighup` or `-1`. Undefined for any other word. */
export function signalOption(word = ""): string | undefined {
  const name = signalNamed(word.slice(1));
  const isSignal = /^-(?:\d+|[A-Z]{3,})$/.test(word) || (word.startsWith("-") && Object.hasOwn(SIGNAL_NUMBERS, name));
  return isSignal ? name : undefined;
}
