// Follows kube-openapi v1.36 pkg/validation/validate/result.go.
import { errorText, type FieldError, invalid } from "../registry/validation/field-error.ts";

/** The result of validating a value against a schema. */
export interface SchemaVerdict {
  readonly problems: readonly FieldError[];
  /** The number of completed checks. Among failed alternatives, the one with the most is reported. */
  readonly matchCount: number;
}

export const VALID: SchemaVerdict = { problems: [], matchCount: 0 };

export function verdictWithErrors(...problems: readonly FieldError[]): SchemaVerdict {
  return { problems, matchCount: 0 };
}

/** Merges verdicts, and removes duplicate errors. */
export function mergeVerdicts(verdicts: readonly SchemaVerdict[], extraMatches = 0): SchemaVerdict {
  let matchCount = extraMatches;
  const problems = new Map<string, FieldError>();
  for (const verdict of verdicts) {
    matchCount += verdict.matchCount;
    for (const problem of verdict.problems) {
      const text = errorText(problem);
      if (!problems.has(text)) problems.set(text, problem);
    }
  }
  return { problems: [...problems.values()], matchCount };
}

/** An error that upstream reports without a field path. */
export function errorWithoutPath(message: string): FieldError {
  return invalid(NIL_PATH, "", message);
}

/** How Go prints a path that is nil. */
export const NIL_PATH = "<nil>";
