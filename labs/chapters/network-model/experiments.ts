import { advance, exec, type Topology, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, withManifest, podAt, printedBy, worldOf } from "../../authoring/small-world.ts";
import { ipOf, lastClientOf } from "./address-owner.ts";
import { podOn, shopOn } from "./pods.ts";

/** The experiments that verify the network model chapter's quiz answers and misconceptions. */

const CURL = "curl -s -m 1 -o /dev/null";
const ADD_MASQUERADE_RULE =
  "ssh worker-2 iptables -t nat -I POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16 -j MASQUERADE";

/** The shop on the first node, a guest on the second. */
function twoNodeWorld(topology: Omit<Topology, "nodes"> = {}, extraManifests: readonly string[] = []): World {
  const world = worldOf([{ name: "worker-1" }, { name: "worker-2" }], topology);
  const pods = [shopOn("worker-1"), podOn("worker-2", "guest"), ...extraManifests].join("---\n");
  return afterCommands(advance(withManifest(world, pods), { for: 10_000 }), "ssh worker-1 ping -c 1 192.168.64.4");
}

function curlFromGuest(world: World, address: string): { readonly world: World; readonly exitCode: number } {
  return exec(world, `kubectl exec guest -- ${CURL} ${address}`);
}

const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed }
spec: { podSelector: {}, policyTypes: [Ingress] }
`;

function callWithDenyPolicy(): string {
  const world = advance(withManifest(twoNodeWorld({ policies: "enforced" }), POLICY), { for: 2000 });
  return curlFromGuest(world, ipOf(world, "shop")).exitCode === 0 ? "answered" : "closed";
}

/** Tests whether the shop still responds when a node rewrites the source address of Pod-to-Pod packets. */
function callWithMasquerade(): string {
  const world = afterCommands(twoNodeWorld(), ADD_MASQUERADE_RULE);
  const { world: later, exitCode } = curlFromGuest(world, ipOf(world, "shop"));
  return exitCode === 0 && lastClientOf(later, "shop") !== "guest" ? "answered" : "silent";
}

function sourceViaClusterIp(): string {
  return lastClientOf(curlFromGuest(twoNodeWorld(), "10.96.0.50").world, "shop") === "guest" ? "client" : "node";
}

/** Counts the machines that forward a packet from one node to a Pod on the other. */
function countRouters(): number {
  const world = twoNodeWorld();
  const lines = printedBy(world, `ssh worker-1 traceroute -n ${ipOf(world, "guest")}`).split("\n");
  return lines.length - 2;
}

/** How many addresses the containers of one Pod have together. */
function countPodAddresses(): number {
  const world = twoNodeWorld();
  return new Set(["web", "side"].map((name) => printedBy(world, `kubectl exec shop -c ${name} -- hostname -i`))).size;
}

function bridgeOwner(): string {
  const devices = printedBy(twoNodeWorld(), "ssh worker-1 ip -br link");
  return devices.includes("docker0") ? "docker" : "plugin";
}

function callPodsOnSamePort(): string {
  const world = twoNodeWorld({}, [podOn("worker-1", "cafe")]);
  const isAnswered = ["shop", "cafe"].every((pod) => curlFromGuest(world, ipOf(world, pod)).exitCode === 0);
  return isAnswered ? "both" : "one";
}

/** Tests whether a Pod stays ready when another node loses its route to the Pod. */
function readinessWithoutRemoteRoute(): string {
  const world = afterCommands(twoNodeWorld(), "ssh worker-2 ip route del 10.244.0.0/24");
  const isReached = exec(world, `ssh worker-2 ${CURL} ${ipOf(world, "shop")}`).exitCode === 0;
  const isReady = podAt(world, "shop").status?.containerStatuses?.every(({ ready }) => ready === true) === true;
  return !isReached && isReady ? "own" : "every";
}

function nodeStatusWithoutPlugin(): string {
  const world = advance(worldOf([{ name: "worker-1", cni: "none" }]), { for: 10_000 });
  return printedBy(world, "kubectl get nodes").includes("NotReady") ? "not-ready" : "ready";
}

export const experiments: Experiments = {
  "network-model-policy": callWithDenyPolicy,
  "network-model-masqueraded": callWithMasquerade,
  "network-model-service": sourceViaClusterIp,
  "network-model-routers": countRouters,
  "network-model-addresses": countPodAddresses,
  "network-model-device": bridgeOwner,
  "network-model-same-port": callPodsOnSamePort,
  "network-model-far-node": readinessWithoutRemoteRoute,
  "network-model-without-plugin": nodeStatusWithoutPlugin,
};
