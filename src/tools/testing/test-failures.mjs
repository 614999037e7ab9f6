// The failed and flaky tests in the reports of the two test runners. A run prints them last, because often only the end of a log is kept.
import { stripVTControlCharacters } from "node:util";

/** @typedef {{ fullName: string, status: string, failureMessages?: string[] }} VitestTest */
/** @typedef {{ name: string, status: string, message?: string, assertionResults: VitestTest[] }} VitestFile */
/** @typedef {{ status: string, results: { error?: { message?: string } }[] }} PlaywrightTest */
/** @typedef {{ file: string, line: number, title: string, tests: PlaywrightTest[] }} PlaywrightSpec */
/** @typedef {{ specs?: PlaywrightSpec[], suites?: PlaywrightSuite[] }} PlaywrightSuite */

const MESSAGE_LINES = 6;
const LINE_LENGTH = 200;

/**
 * @param {unknown} report Vitest's JSON report, or undefined
 * @returns {string[]}
 */
export function vitestFailures(report) {
  return filesOf(report)
    .filter((file) => file.status === "failed")
    .flatMap((file) => fileFailures(file));
}

/**
 * A test that passed on a retry keeps the errors of its earlier tries.
 * @param {unknown} report Vitest's JSON report, or undefined
 * @returns {string[]}
 */
export function vitestFlakes(report) {
  return filesOf(report).flatMap((file) =>
    file.assertionResults
      .filter(({ status, failureMessages = [] }) => status === "passed" && failureMessages.length > 0)
      .map((test) => describe(`Flaky: ${file.name} > ${test.fullName}`, test.failureMessages?.[0])),
  );
}

/**
 * @param {unknown} report
 * @returns {VitestFile[]}
 */
function filesOf(report) {
  return /** @type {{ testResults?: VitestFile[] } | undefined} */ (report)?.testResults ?? [];
}

/**
 * A file that cannot be loaded fails without a failed test.
 * @param {VitestFile} file
 * @returns {string[]}
 */
function fileFailures(file) {
  const failed = file.assertionResults.filter((test) => test.status === "failed");
  if (failed.length === 0) return [describe(`Failed: ${file.name}`, file.message)];
  return failed.map((test) => describe(`Failed: ${file.name} > ${test.fullName}`, test.failureMessages?.[0]));
}

/**
 * @param {unknown} report Playwright's JSON report or one of its suites, or undefined
 * @param {"unexpected" | "flaky"} status
 * @returns {string[]}
 */
export function playwrightFailures(report, status) {
  const label = status === "flaky" ? "Flaky" : "Failed";
  const { specs = [], suites = [] } = /** @type {PlaywrightSuite | undefined} */ (report) ?? {};
  const own = specs.flatMap((spec) =>
    spec.tests
      .filter((test) => test.status === status)
      .map((test) => describe(`${label}: ${spec.file}:${spec.line} > ${spec.title}`, test.results[0]?.error?.message)),
  );
  return [...own, ...suites.flatMap((suite) => playwrightFailures(suite, status))];
}

/**
 * @param {string} name
 * @param {string} message
 * @returns {string}
 */
function describe(name, message = "") {
  const lines = stripVTControlCharacters(message)
    .split("\n")
    .filter((line) => line.trim() !== "")
    .slice(0, MESSAGE_LINES)
    .map((line) => `  ${line.slice(0, LINE_LENGTH)}`);
  return [name, ...lines].join("\n");
}
