// The reports of the two test runners as counts. A runner that crashed, wrote no report or ran nothing counts as a failure.
import { playwrightFailures, vitestFailures } from "./test-failures.mjs";

/** @typedef {{ passed: number, failed: number, skipped: number, failures: readonly string[] }} Counts */

/**
 * @param {any} report Vitest's JSON report
 * @param {number} exitCode
 * @returns {Counts}
 */
export function countVitest(report, exitCode) {
  const skipped = number(report?.numPendingTests) + number(report?.numTodoTests);
  const passed = number(report?.numPassedTests);
  const counts = { passed, failed: number(report?.numFailedTests), skipped, failures: vitestFailures(report) };
  return withRunnerFailure("Vitest", counts, exitCode);
}

/**
 * @param {any} report Playwright's JSON report
 * @param {number} exitCode
 * @returns {Counts}
 */
export function countPlaywright(report, exitCode) {
  const stats = report?.stats;
  // A browser test that passed at a second try has passed; the list reporter names it as flaky.
  const passed = number(stats?.expected) + number(stats?.flaky);
  const skipped = number(stats?.skipped);
  const counts = { passed, failed: number(stats?.unexpected), skipped, failures: playwrightFailures(report) };
  return withRunnerFailure("Playwright", counts, exitCode);
}

/**
 * Counts a crash, an empty run or an error outside the tests as one failure.
 * @param {string} runner
 * @param {Counts} counts
 * @param {number} exitCode
 * @returns {Counts}
 */
function withRunnerFailure(runner, counts, exitCode) {
  const unexplained = counts.failed === 0 && (exitCode !== 0 || counts.passed === 0);
  if (!unexplained) return counts;
  const failure = `Failed: ${runner} exited with ${exitCode} after ${counts.passed} passed tests. Its output is above.`;
  return { ...counts, failed: 1, failures: [...counts.failures, failure] };
}

/** @param {unknown} value */
function number(value) {
  return typeof value === "number" ? value : 0;
}

/**
 * @param {readonly Counts[]} all
 * @returns {Counts}
 */
export function addCounts(all) {
  const sum = { passed: 0, failed: 0, skipped: 0 };
  for (const counts of all) {
    sum.passed += counts.passed;
    sum.failed += counts.failed;
    sum.skipped += counts.skipped;
  }
  return { ...sum, failures: all.flatMap((counts) => counts.failures) };
}

/**
 * The failed tests, and the counts as the last line.
 * @param {Counts} counts
 */
export function summarize({ passed, failed, skipped, failures }) {
  return [...failures, `${passed} passed, ${failed} failed${skipped === 0 ? "" : `, ${skipped} skipped`}`].join("\n");
}
