// An answer form is what learners get of a teacher's quiz, besides the questions in `answers.yaml`: enough to tell whether
// each answer has the right form. It is built field by field, because the ids of options and their order can reveal a key.
import { type CustomQuiz, faultyFileOf, type Item, type QuestionRun, runOf } from "@workbook/labs";
import { isRecord } from "../../runtime/protocol/record.ts";
import { InvalidInput } from "../invalid.ts";
import { cliText } from "../text.ts";

export const FORM = "form.json";

interface Form {
  readonly title: string;
  /** That of the quiz with its key, as the lock file pins it. */
  readonly hash: string;
  readonly fields: readonly Field[];
}

interface Field {
  readonly id: string;
  readonly kind: Item["kind"];
  /** How many letters there are to choose from. */
  readonly letters?: number;
  /** How many numbered lines are to be matched. */
  readonly lines?: number;
  readonly unit?: Extract<Item, { readonly kind: "number" }>["unit"];
  /** The faulty file of a `fix`, which is no answer while it is unchanged. */
  readonly file?: string | undefined;
}

export function formText({ title, quiz }: CustomQuiz, hash: string): string {
  const fields = quiz.items.map((item): Field => {
    const { id, kind } = item;
    if ("options" in item) return { id, kind, letters: item.options.length };
    if (item.kind === "order") return { id, kind, letters: item.steps.length };
    if (item.kind === "match") return { id, kind, letters: item.right.length, lines: item.left.length };
    if (item.kind === "number") return { id, kind, unit: item.unit };
    return { id, kind, file: faultyFileOf(runOf(quiz, item) ?? {})?.text };
  });
  return `${JSON.stringify({ title, hash, fields } satisfies Form, null, 2)}\n`;
}

/** The form as a quiz that has no texts and no right answers, so its answers can be read but not judged. */
export function parseForm(id: string, text: string, file: string): CustomQuiz & { readonly hashOfKey: string } {
  const form = formIn(text);
  if (form === undefined) throw new InvalidInput(cliText.damagedForm(), { file });
  const runs = form.fields.flatMap((field): readonly [string, QuestionRun][] =>
    field.file === undefined
      ? []
      : [[field.id, { files: { file: field.file }, task: { file: "file", right: [], wrong: [] } }]],
  );
  const quiz = { chapter: id, items: form.fields.map(itemOf), runs: Object.fromEntries(runs) };
  return { title: form.title, quiz, words: {}, hashOfKey: form.hash };
}

function formIn(text: string): Form | undefined {
  try {
    const form: unknown = JSON.parse(text);
    if (!isRecord(form) || typeof form["title"] !== "string" || typeof form["hash"] !== "string") return undefined;
    return Array.isArray(form["fields"]) && form["fields"].every(isField) ? (form as unknown as Form) : undefined;
  } catch {
    return undefined;
  }
}

const CHOICES_MAX = 1000;

function isField(field: unknown): boolean {
  if (!isRecord(field)) return false;
  const { id, kind, letters = 0, lines = 0, unit = "", file = "" } = field;
  const isCount = (value: unknown): boolean => typeof value === "number" && value >= 0 && value <= CHOICES_MAX;
  return [id, kind, unit, file].every((value) => typeof value === "string") && [letters, lines].every(isCount);
}

function itemOf({ id, kind, letters = 0, lines = 0, unit = "number" }: Field): Item {
  const frame = { id, claims: [], asks: "reason", key: { from: "source", url: "" } } as const;
  const numbered = (length: number): readonly string[] => Array.from({ length }, (_, index) => String(index));
  if (kind === "command" || kind === "fix") return { ...frame, kind };
  if (kind === "number") return { ...frame, kind, unit, right: Number.NaN, tolerance: 0, beliefs: [] };
  if (kind === "text") return { ...frame, kind, accepted: [], beliefs: [] };
  if (kind === "order") return { ...frame, kind, steps: numbered(letters), before: [], misconception: "" };
  if (kind === "match")
    return { ...frame, kind, left: numbered(lines), right: numbered(letters), pairs: {}, misconception: "" };
  return { ...frame, kind, options: numbered(letters).map((option) => ({ id: option, isRight: false })) };
}
