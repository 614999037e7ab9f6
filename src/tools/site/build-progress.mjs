// Follows a build by the lines that it prints.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { root } from "../run.mjs";

/**
 * @typedef {object} Progress
 * @property {"running" | "finished" | "failed"} status
 * @property {number} step an index into `STEPS`
 * @property {readonly string[]} built the directories of the finished languages, of which the first is ""
 * @property {readonly string[]} lines the end of the output
 */

/** @type {Progress} */
export const NOTHING_BUILT = { status: "running", step: 0, built: [], lines: [] };

/** The line with which each step begins. progress-text.json has their names. */
const STEPS = [/^Installing/, /^Building the site/, /^Bundling the pages/];

/** Docusaurus prints this when it has written a language and checked its links. */
const BUILT = /Generated static files in "build[\\/]?(.*)"/;

const LINES_MAX = 200;

const TRANSLATIONS = readdirSync(join(root, "i18n"));

/**
 * @param {Progress} progress
 * @param {string} printed
 * @returns {Progress}
 */
export function afterLine({ status, step, built, lines }, printed) {
  const line = stripVTControlCharacters(printed);
  const begun = STEPS.findIndex((start) => start.test(line));
  const directory = BUILT.exec(line)?.[1];
  return {
    status,
    step: Math.max(step, begun),
    built: directory === undefined ? built : [...built, directory],
    lines: [...lines, line].slice(-LINES_MAX),
  };
}

/**
 * Whether the files in a directory at the top of the site can be served.
 * @param {Progress} progress
 * @param {string} directory
 * @returns {boolean}
 */
export function isReady({ status, built }, directory) {
  return status === "finished" || built.includes(TRANSLATIONS.includes(directory) ? directory : "");
}
