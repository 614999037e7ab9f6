// A lab's `text/en.yaml`.
import type { CheckWords, LabWords, Message } from "../text/words.ts";
import shared from "../text/en.json" with { type: "json" };
import type { LabFieldError } from "./source.ts";
import type { CheckSpec, LabSpec } from "./spec.ts";
import { forEachCase } from "./each.ts";
import { omitUndefined } from "./omit-undefined.ts";
import { requireOneOf, errorIf } from "./yaml-file.ts";
import { validateSteps } from "./steps.ts";
import { validateFacts } from "./validation/validate-facts.ts";
import { validateLevelText } from "./validation/validate-level.ts";
import { labFormatText } from "./text/catalog.ts";

export interface LabText extends Partial<Omit<LabWords, "title" | "task" | "checks" | "messages">> {
  readonly checks: Readonly<Record<string, Pick<CheckWords, "title"> & Partial<CheckWords>>>;
  readonly messages?: Readonly<Record<string, Pick<Message, "expected"> & Partial<Message>>>;
}

export function messagesOf(spec: LabSpec, text: LabText, heading: Pick<LabWords, "title" | "task">): LabWords {
  const { terms = [], predictions = {}, story = {}, hints = [], simplified = [], phrases, steps, milestones } = text;
  const checks = spec.checks.map(({ id }) => [id, { proves: "", ...(text.checks[id] ?? shared.scopeCheck) }] as const);
  const messages = Object.entries(text.messages ?? {}).map(
    ([id, { expected, observed = "{found}", happened, next = "" }]) =>
      [id, { expected, observed, ...omitUndefined({ happened }), next }] as const,
  );
  return {
    ...heading,
    terms,
    predictions,
    story,
    hints,
    simplified,
    ...omitUndefined({ phrases, steps, milestones, level: text.level, facts: text.facts }),
    checks: Object.fromEntries(checks),
    messages: Object.fromEntries(messages),
  };
}

/**
 * Reports the texts that `lab.yaml` needs but the file lacks, and texts for checks or predictions that do not exist.
 */
export function validateLabText(spec: LabSpec, text: LabText): readonly LabFieldError[] {
  const { checks, predictions = [], faults = [], diagnoses = [] } = spec;
  const idsOf = (items: readonly { readonly id: string }[]): readonly string[] => items.map(({ id }) => id);
  const { milestones = [], harms = [], mayBreak = [] } = spec.replies ?? {};
  // An entry with a space is a change to an object or a file.
  const tolerated = mayBreak.filter((entry) => !entry.includes(" ") && !idsOf(checks).includes(entry));
  const needed = {
    milestones: milestones.flatMap(forEachCase).map(({ message }) => message),
    checks: idsOf(checks.filter(({ scope }) => scope !== true)),
    predictions: idsOf(predictions),
    messages: [
      ...checks.flatMap(messageIdsOf),
      ...diagnoses.flatMap(({ message, replaces = [] }) => [message, ...replaces]),
      ...harms,
      ...tolerated,
    ].filter((id) => !Object.hasOwn(shared.messages, id)),
    phrases: checks
      .flatMap(({ conditions = [] }) => conditions.flatMap(({ phrase }) => phrase ?? []))
      .filter((id) => !Object.hasOwn(shared.phrases, id)),
    facts: Object.keys((typeof spec.picture === "object" && spec.picture.facts) || {}),
    story: faults.flatMap(({ id }) => id ?? []),
  };
  const parts = ["checks", "predictions", "messages", "milestones", "phrases", "facts", "story"] as const;
  const missing = parts.flatMap((part) =>
    needed[part].flatMap((id) =>
      errorIf(!Object.hasOwn(text[part] ?? {}, id), [part], labFormatText.needsEntry({ id })),
    ),
  );
  return [
    ...Object.keys(text.checks).flatMap((id) => requireOneOf(["checks", id], id, idsOf(checks))),
    ...Object.keys(text.predictions ?? {}).flatMap((id) => requireOneOf(["predictions", id], id, needed.predictions)),
    ...missing,
    ...validateLevelText(spec, text.level),
    ...validateSteps(spec, text.steps ?? {}),
    ...validateFacts(spec, text.messages ?? {}),
  ];
}

export function messageIdsOf({ id, conditions = [], diagnoses = [] }: CheckSpec): readonly string[] {
  return [
    ...conditions.map(({ message = id }) => message),
    ...diagnoses.flatMap(({ message }) => (message === undefined ? [] : [`${id}/${message}`])),
  ];
}
