import type { Prediction } from "../../model/prediction.ts";
import type { LabSpec } from "../spec.ts";
import shared from "../../text/en.json" with { type: "json" };
import type { Message } from "../../text/words.ts";
import type { LabFieldError } from "../source.ts";
import { labFormatText } from "../text/catalog.ts";

type Messages = Readonly<Record<string, Partial<Message>>>;

const VALUE_FACTS = ["answered", "expected"];
const CELL_FACTS = [...VALUE_FACTS, "row", "column", "right", "total"];
const QUESTION_FACTS: Readonly<Record<Prediction["kind"], readonly string[]>> = {
  choice: VALUE_FACTS,
  number: VALUE_FACTS,
  text: VALUE_FACTS,
  order: ["first", "second"],
  many: CELL_FACTS,
  classes: CELL_FACTS,
  table: CELL_FACTS,
};

/** Reports a placeholder in `happened` that would stay unfilled. The facts of a check in code show only when it runs. */
export function validateFacts(spec: LabSpec, messages: Messages): readonly LabFieldError[] {
  if (spec.checks.some(({ code }) => code === true)) return [];
  return Object.entries(messages).flatMap(([id, { happened }]) => {
    if (happened === undefined) return [];
    const known = placeholdersFor(spec, id);
    return placeholdersIn(happened)
      .filter((name) => !known.includes(name))
      .map((name) => ({
        path: ["messages", id, "happened"],
        message: labFormatText.unknownPlaceholder({ name, known }),
      }));
  });
}

function placeholdersFor({ checks, predictions = [] }: LabSpec, messageId: string): readonly string[] {
  const check = checks.find(({ id }) => id === messageId.split("/")[0]);
  const question = predictions.find(({ id }) => id === check?.prediction);
  if (question !== undefined) return QUESTION_FACTS[question.kind].map((name) => `{${name}}`);
  const common: Messages = shared.messages;
  return [...new Set(["{found}", ...Object.values(common[messageId] ?? {}).flatMap(placeholdersIn)])];
}

function placeholdersIn(text: string): readonly string[] {
  return text.match(/\{\w+\}/g) ?? [];
}
