import { objectAt, type World } from "@workbook/engine";
import { casesFromIds, observe, rows, show } from "../../../authoring/steps.ts";
import { fork } from "../../../checks/fork.ts";
import { atTheEnd, fromTheStart, checksFor } from "../../../checks/temporal.ts";
import { placedPods, scheduledMessageOf, schedulingTableOf } from "../../../checks/scheduling.ts";
import { type Port, publishes } from "../../../checks/template.ts";
import type { Evaluator, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { tryCreate } from "../../../checks/admission-trials.ts";
import type { Run } from "../../../model/run.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const PODS = ["big", "trainer", "ledger", "exporter", "release", "cache"] as const;
type PodName = (typeof PODS)[number];

const REMOVALS: Readonly<Record<string, string>> = {
  taint: "kubectl taint node node-c gpu-",
  labels: "kubectl label node node-a disktype=sdd --overwrite",
  port: "kubectl delete pod metrics",
  gate: `kubectl patch pod release -p '{"spec":{"schedulingGates":null}}'`,
};

/** Which obstacle is removed in each Pod's run. The other two Pods are classified by the scheduler's message. */
const OBSTACLE_OF: Readonly<Record<string, string>> = {
  trainer: "taint",
  cache: "labels",
  exporter: "port",
  release: "gate",
};

const RUNS: readonly Run[] = [
  ...rows("reasons", casesFromIds(PODS), (pod) => {
    const obstacle = OBSTACLE_OF[pod];
    const message = `kubectl get pod ${pod} -o json | jq -r '.status.conditions[].message'`;
    if (obstacle === undefined)
      return [
        message,
        observe("", ({ stdout }) => {
          if (stdout.includes("PersistentVolume")) return "volume";
          return stdout.includes("Insufficient") ? "requests" : "";
        }),
      ];
    return [
      message,
      REMOVALS[obstacle] ?? "",
      "sleep 3",
      show(`kubectl get pod ${pod} -o wide`),
      observe("", ({ world }) => (hasNode(world, pod) ? obstacle : "")),
    ];
  }),
  {
    steps: [
      REMOVALS["labels"] ?? "",
      { until: ({ world }) => hasNode(world, "cache"), limitMillis: 360_000 },
      observe("wake", (seen) => {
        if (!hasNode(seen.world, "cache")) return "after-restart";
        return seen.world.simulation.now - seen.start.simulation.now <= 2000 ? "at-once" : "five-minutes";
      }),
      show("kubectl get pod cache -o wide"),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => PODS.every((name) => isRunning(world, name)),
  faults: ({ killSeconds = 1 }) => [
    {
      atMillis: killSeconds * 1000,
      told: "scheduler-dies",
      steps: [{ kind: "kill", process: "control-plane/kube-scheduler" }],
    },
  ],
  durationMillis: ({ killSeconds = 1 }) => killSeconds * 1000 + 40_000,
  checks: {
    ...checksFor(PODS, runsAsIntended),
    "same-cluster": fromTheStart(({ before }) => {
      const what = findClusterChange(before);
      return what === undefined ? undefined : { kind: "failed", reason: "same-cluster", facts: { what } };
    }),
  },
  runs: RUNS,
};

interface StuckPod {
  readonly spec?: {
    readonly nodeName?: string;
    readonly volumes?: readonly {
      readonly name?: string;
      readonly persistentVolumeClaim?: { readonly claimName?: string };
    }[];
    readonly containers?: readonly {
      readonly ports?: readonly (Port & { readonly containerPort?: number })[];
      readonly volumeMounts?: readonly { readonly name?: string; readonly mountPath?: string }[];
      readonly resources?: { readonly requests?: Readonly<Record<string, string>> };
    }[];
  };
  readonly status?: { readonly phase?: string };
}

function podIn(world: World, name: string): StuckPod | undefined {
  return objectAt(world, { plural: "pods", namespace: "default", name }) as StuckPod | undefined;
}

function isRunning(world: World, name: string): boolean {
  return podIn(world, name)?.status?.phase === "Running";
}

/** What each Pod must keep after its repair. Each function describes the violation, if there is one. */
const REQUIREMENTS: Readonly<Record<PodName, (pod: StuckPod) => Fact | undefined>> = {
  big: (pod) => {
    const cpuRequest = pod.spec?.containers?.[0]?.resources?.requests?.["cpu"] ?? "0";
    const milli = cpuRequest.endsWith("m") ? Number(cpuRequest.slice(0, -1)) : Number(cpuRequest) * 1000;
    return milli >= 1600 ? undefined : phrase("requests", { asked: cpuRequest });
  },
  trainer: (pod) =>
    pod.spec?.nodeName === "node-c" ? undefined : phrase("no-gpu", { node: pod.spec?.nodeName ?? "" }),
  ledger: (pod) => {
    const mount = pod.spec?.containers?.[0]?.volumeMounts?.find(({ mountPath = "" }) => /^\/data\/?$/.test(mountPath));
    const volume = pod.spec?.volumes?.find(({ name }) => name === mount?.name);
    return volume?.persistentVolumeClaim?.claimName === "ledger" ? undefined : phrase("not-mounted");
  },
  exporter: (pod) => {
    const ports = (pod.spec?.containers?.[0]?.ports ?? []).filter(({ containerPort }) => containerPort === 9100);
    return publishes(ports, 9100) ? undefined : phrase("no-host-port");
  },
  release: () => undefined,
  cache: (pod) => (pod.spec?.nodeName === "node-a" ? undefined : phrase("no-disk", { node: pod.spec?.nodeName ?? "" })),
};

function runsAsIntended(name: PodName): Evaluator {
  return atTheEnd(({ world, before }): Failure | undefined => {
    const pod = podIn(world, name);
    if (pod === undefined) return failed(name, `${name}/gone`, phrase("missing"));
    if (pod.status?.phase !== "Running") return failed(name, name, pendingReasonOf(world, name));
    const violation = REQUIREMENTS[name](pod) ?? findUnwantedFallback(before, name);
    return violation === undefined ? undefined : failed(name, `${name}/intent`, violation);
  });
}

function failed(name: string, reason: string, what: Fact): Failure {
  return { kind: "failed", reason, facts: { what }, object: `pod/${name}` };
}

/** The first sentence of the scheduler's message. */
function pendingReasonOf(world: World, name: string): Fact {
  const pod = placedPods(world).find(({ metadata }) => metadata.name === name);
  const message = pod === undefined ? "" : scheduledMessageOf(pod);
  const [sentence] = message.split(". ");
  return sentence || phrase("not-considered");
}

interface NodeObject {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> };
  readonly spec?: { readonly taints?: readonly { readonly key?: string }[] };
}

function findClusterChange(world: World): Fact | undefined {
  const node = (name: string): NodeObject | undefined =>
    objectAt(world, { plural: "nodes", name }) as NodeObject | undefined;
  if (node("node-c")?.spec?.taints?.some((taint) => taint.key === "gpu") !== true) return phrase("taint-gone");
  if (node("node-a")?.metadata.labels?.["disktype"] !== "ssd") return phrase("labels-changed");
  // In a reduced cluster, the Pod may still be starting.
  const metrics = objectAt(world, { plural: "pods", namespace: "default", name: "metrics" });
  return metrics !== undefined && metrics.metadata.deletionTimestamp === undefined ? undefined : phrase("metrics-gone");
}

/** Pods that need hardware which only one node has. */
const BOUND_TO_HARDWARE: readonly PodName[] = ["trainer", "cache"];

/** A preference gives the right node only while that node is available. A Pod with `nodeName` never reaches the scheduler. */
function findUnwantedFallback(world: World, name: PodName): Fact | undefined {
  if (!BOUND_TO_HARDWARE.includes(name) || schedulingTableOf(world, name) === undefined) return undefined;
  const { nodeName = "", ...spec } = podIn(world, name)?.spec ?? {};
  const cordoned = fork(world, [`kubectl cordon ${nodeName}`]).world;
  const copied = tryCreate(cordoned, { apiVersion: "v1", kind: "Pod", metadata: { name: "copy" }, spec }).world;
  const other = podIn(fork(copied, ["sleep 1"]).world, "copy")?.spec?.nodeName ?? nodeName;
  return other === nodeName ? undefined : phrase("would-move", { other, node: nodeName });
}

function hasNode(world: World, name: string): boolean {
  return podIn(world, name)?.spec?.nodeName !== undefined;
}
