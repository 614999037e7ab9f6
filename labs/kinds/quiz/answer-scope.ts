// Applies the labs' limits on an answer to a typed command or a repaired file.
import { requestsSince, type World } from "@workbook/engine";
import { buildLab } from "../../format/build.ts";
import { covers, findScopeViolation, objectsWrittenByLearner } from "../../grading/scope.ts";
import type { Failure, Lab } from "../../model/lab.ts";
import type { Fact } from "../../model/phrase.ts";
import { objectsOf } from "../../format/manifest-objects.ts";
import { faultyFileOf, type QuestionRun, referenceAnswerOf } from "../../format/question-run.ts";
import type { WrongAnswer } from "./verdict.ts";

/** The first object or field that the answer should have left alone, or the first thing that it should not have added. */
export function findOutOfScope(run: QuestionRun, worlds: readonly [World, World]): WrongAnswer | undefined {
  const violation = findScopeViolation(labOf(run), worlds) ?? findNeedlessDeletion(run, worlds);
  if (violation === undefined) return findAddition(run, worlds);
  const { privilege } = violation.facts;
  return privilege === undefined
    ? { kind: "wrong", reason: "out-of-scope", subject: namesIn(Object.values(violation.facts)) }
    : { kind: "wrong", reason: "over-privileged", subject: namesIn(privilege) };
}

/** A lab takes new objects and labels for harmless. A question with `mayCreate` does not. */
function findAddition(run: QuestionRun, worlds: readonly [World, World]): WrongAnswer | undefined {
  const mayCreate = run.task?.mayCreate;
  if (mayCreate === undefined) return undefined;
  const allowed = labOf(run).mayChange ?? [];
  for (const { name, before, after } of objectsWrittenByLearner(worlds)) {
    if (after === undefined || after.metadata.deletionTimestamp !== undefined) continue;
    if (before === undefined) {
      if ([...mayCreate, ...allowed].some((entry) => covers(entry, name))) continue;
      return { kind: "wrong", reason: "added", subject: name };
    }
    const subject = Object.keys(after.metadata.labels ?? {})
      .filter((key) => before.metadata.labels?.[key] === undefined)
      .map((key) => `${name} metadata.labels.${key}`)
      .find((change) => !allowed.some((entry) => covers(entry, change)));
    if (subject !== undefined) return { kind: "wrong", reason: "out-of-scope", subject };
  }
  return undefined;
}

/** A lab lets a learner delete the Pods of a controller. A question that asks only for output does not. */
function findNeedlessDeletion(run: QuestionRun, [start, end]: readonly [World, World]): Failure | undefined {
  const { prints, mayChange, right = [] } = run.task ?? {};
  const onlyShows = prints !== undefined && mayChange === undefined && !JSON.stringify(right).includes("delete");
  if (!onlyShows || !requestsSince(start, end).some(({ verb }) => verb === "DELETE")) return undefined;
  const lab = { ...labOf(run), mustSurvive: ["Pod *", "ReplicaSet *", "Job *"] };
  const isClusterQuiet = findScopeViolation(lab, [start, start]) === undefined;
  return isClusterQuiet ? findScopeViolation(lab, [start, end]) : undefined;
}

/** The lab whose limits apply to the answer. A `fix` may change the objects of its file. */
function labOf(run: QuestionRun): Lab {
  const { mayChange = [], mustKeep = [], mustSurvive = [] } = run.task ?? {};
  const file = faultyFileOf(run);
  const objects = objectsOf(file?.text ?? "");
  const files = file === undefined ? {} : { [file.path]: referenceAnswerOf(run) };
  const spec = {
    answer: file === undefined ? "commands" : "files",
    editable: Object.keys(files),
    checks: [],
    mayChange: [...mayChange, ...objects, ...objects.map((name) => name.replace(" default/", " "))],
    mustKeep: mustKeep.map((entry) => (entry.includes(" ") ? entry : `${objects[0]} ${entry}`)),
    mustSurvive,
  } as const;
  return buildLab({ id: "quiz", spec, start: run.files ?? {}, solution: { files, answers: {}, commands: [] } });
}

function namesIn(fact: Fact): string {
  if (typeof fact !== "object") return String(fact);
  return ("phrase" in fact ? Object.values(fact.facts ?? {}) : fact).map(namesIn).join(" ");
}
