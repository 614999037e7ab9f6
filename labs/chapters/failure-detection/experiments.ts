// Experiments that verify this chapter's quiz answers and misconceptions.
import { advance, exec, type Fault, inject, trafficOf, view, type World } from "@workbook/engine";
import { countReadyElsewhere, nodeReadyStatus } from "../../authoring/node-loss.ts";
import { podNamesOf } from "../../checks/pod-lines.ts";
import type { Experiment, Experiments } from "../../model/experiment.ts";
import {
  afterCommands,
  withManifest,
  MINUTE,
  podAt,
  printedBy,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";

/** All Pods run on this node when it fails. */
const FAILING_NODE = "worker-1";

function workloadManifest(kind: "Deployment" | "StatefulSet", extraSpec = ""): string {
  const serviceName = kind === "StatefulSet" ? "  serviceName: web\n" : "";
  return `apiVersion: apps/v1
kind: ${kind}
metadata: { name: web }
spec:
${serviceName}  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 1
${extraSpec}      containers: [{ name: web, image: "workbook.example/web-app:1.0" }]
`;
}

const BARE_POD = `apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: web, image: "workbook.example/web-app:1.0" }] }
`;

function runOnFailingNode(manifest: string): World {
  const cordoned = afterCommands(worldOf([{ name: FAILING_NODE }, { name: "worker-2" }]), "kubectl cordon worker-2");
  return afterCommands(applyAndWait(cordoned, manifest, 10 * SECOND), "kubectl uncordon worker-2");
}

const CRASH: Fault = { kind: "crash-host", host: FAILING_NODE };

function crashNodeFor(world: World, millis: number): World {
  return advance(inject(world, CRASH), { for: millis });
}

function isReplaced(world: World): boolean {
  return countReadyElsewhere(world, "web", FAILING_NODE) > 0;
}

function deploymentAfterLoss(): string {
  const before = runOnFailingNode(workloadManifest("Deployment"));
  const [originalPod = ""] = podNamesOf(before, "web");
  const now = crashNodeFor(before, 10 * MINUTE);
  if (!isReplaced(now)) return "lost";
  return podNamesOf(now, "web").includes(originalPod) ? "moved" : "new";
}

function barePodAfterLoss(): string {
  return isReplaced(crashNodeFor(runOnFailingNode(BARE_POD), 10 * MINUTE)) ? "new" : "lost";
}

function nodeStatusAfter(millis: number): string {
  return nodeReadyStatus(crashNodeFor(runOnFailingNode(workloadManifest("Deployment")), millis), FAILING_NODE) ===
    "True"
    ? "ready"
    : "not-ready";
}

function afterTwoMinutes(): string {
  return isReplaced(crashNodeFor(runOnFailingNode(workloadManifest("Deployment")), 2 * MINUTE)) ? "replaced" : "waits";
}

/** Stops only the kubelet, and checks two minutes later whether its Pod still serves requests. */
function kubeletStopped(): string {
  const running = runOnFailingNode(workloadManifest("Deployment"));
  const world = withManifest(
    running,
    "apiVersion: v1\nkind: Service\nmetadata: { name: web }\nspec: { selector: { app: web }, ports: [{ port: 8080 }] }\n",
  );
  const unreachable = advance(afterCommands(world, `ssh ${FAILING_NODE} systemctl stop kubelet`), { for: 2 * MINUTE });
  const pod = podNamesOf(unreachable, "web")[0] ?? "";
  const fault: Fault = {
    kind: "traffic",
    client: {
      name: "neighbour",
      to: { pod: `default/${pod}` },
      exchange: { kind: "http", port: 8080, path: "/" },
      ratePerSecond: 10,
    },
  };
  const tally = trafficOf(advance(inject(unreachable, fault), { for: 10 * SECOND }), "neighbour");
  return tally !== undefined && tally.requests > 0 && tally.failed === 0 ? "runs" : "stopped";
}

function statefulSet(): string {
  return isReplaced(crashNodeFor(runOnFailingNode(workloadManifest("StatefulSet")), 10 * MINUTE))
    ? "replaced"
    : "waits";
}

function allNodesDown(): string {
  const before = runOnFailingNode(workloadManifest("Deployment"));
  const [originalPod = ""] = podNamesOf(before, "web");
  const unreachable = advance(inject(inject(before, CRASH), { kind: "crash-host", host: "worker-2" }), {
    for: 10 * MINUTE,
  });
  return podAt(unreachable, originalPod).metadata?.deletionTimestamp === undefined ? "kept" : "evicted";
}

function kubeletWithoutEtcd(): string {
  const world = inject(worldOf([{ name: FAILING_NODE }]), { kind: "kill", process: "control-plane/etcd" });
  const hasNodes = view(advance(world, { for: SECOND })).nodes.length > 0;
  return hasNodes && printedBy(world, `ssh ${FAILING_NODE} systemctl is-active kubelet`) === "active" ? "well" : "ill";
}

function kubeadmNode(): string {
  const { stderr } = exec(worldOf([{ name: FAILING_NODE }]), `ssh ${FAILING_NODE} kubeadm node`);
  return stderr.includes("unknown command") ? "unknown" : "checks";
}

/** The node boots again after `awaySeconds`. */
const nodeReturns: Experiment = ({ awaySeconds = 120 }) => {
  const before = runOnFailingNode(workloadManifest("Deployment"));
  const [originalPod = ""] = podNamesOf(before, "web");
  const back = inject(crashNodeFor(before, Number(awaySeconds) * SECOND), { kind: "boot-host", host: FAILING_NODE });
  return podNamesOf(advance(back, { for: MINUTE }), "web").includes(originalPod) ? "same" : "new";
};

/** Measures the time from the crash until the Pod is marked for deletion. */
const secondsUntilEviction: Experiment = ({ tolerationSeconds = 60 }) => {
  const extraSpec = `      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: ${tolerationSeconds} }]\n`;
  const before = runOnFailingNode(workloadManifest("Deployment", extraSpec));
  const [originalPod = ""] = podNamesOf(before, "web");
  let world = inject(before, CRASH);
  for (let seconds = 0; seconds < 600; seconds += 5) {
    if (podAt(world, originalPod).metadata?.deletionTimestamp !== undefined) return seconds;
    world = advance(world, { for: 5 * SECOND });
  }
  return Number.NaN;
};

export const experiments: Experiments = {
  "failure-after-loss": deploymentAfterLoss,
  "failure-bare": barePodAfterLoss,
  "failure-after-twenty-seconds": () => nodeStatusAfter(20 * SECOND),
  "failure-after-two-minutes": afterTwoMinutes,
  "failure-kubelet-stopped": kubeletStopped,
  "failure-stateful-set": statefulSet,
  "failure-everybody-silent": allNodesDown,
  "failure-kubelet-says-ok": kubeletWithoutEtcd,
  "failure-kubeadm-node": kubeadmNode,
  "failure-back-in-time": nodeReturns,
  "failure-patience": secondsUntilEviction,
};
