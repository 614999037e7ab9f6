// Reads a teacher's quiz, which has the format of a chapter's without code and misconceptions.
import { variantsOf } from "../model/item.ts";
import type { Item, ItemWords, Quiz } from "../model/quiz.ts";
import { explanationIdsOf } from "./explanation-ids.ts";
import { type Schema, validateSchema } from "./schema/json-schema.ts";
import { type ItemSpec, QUIZ_SCHEMA, QUIZ_TEXT_SCHEMA, quizOf, validateQuiz } from "./quiz.ts";
import { either, list, mapping, name, text } from "./schema/schema-parts.ts";
import { type LabFieldError, TEXT_FILE, type YamlFieldPath } from "./source.ts";
import { labFormatText } from "./text/catalog.ts";
import { errorAsWritten, upgradeQuestion } from "./upgrade/spellings.ts";
import { errorIf, type Parsed, parseFile, requireOneOf } from "./yaml-file.ts";

type ByName<Value> = Readonly<Record<string, Value>>;

export interface CustomQuiz {
  readonly title: string;
  /** Its `chapter` is the quiz's whole id. */
  readonly quiz: Quiz;
  readonly words: ByName<ItemWords>;
}

interface Texts {
  readonly title: string;
  readonly quiz: ByName<Omit<ItemWords, "options"> & Partial<ItemWords>>;
}

const TEXTS_SCHEMA = mapping("The texts of a quiz.", ["title", "quiz"], {
  title: text("The title."),
  quiz: QUIZ_TEXT_SCHEMA,
});

/** These need the book's code, its misconceptions or its pages. */
const BOOK_FIELDS = ["experiment", "misconception", "misconceptions", "claims", "section"];
const BOOK_RUN_FIELDS = ["commands", "picture", "givenPicture"];

const KEY = text("A right answer.");
const KEYS = either("Right answers.", KEY, list("Several.", KEY, 1));
const KEY_SCHEMAS: ByName<Schema> = { number: { type: "number" }, text: KEYS, multiple: KEYS, command: {}, fix: {} };

export function parseQuiz(id: string, source: Readonly<Record<"definition" | "text", string>>): Parsed<CustomQuiz> {
  // `validateQuestions` words this limit for a teacher.
  const schema = { ...QUIZ_SCHEMA, maxProperties: Infinity };
  const specs = parseFile({ file: "quiz.yaml", text: source.definition }, schema, (value: ByName<ItemSpec>) =>
    validateQuestions(upgraded(value)).map((error) => errorAsWritten(value, error)),
  );
  if ("problem" in specs) return specs;
  const quiz = { ...quizOf(id, upgraded(specs.value)), writtenRuns: quizOf(id, specs.value).runs ?? {} };
  const texts = parseFile<Texts>({ file: TEXT_FILE, text: source.text }, TEXTS_SCHEMA, (value) =>
    validateTexts(quiz, value),
  );
  if ("problem" in texts) return texts;
  const words = Object.entries(texts.value.quiz).map(([question, own]) => [question, { options: {}, ...own }] as const);
  return { title: texts.value.title, quiz, words: Object.fromEntries(words) };
}

function upgraded(specs: ByName<ItemSpec>): ByName<ItemSpec> {
  return Object.fromEntries(Object.entries(specs).map(([id, spec]) => [id, upgradeQuestion(spec)]));
}

function validateQuestions(specs: ByName<ItemSpec>): readonly LabFieldError[] {
  const { maxProperties: max = Infinity } = QUIZ_SCHEMA;
  const ids = Object.keys(specs);
  if (ids.length > max)
    return [{ path: ids.slice(max, max + 1), message: labFormatText.tooManyQuestions({ max, found: ids.length }) }];
  const errors = Object.entries(specs).flatMap(([id, spec]) => [
    ...validateSchema(id, name("The id."), [id]),
    ...BOOK_FIELDS.flatMap((field) => errorIf(field in spec, [id, field], labFormatText.onlyInBook())),
    ...BOOK_RUN_FIELDS.flatMap((field) =>
      errorIf(field in (spec.run ?? {}), [id, "run", field], labFormatText.onlyInBook()),
    ),
    ...validateKey(id, spec),
  ]);
  return errors.length > 0
    ? errors
    : [...errorIf(ids.length === 0, [], labFormatText.noQuestions()), ...validateQuiz(specs)];
}

function validateKey(id: string, spec: ItemSpec): readonly LabFieldError[] {
  const { kind = "single", right, steps = [], before = [], left = [], options = [], pairs = {} } = spec;
  return [
    ...(right === undefined ? [] : validateSchema(right, KEY_SCHEMAS[kind] ?? KEY, [id, "right"])),
    ...before.flat().flatMap((step) => requireOneOf([id, "before"], step, steps)),
    ...requireAll(left, pairs, [id, "pairs"]),
    ...Object.values(pairs).flatMap((option) => requireOneOf([id, "pairs"], option, options)),
  ];
}

function validateTexts({ items, runs = {} }: Quiz, { quiz: words }: Texts): readonly LabFieldError[] {
  const ids = items.map(({ id }) => id);
  return [
    ...Object.keys(words).flatMap((id) => requireOneOf(["quiz", id], id, ids)),
    ...requireAll(ids, words, ["quiz"]),
    ...items
      .flatMap(variantsOf)
      .flatMap((item) => [
        ...requireAll(labeledIds(item), words[item.id]?.options ?? {}, ["quiz", item.id, "options"]),
        ...requireAll(explanationIdsOf(item, runs[item.id]), words[item.id]?.explanations ?? {}, [
          "quiz",
          item.id,
          "explanations",
        ]),
      ]),
  ];
}

function labeledIds(item: Item): readonly string[] {
  if ("options" in item) return item.options.map(({ id }) => id);
  if (item.kind === "match") return [...item.left, ...item.right];
  return item.kind === "order" ? item.steps : [];
}

function requireAll(fields: readonly string[], value: object, path: YamlFieldPath): readonly LabFieldError[] {
  return fields.flatMap((field) => errorIf(!Object.hasOwn(value, field), path, labFormatText.required({ field })));
}
