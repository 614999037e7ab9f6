// A chapter's `quiz.yaml` and `misconceptions.yaml`.
import type { Misconception } from "../model/misconception.ts";
import type { Unit } from "../model/prediction.ts";
import type { Item, Question, Quiz } from "../model/quiz.ts";
import type { QuestionRun, Task } from "./question-run.ts";
import { substitute } from "../scenario/placeholders.ts";
import { type Schema, validateSchema } from "./schema/json-schema.ts";
import { patternProblem } from "./pattern.ts";
import { ANY, byName, choice, either, labels, list, mapping, number, text, texts } from "./schema/schema-parts.ts";
import { CLUSTER } from "./schema/schema.ts";
import { RUN_SCHEMA, SAMPLES, TASK_FIELDS } from "./schema/schema-quiz-run.ts";
import { validateQuestionRun } from "./validation/validate-quiz-run.ts";
import type { LabFieldError } from "./source.ts";
import type { ClusterSettings } from "./spec.ts";
import { omitUndefined } from "./omit-undefined.ts";
import { requireOneOf, errorIf } from "./yaml-file.ts";
import { labFormatText } from "./text/catalog.ts";

type ByName<Value> = Readonly<Record<string, Value>>;
type Names = readonly string[];

interface QuestionSpec {
  readonly facts?: Item["facts"];
  readonly options?: Names;
  readonly right?: string | number | Names;
  /** By the wrong option or answer that each leads to. */
  readonly misconceptions?: ByName<string> | readonly (readonly [string | number, string])[];
  readonly unit?: Unit;
  readonly tolerance?: number;
  readonly steps?: Names;
  readonly before?: readonly (readonly [string, string])[];
  readonly left?: Names;
  readonly pairs?: ByName<string>;
  readonly misconception?: string;
}

export interface ItemSpec extends QuestionSpec {
  readonly kind?: Question["kind"];
  readonly claims?: Names;
  readonly asks?: Item["asks"];
  readonly source?: string;
  readonly experiment?: string;
  readonly section?: string;
  readonly run?: QuestionRun | CommandExperiment;
  readonly vary?: ByName<readonly (string | number)[]>;
  readonly variants?: readonly QuestionSpec[];
}

/** A run that only confirms the key, and is not shown: if the last command's output matches, the right option is true. */
export interface CommandExperiment {
  readonly cluster?: ClusterSettings;
  readonly commands: Names;
  readonly matches: string;
}

const QUESTION = {
  facts: byName("The values of the placeholders in the texts, which the experiment is given too.", ANY),
  options: texts("The ids of the options. With match: the right column."),
  right: { description: "The right option, options, number or texts. With command and fix: sample answers." },
  misconceptions: { description: "By wrong option. With number and text: a list of [ANSWER, MISCONCEPTION]." },
  unit: choice("With number.", ["s", "ms", "count", "percent", "bytes", "cpu", "number"]),
  tolerance: number("With number. Defaults to 0."),
  steps: texts("With order."),
  before: list("With order: the pairs that must keep their order.", texts("Two steps.")),
  left: texts("With match: the left column."),
  pairs: labels("With match: the option for each entry on the left."),
  misconception: text("With order and match: the misconception behind a wrong answer."),
};

const REQUIRED_FIELDS: Readonly<Record<Question["kind"], Names>> = {
  command: ["run", "right", "wrong"],
  fix: ["run", "right", "wrong"],
  single: ["options", "right"],
  "predict-output": ["options", "right"],
  "predict-run": ["options", "right"],
  multiple: ["options", "right"],
  number: ["unit", "right"],
  text: ["right"],
  order: ["steps", "before"],
  match: ["left", "options", "pairs"],
};

const item = mapping("A question.", [], {
  kind: choice("Defaults to single.", Object.keys(REQUIRED_FIELDS)),
  claims: texts("The claims of the source notes that it asks about."),
  asks: choice("What it takes to answer. Defaults to reason with a source, else to run.", ["recall", "reason", "run"]),
  source: text("The address of the page that gives the key."),
  experiment: text("The name of the run, or else of the function in experiments.ts that gives the key."),
  section: text("The heading that has the answer: its id, or PAGE#ID on another page, or PAGE# for an opening."),
  run: {
    ...RUN_SCHEMA,
    properties: {
      ...RUN_SCHEMA.properties,
      cluster: byName("The cluster, which is checked once its placeholders are replaced.", ANY),
      commands: texts("In place of the steps: commands that confirm the key, and are not shown."),
      matches: text("With commands: what the last one prints if the right option is true."),
    },
  },
  vary: byName(
    "For each fact, its value in each variant.",
    list("Values.", either("A value.", text("A text."), number("A number.")), 1),
  ),
  ...TASK_FIELDS,
  ...QUESTION,
  variants: list("The same question with other facts and another key.", mapping("A variant.", ["facts"], QUESTION)),
});

export const QUIZ_SCHEMA: Schema = byName("Questions by id.", item);

const SENTENCES = byName("By id.", text("A text."));

export const QUIZ_TEXT_SCHEMA: Schema = byName(
  "By question.",
  mapping("A question.", ["stem", "explanations"], {
    stem: text("Markdown."),
    options: SENTENCES,
    explanations: SENTENCES,
    source: text("Where it is written down."),
  }),
);

export const MISCONCEPTIONS_SCHEMA: Schema = byName(
  "Misconceptions by name.",
  mapping("A misconception.", ["source", "counterexample"], {
    claims: texts("The claims of the source notes that it comes from."),
    source: text("The address of a page that contradicts it."),
    counterexample: text("The experiment that contradicts it."),
  }),
);

export type MisconceptionSpec = Pick<Misconception, "source" | "counterexample"> & { readonly claims?: Names };

export function validateQuiz(quiz: ByName<ItemSpec>): readonly LabFieldError[] {
  return Object.entries(quiz).flatMap(([id, spec]) => {
    const formErrors = [...validateForms(spec), ...validateFields(spec)];
    const errors = formErrors.length > 0 ? formErrors : validateRun(withVariants(spec));
    return errors.map(({ path, message }) => ({ path: [id, ...path], message }));
  });
}

function validateForms({ kind = "single", variants = [], ...first }: ItemSpec): readonly LabFieldError[] {
  return [first, ...variants].flatMap((form, index) => {
    const path = index === 0 ? [] : ["variants", index - 1];
    const { options, right = [], misconceptions = {} } = form;
    const usedOptions = options === undefined ? [] : [...[right].flat().map(String), ...Object.keys(misconceptions)];
    return [
      ...REQUIRED_FIELDS[kind].flatMap((field) =>
        errorIf(!(field in form), path, labFormatText.requiredWith({ field, kind })),
      ),
      ...usedOptions.flatMap((option) => requireOneOf(path, option, options ?? [])),
    ];
  });
}

const KEY_FIELDS = Object.keys(QUESTION).filter((field) => field !== "facts" && field !== "right");

const UNUSED_FIELDS: Partial<Record<Question["kind"], Names>> = {
  command: [...KEY_FIELDS, "file", "apply", "mustKeep"],
  fix: [...KEY_FIELDS, "prints", "omits", "linesMax", "sends", "again"],
};

function validateFields(spec: ItemSpec): readonly LabFieldError[] {
  const { kind = "single", run, vary = {} } = spec;
  const unused = (UNUSED_FIELDS[kind] ?? Object.keys(TASK_FIELDS)).filter((field) => field in spec);
  const lengths = new Set(Object.values(vary).map(({ length }) => length));
  return [
    ...unused.map((field) => ({ path: [field], message: labFormatText.noEffectWith({ other: `kind: ${kind}` }) })),
    ...errorIf(lengths.size > 1, ["vary"], labFormatText.unequalLists()),
    ...errorIf("vary" in spec && "variants" in spec, ["variants"], labFormatText.noEffectWith({ other: "vary" })),
    ...(kind in UNUSED_FIELDS
      ? [
          ...validateSchema(spec.right, SAMPLES, ["right"]),
          ...validateSchema({ ...run, cluster: {} }, RUN_SCHEMA, ["run"]),
        ]
      : []),
  ];
}

const HIDDEN_RUN = mapping("A run that is not shown.", ["commands", "matches"], {
  cluster: CLUSTER,
  commands: ANY,
  matches: ANY,
});

function validateRun(spec: ItemSpec): readonly LabFieldError[] {
  const { run, variants = [] } = spec;
  if (run === undefined) return [];
  if ("commands" in run || "matches" in run) {
    const problem = patternProblem(String(run.matches));
    return [
      ...validateSchema(run, HIDDEN_RUN, ["run"]),
      ...errorIf(problem !== undefined, ["run", "matches"], problem ?? ""),
    ];
  }
  return [spec, ...variants].flatMap(({ facts = {} }) =>
    validateQuestionRun(substitute(shownRunOf(spec) ?? {}, facts)),
  );
}

export function quizOf(chapter: string, specs: ByName<ItemSpec>): Quiz {
  const entries = Object.entries(specs);
  const byId = <Value>(read: (spec: ItemSpec) => Value | undefined): ByName<Value> =>
    Object.fromEntries(
      entries
        .map(([id, spec]) => [id, read(spec)] as const)
        .filter((entry): entry is [string, Value] => entry[1] !== undefined),
    );
  const items = entries.map(([id, spec]) => itemOf(chapter, id, withVariants(spec)));
  return { chapter, items, runs: byId(shownRunOf), sections: byId(({ section }) => section) };
}

function shownRunOf(spec: ItemSpec): QuestionRun | undefined {
  const { kind, run } = spec;
  if (run === undefined || "commands" in run) return undefined;
  if (kind !== "command" && kind !== "fix") return run;
  const fields = Object.entries(spec).filter(([field]) => field === "right" || field in TASK_FIELDS);
  const [file = ""] = Object.keys(run.files ?? {});
  return { ...run, task: { ...(kind === "fix" && { file }), ...Object.fromEntries(fields) } as Task };
}

/** `vary` is short for variants that differ only in their facts. */
function withVariants(spec: ItemSpec): ItemSpec {
  const columns = Object.entries(spec.vary ?? {});
  const [first, ...variants] = (columns[0]?.[1] ?? []).map((_, index) => ({
    ...spec,
    facts: { ...spec.facts, ...Object.fromEntries(columns.map(([name, values]) => [name, values[index] ?? ""])) },
  }));
  return first === undefined ? spec : { ...first, variants };
}

function itemOf(chapter: string, id: string, spec: ItemSpec): Item {
  const { kind = "single", claims = [], source, facts } = spec;
  const { asks = source === undefined ? "run" : "reason", experiment = `${chapter}-${id}` } = spec;
  const key: Item["key"] = source === undefined ? { from: "engine", experiment } : { from: "source", url: source };
  const variants = spec.variants?.map((variant) => ({
    facts: variant.facts ?? {},
    question: questionOf(chapter, kind, variant),
  }));
  return { id, claims, asks, key, ...omitUndefined({ facts, variants }), ...questionOf(chapter, kind, spec) };
}

/** Prefixes the name of a misconception with the chapter, unless it already has one. */
function qualifyName(chapter: string, name: string): string {
  return name.includes("/") ? name : `${chapter}/${name}`;
}

function questionOf(chapter: string, kind: Question["kind"], spec: QuestionSpec): Question {
  const {
    options = [],
    right = [],
    unit = "number",
    tolerance = 0,
    steps = [],
    before = [],
    left = [],
    pairs = {},
  } = spec;
  const declared = spec.misconceptions ?? [];
  const entries = (Symbol.iterator in declared ? [...declared] : Object.entries(declared)) as [
    string | number,
    string,
  ][];
  const beliefs = entries.map(([value, name]) => ({ value, misconception: qualifyName(chapter, name) }));
  const misconception = qualifyName(chapter, spec.misconception ?? "");
  const rightAnswers = [right].flat().map(String);
  switch (kind) {
    case "command":
    case "fix":
      return { kind };
    case "number":
      return {
        kind,
        unit,
        right: Number(right),
        tolerance,
        beliefs: beliefs.map((belief) => ({ ...belief, value: Number(belief.value) })),
      };
    case "text":
      return {
        kind,
        accepted: rightAnswers,
        beliefs: beliefs.map((belief) => ({ ...belief, value: String(belief.value) })),
      };
    case "order":
      return { kind, steps, before, misconception };
    case "match":
      return { kind, left, right: options, pairs, misconception };
    default:
      return {
        kind,
        options: options.map((id) => ({
          id,
          isRight: rightAnswers.includes(id),
          ...omitUndefined({ misconception: beliefs.find(({ value }) => value === id)?.misconception }),
        })),
      };
  }
}
