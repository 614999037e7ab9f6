import { advance, exec, objectAt, type Topology, type World } from "@workbook/engine";
import type { Experiment, Experiments } from "../../model/experiment.ts";
import {
  afterCommands,
  withManifest,
  MINUTE,
  printedBy,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

interface WorkloadOptions {
  readonly replicas?: number;
  /** The constant CPU usage of each Pod, in millicores. */
  readonly uses?: number;
  readonly requests?: string;
  /** Extra container fields, as flow-style YAML with a leading comma. */
  readonly container?: string;
  readonly kind?: "Deployment" | "DaemonSet";
}

function stressWorkload({
  replicas = 3,
  uses = 100,
  requests = "cpu: 100m",
  container = "",
  kind = "Deployment",
}: WorkloadOptions): string {
  return `apiVersion: apps/v1
kind: ${kind}
metadata: { name: web }
spec:
${kind === "Deployment" ? `  replicas: ${replicas}\n` : ""}  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: web, image: vish/stress, args: [-cpus, "${uses / 1000}"], resources: { requests: { ${requests} } }${container} }
`;
}

const CPU_AT_HALF =
  "{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }";

function hpa(metrics = CPU_AT_HALF, max = 10, kind = "Deployment"): string {
  return `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: ${kind}, name: web }
  minReplicas: 1
  maxReplicas: ${max}
  metrics: [${metrics}]
`;
}

const ONE_NODE: Topology["nodes"] = [{ name: "worker-1" }];

/** Runs the Pods until their metrics are available, then adds the HPA and lets it reconcile. */
function runWithHpa(
  pods: WorkloadOptions,
  autoscaler: string = hpa(),
  rest: Omit<Topology, "nodes"> = { addOns: ["metrics-server"] },
): World {
  return applyAndWait(
    applyAndWait(worldOf(ONE_NODE, rest), stressWorkload(pods), 45 * SECOND),
    autoscaler,
    20 * SECOND,
  );
}

function replicasOf(world: World, plural = "deployments", group = "apps"): number {
  const found = objectAt(world, { group, plural, namespace: "default", name: group === "apps" ? "web" : "pool" });
  return (found as { readonly spec?: { readonly replicas?: number } } | undefined)?.spec?.replicas ?? Number.NaN;
}

const replicasForUsage: Experiment = ({ uses = 70 }) => replicasOf(runWithHpa({ uses: Number(uses) }));

function scaleDownTiming(): string {
  const world = runWithHpa({ uses: 10 });
  const hasShrunk = replicasOf(advance(world, { for: MINUTE })) < 3;
  if (hasShrunk) return "at-once";
  return replicasOf(advance(world, { for: 6 * MINUTE })) < 3 ? "later" : "never";
}

function withoutRequests(): string {
  const replicas = replicasOf(runWithHpa({ uses: 500, requests: "" }));
  if (replicas > 3) return "grows";
  return replicas < 3 ? "shrinks" : "stays";
}

function withoutMetricsServer(): string {
  const world = runWithHpa({}, hpa(), {});
  return printedBy(world, "kubectl get hpa web --no-headers").includes("<unknown>") ? "unknown" : "known";
}

function daemonSet(): string {
  const world = runWithHpa({ kind: "DaemonSet" }, hpa(CPU_AT_HALF, 10, "DaemonSet"));
  return printedBy(world, "kubectl describe hpa web").includes("FailedGetScale") ? "refused" : "scaled";
}

/** Scales a queue worker on CPU, although it spends its time waiting for another server. */
function waitingWorker(): string {
  const worker = stressWorkload({ replicas: 1 })
    .replace("vish/stress", '"workbook.example/queue-worker:1.0"')
    .replace(/args: \[.*?\], /, "");
  const world = applyAndWait(
    applyAndWait(worldOf(ONE_NODE, { addOns: ["metrics-server"] }), worker, 45 * SECOND),
    hpa(),
    MINUTE,
  );
  return replicasOf(world) === 1 ? "one" : "more";
}

/** Scales on an external metric that stays at 40 queued messages. */
function replicasForQueue(target: string): number {
  const queue = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: external-metrics }\ndata: { waiting: "40" }\n';
  const metric = `{ type: External, external: { metric: { name: waiting }, target: { ${target} } } }`;
  const world = withManifest(worldOf(ONE_NODE, { addOns: ["metrics-adapter"] }), queue);
  return replicasOf(
    applyAndWait(
      applyAndWait(world, stressWorkload({ replicas: 1, uses: 1 }), 5 * SECOND),
      hpa(metric, 20),
      2 * MINUTE,
    ),
  );
}

/** Runs the Pods on an autoscaled group that starts with two nodes, and returns the group's final size. */
function nodeGroupSizeAfter(pods: string, millis: number): number {
  const pool = { name: "pool", min: 0, max: 5, size: 2, bootMillis: SECOND, machine: { cpuMilli: 2000 } };
  const up = worldOf([], { addOns: ["cluster-autoscaler"], nodeGroups: [pool] });
  return replicasOf(applyAndWait(advance(up, { for: 15 * SECOND }), pods, millis), "machinesets", "cluster.x-k8s.io");
}

function tooLarge(): string {
  return nodeGroupSizeAfter(stressWorkload({ replicas: 1, requests: 'cpu: "3"' }), MINUTE) > 2 ? "machine" : "waits";
}

/** One node runs a Pod without a controller, and the other node is empty. */
function nodeWithUnownedPod(): string {
  const lone = `apiVersion: v1\nkind: Pod\nmetadata: { name: lone }\nspec: { containers: [{ name: a, image: vish/stress, args: [-cpus, "0.1"] }] }\n`;
  return nodeGroupSizeAfter(lone, 14 * MINUTE) === 1 ? "stays" : "goes";
}

function vpa(mode: string): string {
  return `apiVersion: autoscaling.k8s.io/v1
kind: VerticalPodAutoscaler
metadata: { name: web }
spec:
  targetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  updatePolicy: { updateMode: "${mode}" }
`;
}

const WITH_VPA: Omit<Topology, "nodes"> = { addOns: ["metrics-server", "vertical-pod-autoscaler"] };

/** Applies the autoscalers to Pods that use half of their CPU request, then replaces the Pods with a rollout. */
function rollOutWith(autoscalers: string): World {
  const running = applyAndWait(
    worldOf(ONE_NODE, WITH_VPA),
    stressWorkload({ replicas: 2, uses: 200, requests: "cpu: 400m" }),
    5 * SECOND,
  );
  const withRecommendation = applyAndWait(running, autoscalers, 130 * SECOND);
  return advance(afterCommands(withRecommendation, "kubectl rollout restart deployment web"), { for: 3 * MINUTE });
}

function hpaAndVpaOnCpu(): string {
  return replicasOf(rollOutWith(`${hpa().replace("Utilization: 50", "Utilization: 60")}---\n${vpa("Recreate")}`)) === 10
    ? "maximum"
    : "same";
}

function whatVpaChanges(mode: string): string {
  const world = rollOutWith(vpa(mode));
  if (replicasOf(world) !== 2) return "replicas";
  const requests = printedBy(
    world,
    "kubectl get pods -o jsonpath={.items[0].spec.containers[0].resources.requests.cpu}",
  );
  return requests === "400m" ? "nothing" : "requests";
}

function withoutVpa(): string {
  const { stderr } = exec(worldOf(ONE_NODE), "kubectl get vpa");
  return stderr.includes(`the server doesn't have a resource type "vpa"`) ? "no-such-type" : "none";
}

function fromZero(): string {
  const scaledToZero = afterCommands(runWithHpa({ uses: 200 }), "kubectl scale deployment web --replicas=0");
  return replicasOf(advance(scaledToZero, { for: 2 * MINUTE })) === 0 ? "nobody" : "hpa";
}

export const experiments: Experiments = {
  "autoscaling-within-a-tenth": () => replicasForUsage({ uses: 54 }),
  "autoscaling-shrinks": scaleDownTiming,
  "autoscaling-without-requests": withoutRequests,
  "autoscaling-without-metrics-server": withoutMetricsServer,
  "autoscaling-daemon-set": daemonSet,
  "autoscaling-waiting-worker": waitingWorker,
  "autoscaling-value": () => replicasForQueue('type: Value, value: "10"'),
  "autoscaling-too-large": tooLarge,
  "autoscaling-lone-pod": nodeWithUnownedPod,
  "autoscaling-two-cooks": hpaAndVpaOnCpu,
  "autoscaling-vpa-changes": () => whatVpaChanges("Recreate"),
  "autoscaling-without-vpa": withoutVpa,
  "autoscaling-from-zero": fromZero,
};
