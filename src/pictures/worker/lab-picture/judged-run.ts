// The test run that a finding comes from, with what its check has looked at. It is played only if the grade has not kept it.
import {
  drawParameters,
  type Drawn,
  type Fact,
  type Finding,
  givenBy,
  type Grading,
  keyframesOf,
  type Recording,
  runSchedule,
  withLog,
} from "@workbook/labs";
import type { World } from "@workbook/engine";
import type { Experiment, PictureRun } from "../../drawings/contract.ts";
import { SEES_ALL } from "../../drawings/reading/sight.ts";

/** From the untouched lab until the finding's check has decided. */
export function runOfFailure(grading: Grading, finding: Finding): PictureRun {
  const { lab, seeds, staged } = grading;
  const { id, at, drawn, unreplayed, schedule = 0 } = finding;
  const checks = lab.checks.filter((check) => check.id === id);
  const parameters = drawn ?? unreplayed ?? drawParameters(lab, seeds.seed, schedule);
  const played =
    grading.runs?.get(JSON.stringify(parameters)) ??
    runSchedule({ ...givenBy(grading), lab: { ...lab, checks } }, parameters);
  const index = played.evidence.lab.checks.findIndex((check) => check.id === id);
  const evidence = played.decidedIn[index] ?? played.evidence;
  const end = played.frames.findLastIndex(({ world }) => world === evidence.world);
  const run = runOf(grading, played.frames.slice(0, end + 1));
  const steps = played.checkSteps[index];
  // Steps that branch have no replay, but the last of them still names the subject.
  const tried = steps ?? withLog(() => checks[0]?.judge(evidence)).log.flatMap(({ frame }) => frame ?? []);
  const conditions: readonly Condition[] = checks[0]?.conditions ?? [];
  const told = {
    at: at === undefined ? undefined : staged.world.simulation.now + at,
    subject: [...namesInFinding(finding), ...namesInConditions(conditions, finding), ...linesOf(tried).slice(-1)],
    experiment: steps && experimentIn(run.world, steps),
  };
  return { ...run, moment: "failed", isSolved: false, told };
}

/** A whole schedule, whatever its checks say. */
export function runOfSchedule(grading: Grading, drawn: Drawn): PictureRun {
  return runOf(grading, recordSchedule(grading, drawn).frames);
}

export function recordSchedule(grading: Grading, drawn: Drawn): Recording {
  const kept = grading.runs?.get(JSON.stringify(drawn));
  if (kept?.evidence.isOver === true) return { start: grading.staged.world, frames: kept.frames };
  const open = { id: "", kind: "at the end", points: 0, judge: () => ({ kind: "undecided" }) as const } as const;
  const lab = { ...grading.lab, checks: [open], diagnoses: [] };
  return { start: grading.staged.world, frames: runSchedule({ ...givenBy(grading), lab }, drawn).frames };
}

function runOf({ start, staged }: Grading, frames: Recording["frames"]): PictureRun {
  const worlds = [start, ...keyframesOf({ start: staged.world, frames })];
  return { start, world: worlds.at(-1) ?? start, worlds, moment: "passed", sight: SEES_ALL };
}

/** A plain `found` is the wrong value, and not the thing that has it. */
function namesInFinding({ object = "", facts: { found = "", ...facts } }: Finding): readonly string[] {
  return textsIn([object, ...Object.values(facts), typeof found === "object" ? found : ""]);
}

function textsIn(fact: Fact): readonly string[] {
  if (typeof fact !== "object") return typeof fact === "string" ? [fact] : [];
  return ("phrase" in fact ? Object.values(fact.facts ?? {}) : fact).flatMap(textsIn);
}

interface Condition extends Partial<Record<"message" | "object" | "namespace" | "serves", string>> {
  readonly connection?: { readonly to: string };
  readonly ping?: { readonly to: string };
}

function namesInConditions(conditions: readonly Condition[], { id, reason }: Finding): readonly string[] {
  return conditions
    .filter(({ message = id }) => message === reason)
    .flatMap(({ object, namespace, serves, connection, ping }) => [object, namespace, serves, connection?.to, ping?.to])
    .filter((name) => name !== undefined);
}

const WAITS = /^(?:sleep|kubectl wait|kubectl rollout status) /;

/** The steps after a check's last wait only read the outcome. */
function experimentIn(start: World, steps: Recording["frames"]): Experiment | undefined {
  const last = steps.findLastIndex(
    (step) => step.kind === "wait" || (step.kind === "command" && WAITS.test(step.line)),
  );
  const frames = steps.slice(0, last + 1);
  const command = linesOf(frames).findLast((line) => !WAITS.test(line));
  // A manifest of the check's own fits no caption, and its objects would appear without an explanation.
  return command === undefined || command.includes("\n")
    ? undefined
    : { command, worlds: keyframesOf({ start, frames }) };
}

function linesOf(steps: Recording["frames"]): readonly string[] {
  return steps.flatMap((step) => (step.kind === "command" ? step.line : []));
}
