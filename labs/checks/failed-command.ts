// A test run applies the learner's files or runs their programs in the background, where they cannot see an error.
import { outcomeOf } from "@workbook/engine";
import type { Diagnosis, Evidence } from "../model/lab.ts";
import { truncateMiddle } from "./truncate.ts";

const ERROR_LENGTH_MAX = 240;

/** Reports the error of a command of the test run that has failed. Of the checks that fail with it, only the first does. */
export function failedCommand(line: string, checks: readonly string[], matches: RegExp = /./): Diagnosis {
  return {
    reason: "command-failed",
    checks,
    fits: (evidence) => matches.test(errorOf(evidence, line)),
    facts: (evidence) => ({ line, error: truncateMiddle(errorOf(evidence, line), ERROR_LENGTH_MAX) }),
    commonCause: () => line,
  };
}

/** The error of the first command that ends with `line` and has failed, as one line. Empty if there is none. */
function errorOf({ lines, world }: Evidence, line: string): string {
  const failed = lines
    .filter(({ reason, facts }) => reason === "CommandEnded" && String(facts?.["line"]).endsWith(line))
    // A command's address ends with its number.
    .map(({ actor }) => outcomeOf(world, Number(actor.split("-").at(-1))))
    // A shell script goes on after an error, and exits with the code of its last command.
    .find(({ exitCode, stderr }) => exitCode !== 0 || /^error\b/im.test(stderr));
  return failed?.stderr.replace(/\s+/g, " ").trim() ?? "";
}
