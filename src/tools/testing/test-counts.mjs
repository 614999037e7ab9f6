// The reports of the two test runners as counts. A runner that crashed, wrote no report or ran nothing counts as a failure.
import { playwrightFailures, vitestFailures, vitestFlakes } from "./test-failures.mjs";

/** @typedef {{ passed: number, failed: number, skipped: number, failures: readonly string[], flaky: readonly string[] }} Counts */

/**
 * @param {any} report Vitest's JSON report
 * @param {number} exitCode
 * @returns {Counts}
 */
export function countVitest(report, exitCode) {
  const skipped = number(report?.numPendingTests) + number(report?.numTodoTests);
  const flaky = vitestFlakes(report);
  const passed = number(report?.numPassedTests) - flaky.length;
  const counts = { passed, failed: number(report?.numFailedTests), skipped, failures: vitestFailures(report), flaky };
  return withRunnerFailure("Vitest", counts, exitCode);
}

/**
 * @param {any} report Playwright's JSON report
 * @param {number} exitCode
 * @returns {Counts}
 */
export function countPlaywright(report, exitCode) {
  const stats = report?.stats;
  const passed = number(stats?.expected);
  const skipped = number(stats?.skipped);
  const counts = {
    passed,
    failed: number(stats?.unexpected),
    skipped,
    failures: playwrightFailures(report, "unexpected"),
    flaky: playwrightFailures(report, "flaky"),
  };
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
  const unexplained = counts.failed === 0 && (exitCode !== 0 || counts.passed + counts.flaky.length === 0);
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
  return { ...sum, failures: all.flatMap((counts) => counts.failures), flaky: all.flatMap((counts) => counts.flaky) };
}

/**
 * The tests that passed only on a retry, those that failed, and the counts as the last line.
 * @param {Counts} counts
 */
export function summarize({ passed, failed, skipped, failures, flaky }) {
  const counts = [`${passed} passed`, `${failed} failed`];
  if (flaky.length > 0) counts.push(`${flaky.length} flaky`);
  if (skipped > 0) counts.push(`${skipped} skipped`);
  return [...flaky, ...failures, counts.join(", ")].join("\n");
}
