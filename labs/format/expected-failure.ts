// `fails: true` means that a command ran its test and got a negative result. A command that never got so far proves nothing.
import type { World } from "@workbook/engine";
import { exec } from "../checks/fork.ts";
import type { ConditionSpec } from "./spec.ts";

const NOT_FOUND = /error from server \(NotFound\)/i;

/** Exit codes do not tell these errors from a negative result, and a pipeline hides them anyway. */
const SETUP_ERRORS: readonly RegExp[] = [
  // The program or script is missing.
  /: command not found$|^\S*sh: .*: not found$|executable file not found|failed to start exec/,
  // The command, an expression or a manifest cannot be parsed.
  /syntax error|unexpected EOF|bad substitution|(?:operator|expression) expected|^error: error parsing /i,
  // The arguments are wrong.
  /\b(?:unknown|unrecognized|invalid|illegal) (?:shorthand flag|flag|option|command)\b/i,
  /^usage:|^(?:See|Try|Run) '.* (?:-h|--help)'|(?:needs|requires) an argument|is unknown, try|^curl: \([23]\)/i,
  /^error: (?:you must specify|unable to match a printer)|^Error in configuration/,
  /doesn't have a resource type|no matches for kind/,
  // The input cannot be read.
  /^error: the path .* does not exist|^[ef]?grep: (?!warning|.*binary file matches)/,
  // The object, container, node or API server cannot be reached.
  NOT_FOUND,
  /unable to upgrade connection|cannot exec into|is not valid for pod|is waiting to start|error dialing backend/,
  /^error: timed out waiting for the condition$|^ssh: Could not resolve/,
  /^The connection to the server .* was refused|^Unable to connect to the server/,
];

const ERROR_REDIRECTION = /\s2> ?(?:&1|\/dev\/null)|&(?=> ?\/dev\/null)/g;

/** The error that kept a command from testing anything, unless the condition expects it. */
export function setupErrorOf(
  world: World,
  { command = "", contains = "", cel = "" }: ConditionSpec,
): string | undefined {
  if (/\bstderr\b|\b127\b/.test(cel)) return undefined;
  const line = command.replace(ERROR_REDIRECTION, "");
  const { stderr, exitCode } = exec(world, line);
  if (contains !== "" && stderr.includes(contains)) return undefined;
  if (exitCode === 127) return stderr;
  const errors = SETUP_ERRORS.filter((error) => error !== NOT_FOUND || !testsExistence(line));
  return stderr.split("\n").find((text) => errors.some((error) => error.test(text)));
}

/** With a filter or another identity, a lookup tests the object's content or a permission instead. */
function testsExistence(line: string): boolean {
  return (
    /^kubectl(?:\s+-\S+(?:\s+[^\s-]\S*)?)*\s+(?:get|describe)\s/.test(line) &&
    !/[|;&\n]|--(?:as|token|user|kubeconfig)\b/.test(line.trim())
  );
}
