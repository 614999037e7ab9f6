// Makes an ordinary lab from data in the lab format whose placeholders have been replaced.
import { buildLab } from "../format/build.ts";
import { parseCases } from "../format/cases.ts";
import { validateSchema } from "../format/schema/json-schema.ts";
import { LAB_SCHEMA_V2, TEXT_SCHEMA } from "../format/schema/schema.ts";
import type { LabFieldError } from "../format/source.ts";
import type { LabSpec } from "../format/spec.ts";
import { validateLabText, type LabText, messagesOf } from "../format/text.ts";
import { upgradeLab } from "../format/upgrade/spellings.ts";
import { validateLabSpec } from "../format/validation/validate.ts";
import type { Lab, Submission } from "../model/lab.ts";
import type { TemplateCode } from "../format/checks.ts";
import { placeholdersIn } from "../scenario/placeholders.ts";
import type { Cases } from "../format/mistake.ts";
import type { LabWords } from "../text/words.ts";
import { templatingText } from "./text/catalog.ts";

/** The contents that the lab's directory would have. */
export interface GeneratedSource {
  readonly id: string;
  /** `lab.yaml`, without its `schema`. */
  readonly spec: LabSpec;
  readonly title: string;
  readonly task: string;
  readonly text: LabText;
  /** The learner sees these files, also in the directory that the command line writes. */
  readonly start?: Readonly<Record<string, string>>;
  readonly solution: Partial<Submission>;
  /** `cases.yaml`. */
  readonly cases?: object;
}

export interface Generated {
  readonly source: GeneratedSource;
  readonly lab: Lab;
  readonly words: LabWords;
}

/** Builds the lab without validating it, because validation compiles every expression. See `validateGeneratedLab`. */
export function assemble(source: GeneratedSource, code: TemplateCode = {}): Generated {
  const { id, spec, title, task, text, start = {} } = source;
  const solution = { files: {}, answers: {}, commands: [], ...source.solution };
  // An exam's template has double brackets for its own variables, and single ones for the cases of `each`.
  const lab = buildLab({ id, spec: upgradeLab(spec), start, solution }, code);
  // A code has no version to raise, so its lock hash leaves out `critical`, which only changes the points of a failing answer.
  const rules = { ...spec, checks: spec.checks.map((check) => Object.assign({}, check, { critical: undefined })) };
  return { source, lab: { ...lab, rules }, words: messagesOf(spec, text, { title, task }) };
}

/** Returns an error for each placeholder without a variable, and for anything that the lab parser would reject. */
export function validateGeneratedLab({ source, lab }: Generated): readonly string[] {
  const { spec, text, start = {} } = source;
  const unknownVariables = placeholdersIn(source).map((name) => templatingText.unknownVariable({ name }));
  if (unknownVariables.length > 0) return unknownVariables;
  const formatErrors = (errors: readonly LabFieldError[]): readonly string[] =>
    errors.map(({ path, message }) => `${path.join(".")}: ${message}`);
  const schemaErrors = [
    ...validateSchema({ schema: "workbook.lab/v2", ...spec }, LAB_SCHEMA_V2),
    ...validateSchema(text, TEXT_SCHEMA),
  ];
  if (schemaErrors.length > 0) return formatErrors(schemaErrors);
  const cases = parseGeneratedCases({ source, lab });
  return [
    ...formatErrors([
      ...validateLabSpec(upgradeLab(spec), { files: Object.keys(start), hasCode: true }),
      ...validateLabText(spec, text),
    ]),
    ...("problem" in cases ? [cases.problem.message] : []),
  ];
}

export function casesOfGeneratedLab(generated: Generated): Cases {
  const parsed = parseGeneratedCases(generated);
  if ("problem" in parsed) throw new SyntaxError(`${generated.lab.id}: ${parsed.problem.message}`);
  return parsed.cases;
}

function parseGeneratedCases({ source, lab }: Omit<Generated, "words">): ReturnType<typeof parseCases> {
  return parseCases(lab, JSON.stringify({ standard: [], ...source.cases }));
}
