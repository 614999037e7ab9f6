// A question's steps test its fault. These rules test that a repaired file still does the rest of its job.
import { advance, parseYaml, view, type World } from "@workbook/engine";
import { valuesAt } from "../../checks/goals.ts";
import { objectsWrittenByLearner } from "../../grading/scope.ts";
import { answerOfSample, faultyFileOf, type QuestionRun } from "../../format/question-run.ts";
import type { WrongAnswer } from "./verdict.ts";

/** The cluster before any repair, and directly after each of two. */
type Repairs = Readonly<Record<"start" | "answer" | "reference", World>>;

const JOB_FIELDS = ["completions", "parallelism", "suspend"];

/** By kind, the fields of `spec` that say what an object is for, and not how it gets there. */
const PURPOSE: ReadonlyMap<unknown, readonly string[]> = new Map([
  ["Service", ["type", "selector", "externalIPs", "internalTrafficPolicy", "ports"]],
  ["Pod", ["activeDeadlineSeconds"]],
  ["Deployment", ["replicas", "paused"]],
  ["Job", JOB_FIELDS],
  ["CronJob", ["suspend", ...JOB_FIELDS.map((field) => `jobTemplate.spec.${field}`)]],
  ["HTTPRoute", ["hostnames"]],
  ["Kustomization", ["suspend", "prune", "targetNamespace"]],
]);

/** Long enough for a probe with the default settings to kill a container that starts slowly. */
const WATCHED_MILLIS = 120_000;

export function findSideEffect(run: QuestionRun, repairs: Repairs): WrongAnswer | undefined {
  const field = findChangedPurpose(run, repairs);
  if (field !== undefined) return { kind: "wrong", reason: "out-of-scope", subject: field };
  const pod = findFailingPod(repairs.answer);
  if (pod === undefined || findFailingPod(repairs.reference) !== undefined) return undefined;
  return { kind: "wrong", reason: "unhealthy", subject: pod };
}

/** Stored objects are compared, so a default may be spelled out. A mismatch between two objects can be repaired in either, so they are exempt. */
function findChangedPurpose(run: QuestionRun, { start, answer, reference }: Repairs): string | undefined {
  const faulty = documentsOf(faultyFileOf(run)?.text ?? "");
  const [wanted] = objectsWrittenByLearner([start, reference]);
  if (faulty.length !== 1 || wanted === undefined) return undefined;
  const found = objectsWrittenByLearner([start, answer]).find(({ name }) => name === wanted.name);
  const samples = (run.task?.right ?? []).map((sample) => documentsOf(answerOfSample(run, sample))[0]);
  const field = PURPOSE.get(valuesAt(faulty[0], "kind")[0])?.find(
    (path) =>
      samples.every((sample) => settingOf(sample, path) === settingOf(faulty[0], path)) &&
      settingOf((found ?? wanted).after, path) !== settingOf(wanted.after, path),
  );
  return field && `${wanted.name} spec.${field}`;
}

function documentsOf(text: string): readonly unknown[] {
  const parsed = parseYaml(text);
  return parsed.kind === "documents" ? parsed.documents.map(({ value }) => value) : [];
}

/** A Job's template is stored without its defaults, and a port's name changes nothing. */
function settingOf(object: unknown, field: string): string {
  const [value = /completions|parallelism/.test(field) ? 1 : false] = valuesAt(object, `spec.${field}`);
  const keys = field === "ports" ? ["port", "protocol", "targetPort"] : Object.keys(value ?? {}).toSorted();
  return JSON.stringify(value, keys);
}

function findFailingPod(world: World): string | undefined {
  return view(advance(world, { for: WATCHED_MILLIS })).pods.find(
    ({ isReady, isTerminating, restarts, status, owner }) =>
      restarts > 0 || !(isReady || isTerminating || status === "Completed" || owner?.startsWith("Job") === true),
  )?.name;
}
