import { advance, boot, exec, inject, type Topology, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, printedBy, SECOND, worldOf } from "../../authoring/small-world.ts";
import { setModeCommand } from "./configuration.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const CLUSTER_IP = "10.96.0.80";

const SHOP = [
  "kubectl create deployment shop --image=registry.k8s.io/serve_hostname --replicas=3",
  `kubectl create service clusterip shop --tcp=80:9376 --clusterip=${CLUSTER_IP}`,
];

/** A node in that mode with three Pods behind a Service. */
function shopInMode(mode: NonNullable<Topology["proxy"]>["mode"] = ""): World {
  const world = worldOf([{ name: "worker-1" }], mode === "" ? {} : { proxy: { mode } });
  return advance(afterCommands(world, ...SHOP), { for: 10 * SECOND });
}

function onNode(world: World, command: string): string {
  return printedBy(world, `ssh worker-1 '${command}'`);
}

function isAnswered(world: World, address: string): boolean {
  return exec(world, `ssh worker-1 curl -s -m 1 ${address}`).exitCode === 0;
}

function defaultMode(): string {
  return onNode(shopInMode(), "iptables-save").includes("KUBE-SVC-") ? "iptables" : "other";
}

function secondRuleProbability(): string {
  const [, second = ""] = onNode(shopInMode(), "iptables-save -t nat | grep shop | grep KUBE-SVC.*probability").split(
    "\n",
  );
  return second.includes("--probability 0.5") ? "half" : "third";
}

function clusterIpLocation(): string {
  return onNode(shopInMode(), "ip addr").includes(CLUSTER_IP) ? "interface" : "nowhere";
}

/** Six connections one after another. */
function ipvsDistribution(): string {
  const visits = onNode(shopInMode("ipvs"), `for i in 1 2 3 4 5 6; do curl -s ${CLUSTER_IP}; done`).split("\n");
  const counts = visits.map((pod) => visits.filter((other) => other === pod).length);
  return counts.every((count) => count === 2) ? "two-each" : "uneven";
}

function nodePortOnLocalhost(): string {
  const toNodePort = `[{"op":"replace","path":"/spec/type","value":"NodePort"},{"op":"add","path":"/spec/ports/0/nodePort","value":30080}]`;
  const world = afterCommands(
    shopInMode("nftables"),
    `kubectl patch service shop --type=json -p '${toNodePort}'`,
    "sleep 2",
  );
  if (!isAnswered(world, "192.168.64.3:30080")) return "neither";
  return isAnswered(world, "localhost:30080") ? "both" : "own-address";
}

/** kube-proxy is dead, and half of the Pods are replaced. */
function staleEndpointPercent(): number {
  const dead = inject(afterCommands(shopInMode(), "kubectl scale deployment shop --replicas=4", "sleep 5"), {
    kind: "kill",
    process: "worker-1/kube-proxy",
  });
  const old = podAddresses(dead);
  const current = podAddresses(
    afterCommands(dead, "kubectl delete $(kubectl get pods -o name | head -2) --now", "sleep 5"),
  );
  return Math.floor((old.filter((ip) => !current.includes(ip)).length * 100) / old.length);
}

function podAddresses(world: World): readonly string[] {
  return printedBy(world, "kubectl get pods -o jsonpath='{.items[*].status.podIP}'").split(" ");
}

function podIpWithoutProxy(): string {
  const dead = inject(shopInMode(), { kind: "kill", process: "worker-1/kube-proxy" });
  return isAnswered(dead, `${podAddresses(dead)[0] ?? ""}:9376`) ? "answers" : "fails";
}

function serviceField(): string {
  const create = `kubectl create -f - <<< '{"apiVersion":"v1","kind":"Service","metadata":{"name":"fast"},"spec":{"proxyMode":"ipvs","ports":[{"port":80}]}}'`;
  return exec(worldOf([{ name: "worker-1" }]), create).exitCode === 0 ? "accepted" : "refused";
}

/** A cluster whose kube-proxy runs in Pods, after its ConfigMap names another mode. */
function withMode(mode: string, ...commands: readonly string[]): World {
  const up = advance(boot({ nodes: [{ name: "worker-1" }], addOns: ["kubeadm"] }, { seed: 22 }), { for: 10 * SECOND });
  return afterCommands(up, setModeCommand(mode), ...commands, "sleep 5");
}

const RESTART = "kubectl rollout restart daemonset/kube-proxy -n kube-system";

function proxyLogInMode(mode: string): string {
  return printedBy(withMode(mode, RESTART), "kubectl logs -n kube-system daemonset/kube-proxy");
}

function userspace(): string {
  return proxyLogInMode("userspace").includes("Invalid value") ? "ends" : "falls-back";
}

function ipvsLog(): string {
  return proxyLogInMode("ipvs").includes("deprecated") ? "warning" : "praise";
}

function changeModeWithoutRestart(): string {
  return onNode(withMode("nftables", "sleep 120"), "nft list tables") === "" ? "old" : "new";
}

/** Cuts the connection from kube-proxy to etcd, then creates a Service. */
function withoutEtcd(): string {
  const cut = inject(shopInMode(), {
    kind: "cut",
    id: "etcd",
    from: "worker-1/kube-proxy",
    to: "control-plane/etcd",
  });
  const world = afterCommands(
    cut,
    "kubectl expose deployment shop --name=new --port=80 --target-port=9376 --cluster-ip=10.96.0.81",
  );
  return isAnswered(advance(world, { for: 2 * SECOND }), "10.96.0.81") ? "works" : "unknown";
}

function ping(): string {
  return exec(shopInMode(), `ssh worker-1 ping -c 1 ${CLUSTER_IP}`).exitCode === 0 ? "answered" : "silent";
}

export const experiments: Experiments = {
  "proxy-default": defaultMode,
  "proxy-second-rule": secondRuleProbability,
  "proxy-address": clusterIpLocation,
  "proxy-turns": ipvsDistribution,
  "proxy-localhost": nodePortOnLocalhost,
  "proxy-dead-share": staleEndpointPercent,
  "proxy-pod-address": podIpWithoutProxy,
  "proxy-service-field": serviceField,
  "proxy-userspace": userspace,
  "proxy-ipvs-log": ipvsLog,
  "proxy-file-only": changeModeWithoutRestart,
  "proxy-without-etcd": withoutEtcd,
  "proxy-ping": ping,
};
