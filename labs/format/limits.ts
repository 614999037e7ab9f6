// Size limits for labs. Each limit is checked before the work that it guards.
import type { LabFieldError, LabProblem, LabSource } from "./source.ts";
import type { LabSpec } from "./spec.ts";
import { labFormatText } from "./text/catalog.ts";

const DEFINITION_LENGTH_MAX = 100_000;
const CEL_LENGTH_MAX = 2000;
const CEL_DEPTH_MAX = 32;
const STEPS_MAX = 2000;

/** A cluster with more Pods takes too long to set up and to grade. */
export const PODS_MAX = 300;

/** A replica count in a command or a manifest, outside of a comment. */
const REPLICAS = /#.*|(?:--replicas[= ]|\b(?:replicas|minReplicas|parallelism)"?: *)(\d+)/g;

/** The first limit that the lab's text exceeds. */
export function checkSourceLimits({ definition, start }: LabSource): LabProblem | undefined {
  if (definition.length > DEFINITION_LENGTH_MAX) {
    const message = labFormatText.fileTooLong({ limit: DEFINITION_LENGTH_MAX });
    return { file: "lab.yaml", ...positionAt(definition, DEFINITION_LENGTH_MAX), message };
  }
  const files = Object.entries(start).map(([name, text]) => [`start/${name}`, text] as const);
  for (const [file, text] of [["lab.yaml", definition] as const, ...files]) {
    const found = [...text.matchAll(REPLICAS)].find(([, count]) => Number(count) > PODS_MAX);
    const message = labFormatText.tooManyReplicas({ count: String(found?.[1]), limit: PODS_MAX });
    if (found !== undefined) return { file, ...positionAt(text, found.index), message };
  }
  return undefined;
}

function positionAt(text: string, index: number): Pick<LabProblem, "line" | "column"> {
  const lines = text.slice(0, index).split("\n");
  return { line: lines.length, column: (lines.at(-1) ?? "").length + 1 };
}

/** Why an expression is too large to compile, if it is. */
export function checkCelLimits(expression: string): string | undefined {
  if (expression.length > CEL_LENGTH_MAX) return labFormatText.celTooLong({ limit: CEL_LENGTH_MAX });
  let depth = 0;
  // A token is a string literal, a bracket, or a run of unary operators, each of which nests one level deeper.
  for (const [token] of expression.matchAll(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[()[\]{}]|[!-][\s!-]*/g)) {
    if (/^[([{]/.test(token)) depth++;
    else if (/^[)\]}]/.test(token)) depth--;
    const operators = /^[!-]/.test(token) ? token.replaceAll(/\s/g, "").length : 0;
    if (depth + operators > CEL_DEPTH_MAX) return labFormatText.celTooDeep({ limit: CEL_DEPTH_MAX });
  }
  return undefined;
}

/** `each` multiplies the steps, so they are counted before they are copied. */
export function checkStepLimit({ runs = [] }: LabSpec): readonly LabFieldError[] {
  const copies = (part: unknown): number => Object.keys((part as { readonly each?: object }).each ?? [part]).length;
  const count = runs.reduce(
    (sum, run) => sum + copies(run) * run.steps.reduce((steps, step) => steps + copies(step), 0),
    0,
  );
  return count > STEPS_MAX ? [{ path: ["runs"], message: labFormatText.manySteps({ count, limit: STEPS_MAX }) }] : [];
}
