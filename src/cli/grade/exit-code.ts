import type { Report } from "@workbook/labs";
import type { InvalidSubmission } from "./grade-document.ts";
import { EXIT } from "../terminal.ts";

const BY_PRECEDENCE: readonly number[] = [EXIT.runsDiffer, EXIT.invalid, EXIT.engineFailed, EXIT.answerFails];

/** The exit code of several grades. One that is not listed, such as that of an interruption, comes first. */
export function combinedExitCode(codes: readonly number[]): number {
  const failures = codes.filter((code) => code !== EXIT.passed);
  return failures.toSorted((one, other) => BY_PRECEDENCE.indexOf(one) - BY_PRECEDENCE.indexOf(other))[0] ?? EXIT.passed;
}

/** Errors that invalidate the result take precedence over a failing answer. */
export function exitCodeOf(
  graded: readonly { readonly report: Pick<Report, "passed" | "limit"> }[],
  invalid: readonly InvalidSubmission[],
): number {
  if (graded.some(({ report }) => report.limit?.startsWith("RunsDiffer") === true)) return EXIT.runsDiffer;
  if (invalid.length > 0) return EXIT.invalid;
  if (graded.some(({ report }) => report.limit !== undefined)) return EXIT.engineFailed;
  return graded.every(({ report }) => report.passed) ? EXIT.passed : EXIT.answerFails;
}
