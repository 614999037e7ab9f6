import type { Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";

/**
 * A progress indicator on standard error. It overwrites one line at a terminal, and adds a line periodically in a log.
 */
export interface ProgressLine {
  /** `share` from 0 to 1. */
  readonly show: (share: number) => void;
  readonly end: () => void;
}

/** A short run needs no progress. */
const QUIET_MILLIS = 2_000;
const TERMINAL_MILLIS = 200;
const LOG_MILLIS = 10_000;

export function progressOn(
  terminal: Terminal,
  work: "read" | "graded" | "verified" | "repeated",
  total: number,
): ProgressLine {
  const startedAt = performance.now();
  const isTerminal = terminal.isInteractive === true;
  let printedAt = startedAt;
  let isShown = false;
  return {
    show: (share) => {
      const now = performance.now();
      const pause = isTerminal ? TERMINAL_MILLIS : LOG_MILLIS;
      if (share >= 1 || now - startedAt < QUIET_MILLIS || now - printedAt < pause) return;
      printedAt = now;
      isShown = isTerminal;
      const line = cliText[`progress.${work}`]({
        count: Math.floor(share * total),
        total,
        percent: Math.floor(share * 100),
      });
      terminal.error(isTerminal ? `\r${line}` : `${line}\n`);
    },
    end: () => {
      if (isShown) terminal.error("\r\u001b[K");
    },
  };
}
