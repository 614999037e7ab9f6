// The mistakes in a question's run that its schema cannot express.
import { objectsOf } from "../manifest-objects.ts";
import { faultyFileOf, type QuestionRun, type Task } from "../question-run.ts";
import { variablesIn } from "../../scenario/placeholders.ts";
import { forEachCase } from "../each.ts";
import { validateSchema } from "../schema/json-schema.ts";
import { CLUSTER } from "../schema/schema.ts";
import { patternProblem } from "../pattern.ts";
import type { LabFieldError, YamlFieldPath } from "../source.ts";
import type { LabSpec } from "../spec.ts";
import { labFormatText } from "../text/catalog.ts";
import { validateCluster, validateCondition, validateStep } from "./validate.ts";
import { errorIf, requireOneOf } from "../yaml-file.ts";

/** Steps that need a lab. */
const LAB_STEPS = ["show", "play", "remark", "each"];

/** `run` has the facts of one variant in place of its placeholders. The paths begin inside the question. */
export function validateQuestionRun(run: QuestionRun): readonly LabFieldError[] {
  const { cluster = {}, marks = [], steps = [], task } = run;
  const malformed = validateSchema(cluster, CLUSTER, ["run", "cluster"]);
  if (malformed.length > 0) return malformed;
  const lab: LabSpec = {
    answer: "commands",
    checks: [],
    cluster: Array.isArray(cluster.nodes) ? cluster : { workers: 1, ...cluster },
  };
  const conditions = task?.conditions?.flatMap(forEachCase);
  const limits = task?.limits?.flatMap(forEachCase);
  const unknown = variablesIn({ ...run, task: { ...task, conditions, limits } }).find((name) => !name.includes("/"));
  const isDecided =
    Object.keys(marks).length > 0 || steps.some((step) => typeof step === "object" && "observe" in step);
  return [
    ...errorIf(unknown !== undefined, ["run"], labFormatText.unknownFact({ name: String(unknown) })),
    ...validateCluster(lab).map(({ path, message }) => ({ path: ["run", ...path], message })),
    ...(["setup", "given", "steps"] as const).flatMap((field) => validateSteps(run[field], ["run", field])),
    ...validatePatterns(marks, ["run", "marks"]),
    ...errorIf(isDecided && steps.length === 0, ["run", "marks"], labFormatText.needsField({ field: "steps" })),
    ...(task === undefined
      ? errorIf(!isDecided, ["run"], labFormatText.required({ field: "marks" }))
      : [...validateTask(run, task, lab), ...validateSamples(run, task)]),
  ];
}

function validateSteps(steps: QuestionRun["steps"], path: YamlFieldPath): readonly LabFieldError[] {
  return (steps ?? []).flatMap((step, index) => [
    ...LAB_STEPS.flatMap((name) =>
      errorIf(typeof step === "object" && name in step, [...path, index, name], labFormatText.onlyInLabs()),
    ),
    ...validateStep(step, [...path, index]),
  ]);
}

function validatePatterns(patterns: QuestionRun["marks"], path: YamlFieldPath): readonly LabFieldError[] {
  return Object.values(patterns ?? []).flatMap((pattern) => {
    const message = patternProblem(pattern);
    return message === undefined ? [] : [{ path, message }];
  });
}

function validateTask({ marks = [], files = {} }: QuestionRun, task: Task, lab: LabSpec): readonly LabFieldError[] {
  const { file, prints = [], conditions = [], mustKeep = [] } = task;
  const objects = file?.endsWith(".yaml") === true ? objectsOf(files[file] ?? "") : [];
  return [
    ...errorIf(file === "", ["run"], labFormatText.requiredWith({ field: "files", kind: "fix" })),
    ...requireOneOf(["file"], file, Object.keys(files)),
    ...mustKeep.flatMap((entry) =>
      requireOneOf(["mustKeep"], /^\S+ \S+/.exec(entry)?.[0] ?? objects[0] ?? entry, objects),
    ),
    ...errorIf(prints.length + conditions.length + Object.keys(marks).length === 0, [], labFormatText.nothingJudged()),
    ...["omits", "linesMax"].flatMap((field) =>
      errorIf(field in task && prints.length === 0, [field], labFormatText.needsField({ field: "prints" })),
    ),
    ...(["prints", "omits", "sends", "diagnoses"] as const).flatMap((field) => validatePatterns(task[field], [field])),
    ...validateSteps(task.again?.after, ["again", "after"]),
    ...(["prints", "omits"] as const).flatMap((field) => validatePatterns(task.again?.[field], ["again", field])),
    ...(["conditions", "limits"] as const).flatMap((field) =>
      (task[field] ?? []).flatMap((condition, index) =>
        forEachCase(condition).flatMap((copy) => validateCondition(lab, copy, [field, index])),
      ),
    ),
  ];
}

function validateSamples(run: QuestionRun, task: Task): readonly LabFieldError[] {
  const faulty = faultyFileOf(run)?.text;
  return (["right", "wrong"] as const).flatMap((field) =>
    task[field].flatMap((sample, index) => {
      const path = [field, index];
      if (faulty === undefined) return errorIf(typeof sample !== "string", path, labFormatText.sampleCommand());
      if (typeof sample === "string") return [{ path, message: labFormatText.sampleReplacement() }];
      return Object.keys(sample).flatMap((text) =>
        errorIf(faulty.split(text).length !== 2, path, labFormatText.replacedOnce({ text })),
      );
    }),
  );
}
