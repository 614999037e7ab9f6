import { type Fault, trace, type World } from "@workbook/engine";
import { podAt } from "../../../authoring/small-world.ts";
import { applyFile, observe, show } from "../../../authoring/steps.ts";
import { behavior, checksFor } from "../../../checks/temporal.ts";
import {
  areReady,
  areRunning,
  hasProbeError,
  killsIn,
  probeErrorOf,
  type ProbeKill,
  podNamesOf,
} from "../../../checks/pod-lines.ts";
import { maxDetectionSeconds, probesOf } from "../../../checks/probe-settings.ts";
import { memoizeByWorld } from "../../../checks/network/pings.ts";
import { advance } from "../../../checks/unrecorded.ts";
import { sameApps } from "../../../checks/same-app.ts";
import type { Diagnosis, Drawn, Evaluator, Evidence, Failure, Judgement, Move } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { onApi } from "./on-api.ts";
import { detectionSeconds, extraGraceSeconds } from "../worst-case.ts";

/** The kubelet must kill a faulty container within this time. Source: the task. */
const DETECTION_MILLIS = 60_000;

const IMAGES = { web: "web-app", queue: "tcp-server", rpc: "grpc-server", batch: "batch-job" } as const;
type App = keyof typeof IMAGES;
const APPS = ["web", "queue", "rpc", "batch"] as const;

/** The possible faults of each app, each with the key of its text. A schedule picks one per app. */
const FAULTS: Readonly<Record<App, readonly (readonly [change: string, told: string])[]>> = {
  web: [
    ["hang", "web-hangs"],
    ["break", "web-breaks"],
  ],
  queue: [["close", "queue-closes"]],
  rpc: [
    ["break", "rpc-breaks"],
    ["hang", "rpc-hangs"],
  ],
  batch: [["hang", "batch-hangs"]],
};

const FAULT_SECONDS = { from: 45, to: 75, step: 1, simplest: 45 } as const;

const REDIRECTED = `apiVersion: v1
kind: Pod
metadata: { name: redirected }
spec:
  containers:
    - name: web
      image: workbook.example/web-app:1.0
      livenessProbe:
        httpGet: { path: /old, port: 8080 }
        initialDelaySeconds: 5
        periodSeconds: 1
        failureThreshold: 1
`;

const RUNS: readonly Run[] = [
  {
    steps: [
      ...applyFile("redirected.yaml", REDIRECTED),
      "sleep 30",
      show("kubectl get pod redirected"),
      observe("redirect", ({ world }) =>
        podAt(world, "redirected").status?.containerStatuses?.[0]?.restartCount === 0 ? "success" : "failure",
      ),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => APPS.every((app) => areRunning(world, app, 1)),
  faults: scheduleFaults,
  durationMillis: (drawn) => Math.max(...APPS.map((app) => faultAt(drawn, app))) + DETECTION_MILLIS + 20_000,
  checks: {
    ...checksFor(APPS, detectsFaultOf),
    "same-apps": sameApps(
      "same-apps",
      APPS.map((app) => ({ deployment: app, replicas: 1, image: `workbook.example/${IMAGES[app]}` })),
    ),
  },
  onApi,
  runs: RUNS,
  diagnoses: APPS.flatMap(diagnosesOf),
};

function faultAt(drawn: Drawn, app: App): number {
  return (drawn[`${app}Seconds`] ?? 0) * 1000;
}

/** Schedules each app's fault. Before that, `web` is briefly slow, which must not cause a restart. */
function scheduleFaults(drawn: Drawn): readonly Move[] {
  const slowAt = (drawn["slowSeconds"] ?? 0) * 1000;
  const appFaults = APPS.map((app): Move => {
    const [change, told] = FAULTS[app][drawn[`${app}Fault`] ?? 0] ?? ["hang", ""];
    return {
      atMillis: faultAt(drawn, app),
      told,
      steps: [({ world }) => [{ faults: containerFaults(world, app, change) }]],
    };
  });
  const slow: readonly Move[] = [
    {
      atMillis: slowAt,
      told: "web-slow",
      steps: [({ world }) => [{ faults: containerFaults(world, "web", "slow 600") }]],
    },
    { atMillis: slowAt + 12_000, steps: [({ world }) => [{ faults: containerFaults(world, "web", "slow 0") }]] },
  ];
  return [...appFaults, ...slow].toSorted((a, b) => a.atMillis - b.atMillis);
}

function containerFaults(world: World, app: App, change: string): readonly Fault[] {
  return podNamesOf(world, app).map((pod) => ({ kind: "container", namespace: "default", pod, change }));
}

/** Checks that the app's container is killed soon enough after its fault, and at no other time. */
function detectsFaultOf(app: App): Evaluator {
  return behavior((evidence) => judgeDetection(evidence, app));
}

function judgeDetection(evidence: Evidence, app: App): Judgement {
  const faultyAt = evidence.forkedAt + faultAt(evidence.drawn, app);
  const kills = killsIn(evidence.lines, `${app}-`);
  const expectedKill = kills.find(({ line }) => line.at >= faultyAt);
  const strayKill = kills.find((kill) => kill !== expectedKill);
  if (strayKill !== undefined) return falseAlarm(evidence.lines, strayKill);
  const { now } = evidence.world.simulation;
  const end = expectedKill?.line.at ?? now;
  if (end - faultyAt > DETECTION_MILLIS) return undetectedFaultFailure(evidence, app, faultyAt + DETECTION_MILLIS);
  if (!evidence.isOver) return { kind: "undecided" };
  const { liveness } = probesOf(evidence.before, app);
  if (liveness === undefined) return { kind: "passed" };
  const computed = detectionSeconds(liveness, FAULT_SECONDS.from, app !== "queue");
  const seconds = Math.max(computed, Math.ceil((end - faultyAt) / 1000)) + extraGraceSeconds(liveness.graceSeconds);
  if (seconds * 1000 <= DETECTION_MILLIS) return judgeWhileHealthy(evidence, app);
  return { kind: "failed", reason: "worst-case", facts: { app, seconds } };
}

/** Longer than any probe takes that detects the latest fault in time. */
const HEALTHY_MILLIS = 150_000;

const withoutFaults = memoizeByWorld((world) => advance(world, { for: HEALTHY_MILLIS }));

/** A probe that always fails seems to detect a fault, if its first kill happens to follow one. */
function judgeWhileHealthy(evidence: Evidence, app: App): Judgement {
  const world = withoutFaults(evidence.before);
  const [kill] = killsIn(trace(world), `${app}-`);
  if (kill !== undefined) return falseAlarm(trace(world), kill);
  return areReady(world, app, 1) ? { kind: "passed" } : { kind: "failed", reason: "unready", facts: { app } };
}

function falseAlarm(lines: Evidence["lines"], kill: ProbeKill): Failure {
  const facts = { error: probeErrorOf(lines, kill) };
  return { kind: "failed", reason: "false-alarm", facts, at: kill.line.at, object: `pod/${kill.pod}` };
}

function undetectedFaultFailure(evidence: Evidence, app: App, at: number): Failure {
  const { liveness } = probesOf(evidence.before, app);
  const facts = {
    app,
    patienceSeconds: liveness === undefined ? 0 : maxDetectionSeconds(liveness),
    seconds: liveness === undefined ? 0 : detectionSeconds(liveness, FAULT_SECONDS.from, app !== "queue"),
  };
  return { kind: "failed", reason: app, facts, at };
}

function diagnosesOf(app: App): readonly Diagnosis[] {
  const diagnosis = (name: string, misconception: string, fits: (evidence: Evidence) => boolean): Diagnosis => ({
    reason: `${app}/${name}`,
    checks: [app],
    misconception,
    fits: (evidence, failure) => failure.reason === app && fits(evidence),
  });
  const livenessIn = (evidence: Evidence): ReturnType<typeof probesOf>["liveness"] =>
    probesOf(evidence.before, app).liveness;
  return [
    diagnosis("no-liveness", "probes/repairs-everything", (evidence) => livenessIn(evidence) === undefined),
    {
      reason: "probe-errored",
      checks: [app],
      fits: ({ lines }, failure) => failure.reason === app && hasProbeError(lines, `${app}-`),
    },
    diagnosis(
      "port-only",
      "probes/reachable-means-healthy",
      (evidence) => livenessIn(evidence)?.mechanism === "tcpSocket" && app !== "queue",
    ),
    diagnosis("late", "probes/patience-is-free", (evidence) => {
      const liveness = livenessIn(evidence);
      return liveness !== undefined && maxDetectionSeconds(liveness) > DETECTION_MILLIS / 1000;
    }),
    {
      reason: "worst-case",
      checks: [app],
      fits: (_, { reason, facts }) => reason === app && Number(facts["seconds"]) * 1000 > DETECTION_MILLIS,
    },
    {
      reason: "too-late",
      checks: [app],
      fits: (evidence, { reason }) => reason === app && hasNoticedOrNotBegun(evidence, app),
    },
    diagnosis("blind", "probes/repairs-everything", () => true),
  ];
}

/** Whether the liveness probe did anything but succeed after the fault. A startup probe may have held it back. */
function hasNoticedOrNotBegun({ before, lines, drawn, forkedAt }: Evidence, app: App): boolean {
  const { initialDelaySeconds = 0 } = probesOf(before, app).startup ?? {};
  const isFailure = ({ reason, at, object, facts }: (typeof lines)[number]): boolean =>
    reason === "Unhealthy" &&
    at >= forkedAt + faultAt(drawn, app) &&
    object?.name.startsWith(`${app}-`) === true &&
    !String(facts?.["message"]).startsWith("Readiness");
  return initialDelaySeconds * 1000 > faultAt(drawn, app) || lines.some(isFailure);
}
