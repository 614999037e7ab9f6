import type { Fault } from "@workbook/engine";
import { observe, SHOW_PODS } from "../../../authoring/steps.ts";
import { readerOf } from "../../../checks/objects.ts";
import { behavior, never } from "../../../checks/temporal.ts";
import {
  areRunning,
  killsIn,
  probeErrorOf,
  podNamesOf,
  probeResultChangesIn,
  startsIn,
} from "../../../checks/pod-lines.ts";
import { maxDetectionSeconds, probesOf } from "../../../checks/probe-settings.ts";
import { sameApps } from "../../../checks/same-app.ts";
import type { Drawn, Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, type Facts, phrase } from "../../../model/phrase.ts";
import type { Run } from "../../../model/run.ts";
import type { Step } from "../../../scenario/step.ts";
import { diagnoses } from "./diagnoses.ts";
import { onApi } from "./on-api.ts";
import { detectionSeconds, graceSecondsOf } from "../worst-case.ts";

/** The fastest start. Source: the task. */
const START_SECONDS_MIN = 40;
/** A hang must be over within this time. Source: the task. */
const REPLACED_SECONDS_MAX = 30;
/** Traffic must come within this time after the app listens. Source: the task. */
const SERVED_SECONDS_MAX = 30;
/**
 * How long after the hang the schedule sets the second startup time. By then the hung container must be gone, and its
 * replacement cannot be listening yet.
 */
const SECOND_START_SECONDS = 35;
/** How soon after the hang the second container can run. */
const EARLIEST_RESTART_MILLIS = 12_000;

/** One case of the question: a start of 120 seconds, watched for five minutes. */
const RUNS: readonly Run[] = [
  {
    steps: [
      containerFaultStep("start 120000"),
      "sleep 300",
      SHOW_PODS,
      observe(
        "restarts",
        ({ lines }) => ["never", "once"][killsIn(lines, "app-").length] ?? "for-ever",
        ({ lines }) => killsIn(lines, "app-")[1]?.line,
      ),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => areRunning(world, "app", 1),
  faults: (drawn) => [
    { atMillis: 0, told: "starts", steps: [containerFaultStep(`start ${drawnMillis(drawn, "startSeconds")}`)] },
    { atMillis: hangAt(drawn), told: "hangs", steps: [containerFaultStep("hang")] },
    {
      atMillis: hangAt(drawn) + SECOND_START_SECONDS * 1000,
      told: "starts-again",
      steps: [containerFaultStep(`start ${drawnMillis(drawn, "secondStartSeconds")}`)],
    },
  ],
  // The schedule ends just before the second startup completes, because a container that survives that long would
  // survive the rest.
  durationMillis: (drawn) => hangAt(drawn) + EARLIEST_RESTART_MILLIS + drawnMillis(drawn, "secondStartSeconds"),
  limits: { within: { restart: REPLACED_SECONDS_MAX, ready: SERVED_SECONDS_MAX } },
  checks: {
    "survives-start": never(killedWhileStarting),
    "hang-replaced": behavior(checkHangReplaced),
    serves: behavior(checkServesInTime),
    "same-app": sameApps("same-app", [
      { deployment: "app", replicas: 1, image: "workbook.example/slow-starter", service: "app" },
    ]),
  },
  onApi,
  runs: RUNS,
  diagnoses,
};

function drawnMillis(drawn: Drawn, name: string): number {
  return (drawn[name] ?? 0) * 1000;
}

function hangAt(drawn: Drawn): number {
  return drawnMillis(drawn, "startSeconds") + drawnMillis(drawn, "hangAfterSeconds");
}

function containerFaultStep(change: string): Step {
  return ({ world }) => [
    {
      faults: podNamesOf(world, "app").map((pod): Fault => ({ kind: "container", namespace: "default", pod, change })),
    },
  ];
}

/** Only the first kill after the hang is correct. Any other kill hits a container that is starting or healthy. */
function killedWhileStarting(evidence: Evidence): Failure | undefined {
  const { forkedAt, drawn, lines } = evidence;
  const hungAt = forkedAt + hangAt(drawn);
  const kills = killsIn(lines, "app-");
  const expectedKill = kills.find((kill) => kill.line.at >= hungAt && !kills.some((other) => other.line.at < hungAt));
  const strayKill = kills.find((kill) => kill !== expectedKill);
  if (strayKill === undefined) return undefined;
  const isFirst = strayKill.line.at < hungAt;
  const startedAt = startsIn(lines, "app-").findLast((line) => line.at < strayKill.line.at)?.at ?? forkedAt;
  return {
    kind: "failed",
    reason: "survives-start",
    at: strayKill.line.at,
    object: `pod/${strayKill.pod}`,
    facts: {
      ...probeFacts(evidence),
      probe: strayKill.probe,
      error: probeErrorOf(lines, strayKill),
      needsSeconds: drawn[isFirst ? "startSeconds" : "secondStartSeconds"] ?? 0,
      afterSeconds: Math.floor((strayKill.line.at - startedAt + 500) / 1000),
    },
  };
}

function checkHangReplaced(evidence: Evidence): Judgement {
  const { forkedAt, drawn, lines, world, isOver } = evidence;
  const hungAt = forkedAt + hangAt(drawn);
  const early = killsIn(lines, "app-").find((kill) => kill.line.at < hungAt);
  if (early !== undefined) {
    const facts = probeFacts(evidence);
    return { kind: "failed", reason: "never-up", facts, at: early.line.at, object: `pod/${early.pod}` };
  }
  const limit = hungAt + REPLACED_SECONDS_MAX * 1000;
  const replaced = startsIn(lines, "app-").find((line) => line.at >= hungAt);
  if (replaced !== undefined && replaced.at <= limit) return checkNoGapAfterStartup(evidence) ?? { kind: "passed" };
  if (world.simulation.now <= limit && !isOver) return { kind: "undecided" };
  const outcome =
    replaced === undefined
      ? phrase("not-replaced")
      : phrase("replaced-after", { seconds: roundToSeconds(replaced.at - hungAt) });
  return {
    kind: "failed",
    reason: "hang-replaced",
    facts: { ...probeFacts(evidence), observedSeconds: outcome },
    at: limit,
  };
}

/**
 * The schedules never hang a container in its first 35 s of service, so this calculates whether a liveness delay leaves
 * a gap after the startup probe.
 */
function checkNoGapAfterStartup(evidence: Evidence): Failure | undefined {
  const { liveness, startup } = probesOf(evidence.before, "app");
  if (liveness === undefined || startup === undefined) return undefined;
  const hangSeconds = Math.max(START_SECONDS_MIN, startup.initialDelaySeconds) + startup.periodSeconds;
  if (liveness.initialDelaySeconds <= hangSeconds) return undefined;
  const graceSeconds = liveness.graceSeconds ?? graceSecondsOf(readerOf(evidence.before), "app");
  if (detectionSeconds(liveness, hangSeconds) + graceSeconds <= REPLACED_SECONDS_MAX) return undefined;
  const facts = { ...probeFacts(evidence), startSeconds: START_SECONDS_MIN, hangSeconds };
  return { kind: "failed", reason: "delay-leaves-gap", facts, misconception: "probes/delay-instead-of-startup" };
}

function checkServesInTime(evidence: Evidence): Judgement {
  const { forkedAt, drawn, lines, before, world, isOver } = evidence;
  const listensAt = forkedAt + drawnMillis(drawn, "startSeconds");
  const limit = listensAt + SERVED_SECONDS_MAX * 1000;
  const probes = probesOf(before, "app");
  const early = killsIn(lines, "app-").find((kill) => kill.line.at < listensAt);
  if (early !== undefined) return { kind: "failed", reason: "serves/killed", facts: {}, at: early.line.at };
  const gatingProbes = (["startup", "readiness"] as const).filter((probe) => probes[probe] !== undefined);
  const times = gatingProbes.map(
    (probe) => probeResultChangesIn(lines, probe, "app-").find((line) => line.facts?.["result"] === "success")?.at,
  );
  if (world.simulation.now >= listensAt && times.every((time) => time !== undefined && time <= limit))
    return { kind: "passed" };
  if (world.simulation.now <= limit && !isOver) return { kind: "undecided" };
  return lateServiceFailure(evidence, phrase("not-ready", { seconds: SERVED_SECONDS_MAX }), limit);
}

function lateServiceFailure(evidence: Evidence, observedSeconds: Fact, moment: number): Failure {
  return { kind: "failed", reason: "serves", facts: { ...probeFacts(evidence), observedSeconds }, at: moment };
}

function roundToSeconds(millis: number): number {
  return Math.floor((millis + 500) / 1000);
}

/** Returns the probe settings and times that failure messages can quote. */
function probeFacts({ before, drawn }: Evidence): Facts {
  const { liveness, startup } = probesOf(before, "app");
  return {
    startSeconds: drawn["startSeconds"] ?? 0,
    hangSeconds: (drawn["startSeconds"] ?? 0) + (drawn["hangAfterSeconds"] ?? 0),
    delaySeconds: liveness?.initialDelaySeconds ?? 0,
    periodSeconds: liveness?.periodSeconds ?? 0,
    timeoutSeconds: liveness?.timeoutSeconds ?? 0,
    failureThreshold: liveness?.failureThreshold ?? 0,
    patienceSeconds: liveness === undefined ? 0 : maxDetectionSeconds(liveness),
    budgetSeconds:
      startup === undefined ? 0 : startup.initialDelaySeconds + startup.periodSeconds * startup.failureThreshold,
  };
}
