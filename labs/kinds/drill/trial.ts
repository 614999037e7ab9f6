// Grades one drill of one version of a workload.
import { podActivities, type World } from "@workbook/engine";
import { drawParameters } from "../../grading/draw.ts";
import { beginWithoutDigest, givenBy, type Grading, startOf, step } from "../../grading/grade.ts";
import { outcomeOf } from "../../grading/outcome.ts";
import { advanceCached } from "../../grading/timeline.ts";
import { runSchedule } from "../../grading/schedule.ts";
import type { Drawn, Failure, Judgement } from "../../model/lab.ts";
import type { Values } from "../../model/phrase.ts";
import { isServing, ownPods, releasedReplicas, restartsOf } from "./events.ts";
import { drillLab } from "./lab.ts";
import { without } from "./manifest.ts";
import type { DrillId, DrillOutcome, DrillReplay } from "./report.ts";
import type { Subject } from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";

/** What the drills of one workload share, and what is filled in as they run: booted clusters, and running versions. */
export interface Stages {
  readonly booted: Map<string, World>;
  readonly running: Map<string, Grading>;
}

export function noStages(): Stages {
  return { booted: new Map(), running: new Map() };
}

/** A grade that has not run any schedule. */
export function beginDrill(subject: Subject, id: DrillId, { booted, running }: Stages): Grading {
  const lab = drillLab(subject, id);
  const seeds = { seed: lab.seed, count: lab.play.schedules };
  const cluster = JSON.stringify(lab.cluster);
  const start = booted.get(cluster) ?? startOf({ ...lab, files: [] });
  booted.set(cluster, start);
  const version = cluster + JSON.stringify(lab.solution);
  const grading = running.get(version) ?? beginWithoutDigest(lab, lab.solution, seeds, { start, truth: {} });
  running.set(version, grading);
  return { ...grading, lab, seeds, outcomes: new Map(), isRunAgain: true };
}

/** Why the drill cannot run, if so. */
export function obstacleOf(subject: Subject, id: DrillId, { staged }: Grading): DrillSentence | undefined {
  if (staged.refusal !== undefined)
    return sentence("refused", { object: subject.id, cause: staged.refusal.stderr.trim() });
  if (id !== "drain" && id !== "node-loss" && releasedReplicas(subject) <= 0) return sentence("notReleased");
  if (staged.isWarm) return undefined;
  const pods = podActivities(staged.world);
  const statuses = pods.flatMap(({ pod }) => pod.status.containerStatuses ?? []);
  if (statuses.some(({ lastState }) => lastState?.terminated?.reason === "OOMKilled")) return sentence("outOfMemory");
  // A container that is restarted at the usual speed fails the slow start all the more.
  if (pods.some((pod) => restartsOf(pod) > 0)) return id === "slow-start" ? undefined : sentence("restartsAtOnce");
  const conditions = pods.flatMap(({ pod }) => pod.status.conditions ?? []);
  const unscheduled = conditions.find(({ type, status }) => type === "PodScheduled" && status === "False");
  if (unscheduled !== undefined) return sentence("unschedulable", { cause: unscheduled.message?.split(". ")[0] ?? "" });
  return sentence("neverReady", {
    serving: ownPods(staged.world).filter(isServing).length,
    replicas: subject.replicas,
  });
}

export interface Trial {
  readonly outcome: DrillOutcome;
  /** The failure of the run that the outcome describes. */
  readonly failing?: FailingRun;
}

export interface FailingRun {
  readonly drawn: Drawn;
  readonly failure: Failure;
}

export function untriedOutcome(observed: DrillSentence): DrillOutcome {
  return { status: "untried", passed: false, observed, runs: [] };
}

/** Runs every schedule, and shrinks the first failure. */
export function runTrial(start: Grading, replay: Omit<DrillReplay, "drawn">): Trial {
  const grading = step(start, start.seeds.count);
  if (grading.limit !== undefined)
    return { outcome: untriedOutcome(sentence("limitReached", { limit: grading.limit })) };
  const draws = drawsOf(grading);
  const runs = draws.map((drawn) => ({
    passed: judgeRun(grading, drawn).kind === "passed",
    replay: { ...replay, drawn },
  }));
  const passed = runs.every((run) => run.passed);
  const drawn = (passed ? draws[0] : step(grading, 1).failingSchedule?.smallest) ?? {};
  const judgement = judgeRun(grading, drawn);
  // The slow version never ran, so nothing is known about its restarts.
  if (observedIn(judgement).id === "neverStarts") return { outcome: untriedOutcome(sentence("neverStarts")) };
  const status = passed ? "passed" : "failed";
  const outcome = {
    status,
    passed,
    observed: observedIn(judgement),
    ...lossIn(judgement),
    runs,
    replay: { ...replay, drawn },
  } as const;
  return judgement.kind === "failed" ? { outcome, failing: { drawn, failure: judgement } } : { outcome };
}

function drawsOf({ lab, seeds }: Grading): readonly Drawn[] {
  return Array.from({ length: seeds.count }, (_, schedule) => drawParameters(lab, seeds.seed, schedule));
}

/** `passed`, `untried`, or the reason of the first run that fails. */
export function findingOf(subject: Subject, id: DrillId, grading: Grading): string {
  if (obstacleOf(subject, id, grading) !== undefined) return "untried";
  for (const drawn of drawsOf(grading)) {
    const judgement = judgeRun(grading, drawn);
    if (judgement.kind !== "passed") return judgement.kind === "failed" ? judgement.reason : "untried";
  }
  return "passed";
}

export function judgeRun(grading: Grading, drawn: Drawn): Judgement {
  return outcomeOf(givenBy(grading), drawn, grading.outcomes).judgements[0] ?? { kind: "undecided" };
}

export function observedIn(judgement: Judgement): DrillSentence {
  const { observed, ...facts } = without(factsOf(judgement), ["lostSeconds", "isStillLosing"]);
  return sentence((judgement.kind === "failed" ? judgement.reason : observed) as DrillSentence["id"], facts);
}

function lossIn(judgement: Judgement): Pick<DrillOutcome, "lostSeconds" | "isStillLosing"> {
  const { lostSeconds, isStillLosing } = factsOf(judgement);
  return typeof lostSeconds === "number" ? { lostSeconds, ...(isStillLosing === 1 && { isStillLosing: true }) } : {};
}

function factsOf(judgement: Judgement): Values {
  return (judgement.kind === "undecided" ? {} : (judgement.facts ?? {})) as Values;
}

/** A lost request counts at the time when it was sent, which can be just before the event that lost it. */
const EFFECT_MILLIS = 50;

/** The cluster at the moment of a failure. */
export function worldAtFailure(grading: Grading, { drawn, failure }: FailingRun): World {
  const { frames, evidence } = runSchedule(givenBy(grading), drawn);
  const at = Math.min(evidence.world.simulation.now, (failure.at ?? Infinity) + EFFECT_MILLIS);
  const latest = frames.findLast(({ world }) => world.simulation.now <= at)?.world ?? evidence.before;
  return advanceCached(latest, at);
}
