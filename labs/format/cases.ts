// A lab's `cases.yaml`: right, wrong and blind answers, as edits of the solution.
import { starterOf } from "../grading/stage.ts";
import type { Lab, Submission } from "../model/lab.ts";
import { isBelow } from "../model/project.ts";
import type { Cases, Mistake, Variant } from "./mistake.ts";
import { defaultVariants, standardVariants } from "./variants.ts";
import { applyDiff, splitCommands } from "./edits.ts";
import { ANY, byName, choice, either, exactlyOne, flag, list, mapping, text, texts } from "./schema/schema-parts.ts";
import type { Schema } from "./schema/json-schema.ts";
import type { LabFieldError, YamlFieldPath } from "./source.ts";
import { omitUndefined } from "./omit-undefined.ts";
import { labFormatText } from "./text/catalog.ts";
import { errorIf, requireOneOf, type Parsed, parseFile } from "./yaml-file.ts";

type ByName<Value> = Readonly<Record<string, Value>>;

interface CaseSpec extends Pick<Mistake, "move"> {
  readonly says?: string;
  readonly from?: "start";
  readonly edits?: ByName<string>;
  readonly files?: ByName<string>;
  readonly deletes?: readonly string[];
  readonly commands?: readonly string[];
  readonly answers?: ByName<unknown>;
  readonly fails?: string;
  readonly message?: string;
  readonly needsRun?: boolean;
}

interface CasesSpec extends Pick<Cases, "survivors" | "redundant" | "evidence"> {
  readonly right?: ByName<CaseSpec>;
  readonly wrong?: ByName<CaseSpec>;
  readonly harmless?: ByName<CaseSpec>;
  readonly standard?: readonly string[];
  readonly blind?: { readonly right?: readonly CaseSpec[]; readonly wrong?: readonly CaseSpec[] };
}

const CASE_FIELDS = {
  says: text("What the answer does."),
  from: choice("Begins with the starter files instead of the solution's.", ["start"]),
  edits: byName("Changes to the solution's files or its commands.sh, as diffs without line numbers.", text("A diff.")),
  files: byName("Whole files.", { type: "string" }),
  deletes: texts("In a stage: the files to delete."),
  commands: { ...list("The commands, in place of the solution's.", { type: "string" }), maxItems: 200 },
  answers: byName("Predictions, by QUESTION or QUESTION/ROW/COLUMN. null leaves one out.", ANY),
};
const answersSchema = (description: string): Schema => byName(description, mapping("An answer.", [], CASE_FIELDS));
const BLIND_SCHEMA = list("Answers.", mapping("An answer.", ["says"], CASE_FIELDS));
const EVIDENCE_SCHEMA = exactlyOne(
  ["source", "arithmetic", "recording", "nothing"],
  mapping("What confirms it.", [], {
    source: either("A primary source that states the rule.", text("Its address."), texts("Several.")),
    arithmetic: text("The calculation."),
    recording: text("A recording of real software, by its path in the repository."),
    shows: text("A quotation from a recording outside test/parity/data/keys."),
    nothing: text("Why nothing confirms it."),
  }),
);

export const CASES_SCHEMA: Schema = mapping("The answers that test a lab's grader.", [], {
  right: answersSchema("Other right answers, by name."),
  wrong: byName(
    "Wrong answers, by name.",
    mapping("An answer.", ["fails"], {
      ...CASE_FIELDS,
      fails: text("The check that must fail."),
      message: text("The message that it must give. Defaults to the check's id."),
      move: choice("In the book's labs: the tests require that the page replies to it as such.", [
        "half-repair",
        "harmful",
      ]),
      needsRun: flag("No field of an object shows this mistake, so a grade on a real cluster misses it."),
    }),
  ),
  harmless: answersSchema("Changes that must not cost points, by name."),
  standard: texts("The generated harmless changes, if the default ones do not suit the lab."),
  blind: mapping("Answers whose author saw only the task.", [], { right: BLIND_SCHEMA, wrong: BLIND_SCHEMA }),
  survivors: byName("Why a mutant is right, by its name. * is a wildcard.", text("The reason.")),
  redundant: byName("Why a check stays although no wrong answer needs it.", text("The reason.")),
  evidence: byName("What confirms each prediction's answer outside the simulation, by its id.", EVIDENCE_SCHEMA),
});

const COMMANDS_FILE = "commands.sh";

/** `lab` must have its solution. */
export function parseCases(lab: Lab, source: string): Parsed<{ readonly cases: Cases }> {
  const parsed = parseFile<CasesSpec>({ file: "cases.yaml", text: source }, CASES_SCHEMA, (spec) =>
    validateCases(lab, spec),
  );
  if ("problem" in parsed) return parsed;
  const { right = {}, wrong = {}, harmless = {}, standard = defaultVariants(lab), survivors, redundant } = parsed.value;
  const variant = ([id, spec]: readonly [string, CaseSpec]): Variant => ({
    id,
    says: spec.says ?? id.replaceAll("-", " "),
    submission: submissionOf(baseOf(lab, spec), spec),
  });
  const mistake = ([id, spec]: readonly [string, CaseSpec]): Mistake => {
    const { fails = "", message = fails, needsRun = false, move } = spec;
    return { ...variant([id, spec]), refusedBy: fails, reason: message, needsRun, ...omitUndefined({ move }) };
  };
  const blindCases = (["right", "wrong"] as const).flatMap((side) =>
    (parsed.value.blind?.[side] ?? []).map((spec) => ({ ...variant(["blind", spec]), isRight: side === "right" })),
  );
  const generated = standard.flatMap((name) => standardVariants(lab)[name] ?? []);
  const cases = {
    alternatives: Object.entries(right).map(variant),
    mistakes: Object.entries(wrong).map(mistake),
    harmless: [...generated, ...Object.entries(harmless).map(variant)],
    blind: blindCases,
  };
  return { cases: { ...cases, ...omitUndefined({ survivors, redundant, evidence: parsed.value.evidence }) } };
}

function validateCases(
  lab: Lab,
  { right, wrong, harmless, blind: unseen, standard = [] }: CasesSpec,
): readonly LabFieldError[] {
  const validateGroup = (
    path: YamlFieldPath,
    group: ByName<CaseSpec> | readonly CaseSpec[] = {},
  ): readonly LabFieldError[] =>
    Object.entries(group).flatMap(([key, spec]) =>
      validateCase(lab, spec, [...path, Array.isArray(group) ? Number(key) : key]),
    );
  return [
    ...standard.flatMap((name, index) => requireOneOf(["standard", index], name, Object.keys(standardVariants(lab)))),
    ...Object.entries({ right, wrong, harmless }).flatMap(([key, group]) => validateGroup([key], group)),
    ...Object.entries(unseen ?? {}).flatMap(([key, group]) => validateGroup(["blind", key], group)),
  ];
}

function baseOf(lab: Lab, { from }: CaseSpec): Submission {
  return from === "start" ? { ...lab.solution, files: starterOf(lab).files } : lab.solution;
}

function validateCase(lab: Lab, spec: CaseSpec, path: YamlFieldPath): readonly LabFieldError[] {
  const { fails, edits = {}, deletes = [], files = {} } = spec;
  const { directories } = lab.stage ?? {};
  const originals = textsOf(baseOf(lab, spec));
  return [
    ...requireOneOf(
      [...path, "fails"],
      fails,
      lab.checks.map(({ id }) => id),
    ),
    ...errorIf(directories === undefined && deletes.length > 0, [...path, "deletes"], labFormatText.needsStage()),
    ...deletes.flatMap((name, index) => requireOneOf([...path, "deletes", index], name, Object.keys(originals))),
    ...Object.keys(files).flatMap((name) =>
      directories === undefined || isBelow(directories, name)
        ? []
        : [{ path: [...path, "files", name], message: labFormatText.notBelow({ directories }) }],
    ),
    ...Object.entries(edits).flatMap(([name, diff]) => {
      const editPath = [...path, "edits", name];
      if (!Object.hasOwn(originals, name)) return requireOneOf(editPath, name, Object.keys(originals));
      const result = applyDiff(originals[name] ?? "", diff);
      return "message" in result ? [{ path: editPath, message: result.message }] : [];
    }),
  ];
}

function textsOf({ files, commands }: Submission): ByName<string> {
  return { ...files, [COMMANDS_FILE]: commands.map((line) => `${line}\n`).join("") };
}

function submissionOf(
  solution: Submission,
  { edits = {}, files, deletes = [], commands, answers: changes = {} }: CaseSpec,
): Submission {
  const originals = textsOf(solution);
  const results = Object.entries(edits).map(([name, diff]) => {
    const result = applyDiff(originals[name] ?? "", diff);
    return [name, "text" in result ? result.text : ""] as const;
  });
  const { [COMMANDS_FILE]: script, ...changed } = Object.fromEntries(results);
  const kept = Object.entries(solution.files).filter(([name]) => !deletes.includes(name));
  return {
    files: { ...Object.fromEntries(kept), ...changed, ...files },
    commands: commands ?? (script === undefined ? solution.commands : splitCommands(script)),
    answers: Object.entries(changes).reduce<ByName<unknown>>(
      (all, [path, value]) => withAnswer(all, path.split("/"), value),
      solution.answers,
    ),
  };
}

/** A changed answer moves to the end, so that a case can also test their order. */
function withAnswer(all: ByName<unknown>, [key = "", ...rest]: readonly string[], value: unknown): ByName<unknown> {
  const { [key]: old = {}, ...others } = all;
  if (rest.length > 0) return { ...all, [key]: withAnswer(old as ByName<unknown>, rest, value) };
  return value === null ? others : { ...others, [key]: value };
}
