// The two files of a task template. The schemas below describe their fields.
// To check that a log is followed, write new lines and expect each once. To check for something that a candidate may
// remove afterwards, such as a backup, read the trace (`events`).
import { ANY, byName, list, mapping, matching, text, texts, integer } from "../../format/schema/schema-parts.ts";
import type { LabSpec } from "../../format/spec.ts";
import { type DataFiles, type NumberedFile, numberedFiles, readData } from "../../templating/data-files.ts";
import { VARIABLES_SCHEMA, type VariableSpecs } from "../../templating/variables.ts";

type ByName<Value> = Readonly<Record<string, Value>>;

const LAB_FIELDS = [
  "cluster",
  "setUp",
  "mayChange",
  "mayUse",
  "mustSurvive",
  "settleSeconds",
  "settledWhen",
  "durationSeconds",
  "traffic",
  "faults",
  "checks",
] as const;

export interface Template extends Pick<LabSpec, (typeof LAB_FIELDS)[number]> {
  readonly version?: number;
  readonly codeVersion?: number;
  /** By the exam's id in lower case: `DOMAIN/COMPETENCY`. */
  readonly covers: ByName<string>;
  readonly chapter: string;
  readonly movedTo?: string;
  /** The number of its successor. New papers leave it out, and stored ones still open it. */
  readonly replacedBy?: number;
  readonly variables?: VariableSpecs;
  readonly files?: ByName<string>;
  readonly objects?: string;
  readonly solution: string;
  readonly right?: ByName<Variation>;
  readonly wrong: ByName<Variation & { readonly fails: string; readonly message?: string }>;
}

/** Another answer, as a change of the solution. */
export interface Variation {
  readonly script?: string;
  readonly replace?: ByName<string>;
  readonly append?: string;
}

export interface TemplateText {
  readonly title: string;
  readonly task: string;
  readonly checks: ByName<string>;
  readonly messages?: ByName<string>;
  readonly phrases?: ByName<string>;
  readonly explanation: string;
}

const STRING = { type: "string" } as const;

const VARIATION = {
  script: text("The commands, in place of the solution's."),
  replace: byName("Texts in the commands, and what replaces each occurrence.", STRING),
  append: text("Commands that follow."),
};

const COMPETENCY = matching("DOMAIN/COMPETENCY, from docs/exam.json.", "^[a-z-]+/[a-z-]+$", "storage/claims");

/** The fields of a lab may still be placeholders here, so the trial checks them. */
const TEMPLATE = mapping("A task template.", ["covers", "chapter", "checks", "solution", "wrong"], {
  ...Object.fromEntries(LAB_FIELDS.map((field) => [field, ANY])),
  version: integer("Raise it when the grading changes.", 1, 1000),
  codeVersion: integer("The version in the codes of drawn papers. Defaults to 1, and never changes.", 1, 1000),
  covers: mapping("What the task practises in each exam.", [], { cka: COMPETENCY, ckad: COMPETENCY, cks: COMPETENCY }),
  chapter: text("The chapter to read next."),
  movedTo: text("The chapter to link to, if the subject has left `chapter`."),
  replacedBy: integer("The template that takes its place in new papers.", 1, 999),
  variables: VARIABLES_SCHEMA,
  files: byName("Files on the task's host, by absolute path.", STRING),
  objects: text("Manifests that are applied in the task's namespace."),
  setUp: texts("Commands that prepare the cluster."),
  checks: list("The sub-tasks and the guards.", byName("A check.", ANY), 1),
  solution: text("The worked solution, as a script."),
  right: byName("Other right answers.", mapping("An answer.", [], VARIATION)),
  wrong: byName(
    "Tempting wrong answers.",
    mapping("An answer.", ["fails"], {
      ...VARIATION,
      fails: text("The check that must fail."),
      message: text("Its message, if that is not the check's id."),
    }),
  ),
});

const TEXT = mapping("The texts of a task template.", ["title", "task", "checks", "explanation"], {
  title: text("It must not reveal the answer."),
  task: text("Markdown."),
  checks: byName("What each check asks for.", STRING),
  messages: byName("What was expected, for conditions that name a message.", STRING),
  phrases: byName("What a failed expression has observed, by its `phrase`.", STRING),
  explanation: text("Markdown that is shown beside the solution."),
});

export function templateFiles(files: DataFiles): readonly NumberedFile[] {
  return numberedFiles(files, "templates");
}

export function readTemplate(files: DataFiles, { file }: NumberedFile): Template {
  return readData(files, file, TEMPLATE);
}

export function readTemplateText(files: DataFiles, { textFile }: NumberedFile): TemplateText {
  return readData(files, textFile, TEXT);
}

export function commonVariables(files: DataFiles): VariableSpecs {
  return readData(files, "variables.yaml", VARIABLES_SCHEMA);
}
