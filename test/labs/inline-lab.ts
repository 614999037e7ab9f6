// A teacher's lab that a test writes in a few lines, for a drawing or a mechanism that none of the book's labs uses.
import { parse } from "yaml";
import { compileLab, type CustomLab } from "../../labs/format/compile.ts";
import type { LabSource } from "../../labs/format/source.ts";

interface Definition {
  readonly checks?: readonly { readonly id: string; readonly conditions?: unknown }[];
  readonly predictions?: readonly { readonly id: string }[];
  readonly picture?: { readonly facts?: object };
}

interface Extras {
  /** The starter files. */
  readonly start?: Readonly<Record<string, string>>;
  /** Sections of `text/en.yaml`, in place of the generated ones. */
  readonly text?: object;
}

const UNMET_GOAL = "checks: [{ id: goal, conditions: [{ object: configmap/done }] }]";

/** `fields` are those of a `lab.yaml`. A lab without checks gets one that fails. */
export function inlineLab(name: string, fields: string, extras: Extras = {}): CustomLab {
  const definition = ["schema: workbook.lab/v2", fields, /^checks:/m.test(fields) ? "" : UNMET_GOAL].join("\n");
  const compiled = compileLab(sourceWithTexts(name, definition, extras));
  if (!("problem" in compiled)) return compiled;
  const { file, line, message } = compiled.problem;
  throw new Error(`${name}/${file}:${line}: ${message}`);
}

/** Completes a `lab.yaml` with a task and texts. Each text is its own id. */
export function sourceWithTexts(name: string, definition: string, { start = {}, text = {} }: Extras): LabSource {
  const texts = JSON.stringify({ ...textsFor(parse(definition) as Definition), ...text });
  return { name, definition, text: texts, task: `# ${name}\n\nSolve it.`, start };
}

function textsFor({ checks = [], predictions = [], picture }: Definition): object {
  const goals = checks.filter(({ conditions }) => conditions !== undefined);
  return {
    checks: Object.fromEntries(checks.map(({ id }) => [id, { title: id }])),
    predictions: Object.fromEntries(predictions.map(({ id }) => [id, { ask: id }])),
    messages: Object.fromEntries(goals.map(({ id }) => [id, { expected: id, observed: id, happened: id, next: id }])),
    facts: Object.fromEntries(Object.keys(picture?.facts ?? {}).map((id) => [id, id])),
  };
}
