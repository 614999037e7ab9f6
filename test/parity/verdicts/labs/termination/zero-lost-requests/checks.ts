import { type Fault, objectsIn, trafficOf, type TraceLine } from "@workbook/engine";
import { behavior, eventually, never } from "../../../../../../labs/checks/temporal.ts";
import { areReady, areRunning } from "../../../../../../labs/checks/pod-lines.ts";
import { sameApps } from "../../../../../../labs/checks/same-app.ts";
import type { Drawn, Evidence, Failure, Judgement } from "../../../../../../labs/model/lab.ts";
import type { LabCode } from "../../../../../../labs/model/lab-code.ts";
import type { Facts } from "../../../../../../labs/model/phrase.ts";

const REPLICAS = 4;
const CLIENTS = ["client-1", "client-2"] as const;
/** When the clients start. By then every kube-proxy is up to date. */
const CLIENTS_MILLIS = 10_000;
const ROLLOUT_MILLIS = 15_000;
/** The rollout ends within 3 virtual minutes. */
const ROLLOUT_LIMIT_MILLIS = 180_000;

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
  checks: {
    "no-lost": behavior(checkNoneLost),
    "in-time": eventually({
      since: ({ lines }) => lines.filter((line) => isRollout(line)),
      until: ({ lines }) => lastOldPodDeletion(lines),
      withinMillis: ROLLOUT_LIMIT_MILLIS,
      late: (evidence, since) => failed("in-time", { left: countOldPods(evidence) }, since.at),
    }),
    "never-fewer": never((evidence) => {
      const line = evidence.lines.find(hasTooFewEndpoints);
      if (line === undefined) return undefined;
      return failed("never-fewer", { ready: Number(line.facts?.["ready"]) }, line.at);
    }),
    "same-app": sameApps("same-app", [
      { deployment: "web", replicas: REPLICAS, image: "workbook.example/web-app", service: "web" },
    ]),
  },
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
  return failed("no-lost", { lost }, Math.min(...firstFailureTimes));
}

function failed(reason: string, facts: Facts, at: number): Failure {
  return { kind: "failed", reason, facts, at, object: "deployment/web" };
}
