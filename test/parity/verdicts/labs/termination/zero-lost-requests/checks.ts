import { type Fault, objectsIn, trafficOf, type TraceLine } from "@workbook/engine";
import { observe, SCENARIO } from "../../../authoring/steps.ts";
import { behavior, eventually, never } from "../../../checks/temporal.ts";
import { areReady, areRunning } from "../../../checks/pod-lines.ts";
import { sameApps } from "../../../checks/same-app.ts";
import { stopSettingsOf } from "./stop-settings.ts";
import type { Drawn, Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Facts } from "../../../model/phrase.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";
import { diagnoses } from "./diagnoses.ts";
import { onApi } from "./on-api.ts";

const REPLICAS = 4;
const CLIENTS = ["client-1", "client-2"] as const;
/** When the clients start. By then every kube-proxy is up to date. */
const CLIENTS_MILLIS = 10_000;
const ROLLOUT_MILLIS = 15_000;
/** The rollout ends within 3 virtual minutes. */
const ROLLOUT_LIMIT_MILLIS = 180_000;

/** How soon after an exit the client of that node notices. */
const NEAR_MILLIS = 200;

const RUNS: readonly Run[] = [
  {
    steps: [
      SCENARIO,
      observe("first", (seen) => (firstEffect(seen)?.reason === "SignalSent" ? "signal" : "rules"), firstEffect),
      observe("lost", whenLost),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => areRunning(world, "web", REPLICAS) && areReady(world, "web", REPLICAS),
  faults: (drawn) => [
    { atMillis: CLIENTS_MILLIS, steps: [{ faults: [...CLIENTS.map(startClient), ...proxyDelays(drawn)] }] },
    {
      atMillis: ROLLOUT_MILLIS,
      told: "rollout",
      steps: [{ background: "kubectl rollout restart deployment/web" }],
    },
  ],
  limits: { endpoints: REPLICAS },
  checks: {
    "no-lost": behavior(checkNoneLost),
    "in-time": eventually({
      since: ({ lines }) => lines.filter((line) => isRollout(line)),
      until: ({ lines }) => lastOldPodDeletion(lines),
      withinMillis: ROLLOUT_LIMIT_MILLIS,
      late: (evidence, since) => failed("in-time", evidence, { left: countOldPods(evidence) }, since.at),
    }),
    "never-fewer": never((evidence) => {
      const line = evidence.lines.find(hasTooFewEndpoints);
      if (line === undefined) return undefined;
      return failed("never-fewer", evidence, { ready: Number(line.facts?.["ready"]) }, line.at);
    }),
    "same-app": sameApps("same-app", [
      { deployment: "web", replicas: REPLICAS, image: "workbook.example/web-app", service: "web" },
    ]),
  },
  onApi,
  runs: RUNS,
  diagnoses,
};

function startClient(name: string, index: number): Fault {
  return {
    kind: "traffic",
    client: {
      name,
      node: `worker-${index + 1}`,
      to: { service: "default/web" },
      exchange: { kind: "http", port: 8080, path: "/" },
      ratePerSecond: 100,
    },
  };
}

/** Delays the API server's updates to each node's kube-proxy. */
function proxyDelays(drawn: Drawn): readonly Fault[] {
  return [drawn["late1Millis"] ?? 0, drawn["late2Millis"] ?? 0].map((delayMillis, index) => ({
    kind: "slow",
    id: `late-${index + 1}`,
    from: "control-plane/kube-apiserver",
    to: `worker-${index + 1}/kube-proxy`,
    delayMillis,
  }));
}

function isRollout(line: TraceLine): boolean {
  return line.reason === "ObjectUpdated" && line.object?.kind === "Deployment" && line.facts?.["verb"] === "patch";
}

/** The deletion of the last Pod that was there before the rollout. */
function lastOldPodDeletion(lines: readonly TraceLine[]): TraceLine | undefined {
  const gone = lines.filter((line) => line.reason === "ObjectDeleted" && line.object?.kind === "Pod");
  return gone.length < REPLICAS ? undefined : gone[REPLICAS - 1];
}

function countOldPods({ before, world }: Evidence): number {
  const names = new Set(namesIn(before));
  return namesIn(world).filter((name) => names.has(name)).length;
}

function namesIn(world: Evidence["world"]): readonly string[] {
  return objectsIn(world, { plural: "pods", namespace: "default" }).map((pod) => pod.metadata.name);
}

function hasTooFewEndpoints(line: TraceLine): boolean {
  return (
    line.reason === "EndpointsWritten" && line.facts?.["service"] === "web" && Number(line.facts["ready"]) < REPLICAS
  );
}

/** Waits for the end of the schedule, so that the count is that of the whole rollout. */
function checkNoneLost(evidence: Evidence): Judgement {
  if (!evidence.isOver) return { kind: "undecided" };
  const tallies = CLIENTS.flatMap((name) => trafficOf(evidence.world, name) ?? []);
  const lost = tallies.reduce((sum, tally) => sum + tally.failed, 0);
  if (lost === 0) return { kind: "passed" };
  const firstFailureTimes = tallies.flatMap((tally) => tally.firstFailureAt ?? []);
  return failed("no-lost", evidence, { lost }, Math.min(...firstFailureTimes));
}

function failed(reason: string, evidence: Evidence, facts: Facts, at: number): Failure {
  const { graceSeconds, preStopSeconds } = stopSettingsOf(evidence.before, "web");
  return { kind: "failed", reason, facts: { graceSeconds, preStopSeconds, ...facts }, at, object: "deployment/web" };
}

/** Whether `cause` is in the chain of causes that led to `line`. */
function isCausedBy(line: TraceLine, cause: TraceLine | undefined, lines: readonly TraceLine[]): boolean {
  const byId = new Map(lines.map((entry) => [entry.id, entry]));
  for (let link: TraceLine | undefined = line; link !== undefined; link = byId.get(link.cause)) {
    if (link === cause) return true;
  }
  return false;
}

/**
 * Returns when requests are lost: while new Pods are not yet listening, or also when old Pods exit before the rules are
 * updated.
 */
function whenLost({ world, lines }: Seen): string {
  const failures = CLIENTS.flatMap((name) => trafficOf(world, name)?.spans ?? []).filter((span) => span.failed > 0);
  const isNear = (reason: string): boolean =>
    lines.some(
      (line) =>
        line.reason === reason && failures.some((span) => span.from <= line.at + NEAR_MILLIS && span.to > line.at),
    );
  if (failures.length === 0) return "none";
  return isNear("ContainerExited") ? "both" : "start";
}

/** Whichever follows the first deletion sooner: the signal, or the new rules. */
function firstEffect({ lines }: Seen): TraceLine | undefined {
  const deletion = lines.find((line) => line.object?.kind === "Pod" && line.facts?.["verb"] === "delete");
  return lines.find(
    (line) => ["SignalSent", "ProxyRulesSynced"].includes(line.reason) && isCausedBy(line, deletion, lines),
  );
}
