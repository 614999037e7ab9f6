import { type Fault, type TraceLine, trafficOf, view, type World } from "@workbook/engine";
import { observe, SCENARIO, SHOW_PODS } from "../../../authoring/steps.ts";
import { readerOf } from "../../../checks/objects.ts";
import { behavior } from "../../../checks/temporal.ts";
import { areReady, areRunning, killsIn, probeErrorOf, podNamesOf, startsIn } from "../../../checks/pod-lines.ts";
import { maxDetectionSeconds, probesOf } from "../../../checks/probe-settings.ts";
import { sameApps } from "../../../checks/same-app.ts";
import type { ApiRule, Drawn, Evaluator, Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Facts, phrase } from "../../../model/phrase.ts";
import type { Run } from "../../../model/run.ts";
import { diagnoses } from "./diagnoses.ts";
import { checkHangKilledInTime, onApi, checkStartupSurvivesOutage } from "./on-api.ts";

const REPLICAS = 4;
/**
 * A readiness probe must remove the Pods from the Service within this time. Source: the task's message; three default
 * periods.
 */
const REMOVAL_MILLIS = 30_000;
/** Errors must end within this time after the database returns, as the task says. It is one default period of a readiness probe. */
const RECOVERY_MILLIS = 10_000;
/** A hung container must be killed within this time: twice what the defaults need. */
const DEADLOCK_MILLIS = 60_000;

const CLIENT_NAME = "clients";

const RUNS: readonly Run[] = [
  {
    steps: [
      SCENARIO,
      SHOW_PODS,
      observe(
        "restarted",
        ({ lines }) => {
          const up = lines.find(isDatabaseBack)?.at ?? 0;
          return new Set(
            startsIn(lines, "api-")
              .filter(({ at }) => at <= up)
              .map((line) => line.object?.name),
          ).size;
        },
        ({ lines }) => lines.find(isDatabaseBack),
      ),
      observe("recovery", ({ world, lines }) => {
        const last = trafficOf(world, CLIENT_NAME)?.spans.findLast(
          (span) => span.failed === span.requests && span.requests > 0,
        )?.to;
        const lateMillis = last === undefined ? 0 : last - (lines.find(isDatabaseBack)?.at ?? 0);
        if (lateMillis <= 1000) return "at-once";
        return lateMillis <= RECOVERY_MILLIS ? "soon" : "late";
      }),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => areRunning(world, "api", REPLICAS) && areReady(world, "api", REPLICAS),
  faults: (drawn) => {
    const { down, up, hang } = faultTimesOf(drawn);
    return [
      { atMillis: 0, steps: [START_TRAFFIC] },
      { atMillis: down, told: "down", steps: [{ kind: "outside", name: "database", condition: "down" }] },
      { atMillis: down + REMOVAL_MILLIS, steps: [] },
      { atMillis: up, told: "up", steps: [{ kind: "outside", name: "database", condition: "up" }] },
      { atMillis: up + RECOVERY_MILLIS + 1000, steps: [] },
      { atMillis: hang, told: "hangs", steps: [({ world }) => [{ faults: hangFaults(world, drawn["victim"] ?? 0) }]] },
    ];
  },
  durationMillis: (drawn) => faultTimesOf(drawn).hang + DEADLOCK_MILLIS + 2000,
  limits: {
    within: { unready: REMOVAL_MILLIS / 1000, recovery: RECOVERY_MILLIS / 1000, kill: DEADLOCK_MILLIS / 1000 },
  },
  checks: {
    "no-restarts": behavior(withSettingsRule(checkNoRestarts, checkStartupSurvivesOutage)),
    withheld: behavior(withSettingsRule(checkEndpointsRemoved, onApi["withheld"]?.judge)),
    "errors-end": behavior(withSettingsRule(checkErrorsEnd, onApi["errors-end"]?.judge)),
    "deadlock-seen": behavior(withSettingsRule(checkDeadlockDetected, checkHangKilledInTime)),
    "same-app": sameApps("same-app", [
      { deployment: "api", replicas: REPLICAS, image: "workbook.example/api-with-database", service: "api" },
    ]),
  },
  onApi,
  runs: RUNS,
  diagnoses,
};

const START_TRAFFIC: Fault = {
  kind: "traffic",
  client: {
    name: CLIENT_NAME,
    to: { service: "default/api" },
    exchange: { kind: "http", port: 80, path: "/" },
    ratePerSecond: 50,
  },
};

interface FaultTimes {
  readonly down: number;
  readonly up: number;
  readonly hang: number;
}

function faultTimesOf(drawn: Drawn): FaultTimes {
  const down = (drawn["downSeconds"] ?? 0) * 1000;
  const up = down + (drawn["outageSeconds"] ?? 0) * 1000;
  return { down, up, hang: up + (drawn["hangAfterSeconds"] ?? 0) * 1000 };
}

function hangFaults(world: World, victim: number): readonly Fault[] {
  const pod = podNamesOf(world, "api")[victim];
  return pod === undefined ? [] : [{ kind: "container", namespace: "default", pod, change: "hang" }];
}

/**
 * Also applies a rule to the probe settings, because the schedules only sample the probes' phases, and start no
 * container during the outage.
 */
function withSettingsRule(judge: Evaluator["judge"], rule: ApiRule["judge"] | undefined): Evaluator["judge"] {
  return (evidence) => {
    const judgement = judge(evidence);
    return judgement.kind === "passed" ? (rule?.(readerOf(evidence.before)) ?? judgement) : judgement;
  };
}

/** Returns the time since the schedule started. */
function elapsedMillis({ world, forkedAt }: Evidence): number {
  return world.simulation.now - forkedAt;
}

/** Passes once the schedule hangs a Pod, because a kill is correct from then on. */
function checkNoRestarts(evidence: Evidence): Judgement {
  const failure = killedByOutage(evidence);
  if (failure !== undefined) return failure;
  return elapsedMillis(evidence) >= faultTimesOf(evidence.drawn).hang ? { kind: "passed" } : { kind: "undecided" };
}

function killedByOutage(evidence: Evidence): Failure | undefined {
  const { down, hang } = faultTimesOf(evidence.drawn);
  const kill = killsIn(evidence.lines, "api-").find(({ line }) => line.at - evidence.forkedAt < hang);
  if (kill === undefined) return undefined;
  const afterSeconds = Math.floor((kill.line.at - evidence.forkedAt - down) / 1000);
  const error = probeErrorOf(evidence.lines, kill);
  const facts = { ...probeFacts(evidence), pod: kill.pod, afterSeconds, error };
  // The application reports the outage with 503, so a probe with another error does not fit the application.
  const reason = error.includes("503") ? "no-restarts" : "false-alarm";
  return { kind: "failed", reason, facts, at: kill.line.at, object: `pod/${kill.pod}` };
}

function checkEndpointsRemoved(evidence: Evidence): Judgement {
  const { down } = faultTimesOf(evidence.drawn);
  if (elapsedMillis(evidence) < down + REMOVAL_MILLIS) return { kind: "undecided" };
  const ready = readyEndpoints(evidence.world);
  if (ready === 0) return { kind: "passed" };
  return {
    kind: "failed",
    reason: "withheld",
    facts: { ...probeFacts(evidence), ready },
    at: evidence.world.simulation.now,
  };
}

function readyEndpoints(world: World): number {
  const service = view(world).services.find(({ name, namespace }) => name === "api" && namespace === "default");
  return service?.endpoints.filter((endpoint) => endpoint.isReady).length ?? 0;
}

/** Judged just before one Pod hangs: that fault has its own check. */
function checkErrorsEnd(evidence: Evidence): Judgement {
  const { up, hang } = faultTimesOf(evidence.drawn);
  if (elapsedMillis(evidence) < hang) return { kind: "undecided" };
  const last = trafficOf(evidence.world, CLIENT_NAME)?.lastFailureAt;
  const lateMillis = last === undefined ? 0 : last - evidence.forkedAt - up;
  if (lateMillis <= RECOVERY_MILLIS) return { kind: "passed" };
  const facts = { ...probeFacts(evidence), lateSeconds: Math.floor((lateMillis + 500) / 1000) };
  return { kind: "failed", reason: "errors-end", facts, ...(last === undefined ? {} : { at: last }) };
}

function checkDeadlockDetected(evidence: Evidence): Judgement {
  const { hang } = faultTimesOf(evidence.drawn);
  const fault = evidence.lines.find((line) => line.reason === "ContainerDisturbed");
  if (fault === undefined) {
    const isLate = elapsedMillis(evidence) > hang + DEADLOCK_MILLIS;
    return isLate ? undetectedHangFailure(evidence) : { kind: "undecided" };
  }
  const pod = String(fault.facts?.["pod"] ?? "").replace("default/", "");
  const kill = killsIn(evidence.lines, pod).find(({ line }) => line.at >= fault.at);
  if (kill !== undefined && kill.line.at - fault.at <= DEADLOCK_MILLIS) return { kind: "passed" };
  return elapsedMillis(evidence) <= hang + DEADLOCK_MILLIS
    ? { kind: "undecided" }
    : undetectedHangFailure(evidence, pod);
}

function undetectedHangFailure(evidence: Evidence, pod?: string): Failure {
  const facts = { ...probeFacts(evidence), pod: pod ?? phrase("one-pod") };
  return {
    kind: "failed",
    reason: "deadlock-seen",
    facts,
    at: evidence.world.simulation.now,
    object: pod === undefined ? "deployment/api" : `pod/${pod}`,
  };
}

/** Returns the probe settings that failure messages can quote. */
function probeFacts({ before }: Evidence): Facts {
  const { liveness, readiness } = probesOf(before, "api");
  return {
    timeoutSeconds: liveness?.timeoutSeconds ?? 0,
    failureThreshold: liveness?.failureThreshold ?? 0,
    patienceSeconds: liveness === undefined ? 0 : maxDetectionSeconds(liveness),
    returnSeconds: readiness === undefined ? 0 : readiness.successThreshold * readiness.periodSeconds,
  };
}

function isDatabaseBack({ reason, facts }: TraceLine): boolean {
  return reason === "OutsideHostChanged" && facts?.["condition"] === "up";
}
