// Follows a build by the lines that it prints.
import { stripVTControlCharacters } from "node:util";

/**
 * @typedef {object} Progress
 * @property {"running" | "finished" | "failed"} status
 * @property {number} step an index into `STEPS`
 * @property {readonly string[]} lines the end of the output
 */

/** @type {Progress} */
export const NOTHING_BUILT = { status: "running", step: 0, lines: [] };

/** The line with which each step begins. progress-text.json has their names. */
const STEPS = [/^Installing/, /^Building the site/, /^Bundling the pages/];

const LINES_MAX = 200;

/**
 * @param {Progress} progress
 * @param {string} printed
 * @returns {Progress}
 */
export function afterLine({ status, step, lines }, printed) {
  const line = stripVTControlCharacters(printed);
  const begun = STEPS.findIndex((start) => start.test(line));
  return { status, step: Math.max(step, begun), lines: [...lines, line].slice(-LINES_MAX) };
}
