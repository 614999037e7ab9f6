// Follows a build by the lines that it prints.
import { stripVTControlCharacters } from "node:util";

export interface Progress {
  readonly status: "running" | "finished" | "failed";
  /** An index into `STEPS`. */
  readonly step: number;
  /** The end of the output. */
  readonly lines: readonly string[];
}

export const NOTHING_BUILT: Progress = { status: "running", step: 0, lines: [] };

/** The line with which each step begins. progress-text.json has their names. */
const STEPS = [/^Installing/, /^Building the site/, /^Bundling the pages/];

const LINES_MAX = 200;

export function afterLine({ status, step, lines }: Progress, printed: string): Progress {
  const line = stripVTControlCharacters(printed);
  const begun = STEPS.findIndex((start) => start.test(line));
  return { status, step: Math.max(step, begun), lines: [...lines, line].slice(-LINES_MAX) };
}
