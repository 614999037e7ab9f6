import { exec, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { type PacketHopFacts, packetHopsIn } from "../../checks/network/packets.ts";
import {
  afterCommands,
  linesSince,
  podAt,
  printedBy,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";

import { TWO_PODS } from "./two-pods.ts";

/** The experiments that verify the quiz answers and misconceptions about Pod traffic across nodes. */

function twoPodWorld(): World {
  return applyAndWait(worldOf([{ name: "worker-1" }, { name: "worker-2" }]), TWO_PODS, 12 * SECOND);
}

function ipOf(world: World, pod: string): string {
  return podAt(world, pod).status?.podIP ?? "";
}

function pingCommand(world: World, from = "a", to = "b"): string {
  return `kubectl exec ${from} -- ping -c 1 ${ipOf(world, to)}`;
}

function tracePing(before: World): readonly PacketHopFacts[] {
  return packetHopsIn(linesSince(before, exec(before, pingCommand(before)).world));
}

function pingSucceeds(world: World, from?: string, to?: string): boolean {
  return exec(world, pingCommand(world, from, to)).exitCode === 0;
}

function pingWithoutTunnel(): string {
  const world = twoPodWorld();
  const hasTunnel = printedBy(world, "ssh worker-1 ip link show type vxlan") !== "";
  return pingSucceeds(world) && !hasTunnel ? "answered" : "silent";
}

function arpTarget(): string {
  const world = twoPodWorld();
  const request = tracePing(world).find(({ at, kind }) => at === "a" && kind === "ARP request");
  return request?.["destination"] === ipOf(world, "b") ? "pod" : "gateway";
}

/** Returns whether the frame between the nodes has the source MAC address of the node or of the Pod. */
function sourceMacOwner(): string {
  const world = twoPodWorld();
  const nodeLink = printedBy(world, "ssh worker-1 ip link show eth0");
  const outgoing = tracePing(world).find((step) => {
    return (
      step["at"] === "worker-1" &&
      step["device"] === "eth0" &&
      step["step"] === "out" &&
      step["kind"] === "echo-request"
    );
  });
  return nodeLink.includes(outgoing?.["sourceMac"] ?? "none") ? "node" : "pod";
}

/** The ping as it arrives in the other Pod. */
function arrivalStep(world: World): PacketHopFacts {
  return (
    tracePing(world).find(({ at, step, kind }) => at === "b" && step === "process" && kind === "echo-request") ?? {}
  );
}

function sourceIpOwner(): string {
  const world = twoPodWorld();
  return arrivalStep(world)["source"] === ipOf(world, "a") ? "pod" : "node";
}

/** Deletes worker-1's route to the Pods of worker-2, and returns which traffic fails. */
function pingWithoutRoute(): string {
  const world = afterCommands(twoPodWorld(), "ssh worker-1 ip route del 10.244.1.0/24");
  const worker1ReachesOwnPod = exec(world, `ssh worker-1 ping -c 1 ${ipOf(world, "a")}`).exitCode === 0;
  const worker2ReachesOwnPod = exec(world, `ssh worker-2 ping -c 1 ${ipOf(world, "b")}`).exitCode === 0;
  return !pingSucceeds(world) && worker1ReachesOwnPod && worker2ReachesOwnPod ? "between" : "everybody";
}

function pingWithoutForwarding(): string {
  return pingSucceeds(afterCommands(twoPodWorld(), "ssh worker-2 sysctl -w net.ipv4.ip_forward=0"))
    ? "answered"
    : "silent";
}

/** Builds the VXLAN tunnel as flannel does. Node N has the address 192.168.64.(N + 2) and the Pod CIDR 10.244.(N - 1).0/24. */
function withTunnel(): World {
  const endOn = (own: number, peer: number): string => `ssh worker-${own} '
ip link add flannel.1 address 02:00:00:00:00:0${own} type vxlan id 1 dstport 8472 local 192.168.64.${own + 2} dev eth0
ip addr add 10.244.${own - 1}.0/32 dev flannel.1
ip link set flannel.1 up
ip route replace 10.244.${peer - 1}.0/24 via 10.244.${peer - 1}.0 dev flannel.1 onlink
ip neigh replace 10.244.${peer - 1}.0 lladdr 02:00:00:00:00:0${peer} dev flannel.1
bridge fdb append 02:00:00:00:00:0${peer} dev flannel.1 dst 192.168.64.${peer + 2}'`;
  return afterCommands(twoPodWorld(), endOn(1, 2), endOn(2, 1));
}

function outerAddressOwner(): string {
  const world = withTunnel();
  const encapsulated = tracePing(world).find(({ step, kind }) => step === "out" && kind === "UDP");
  return encapsulated?.["source"] === ipOf(world, "a") ? "pods" : "nodes";
}

function tunnelMtu(): number {
  return Number(/ mtu (\d+) /.exec(printedBy(withTunnel(), "ssh worker-1 ip link show flannel.1"))?.[1]);
}

function thirdNodeCidr(): string {
  const world = worldOf(["worker-1", "worker-2", "worker-3"].map((name) => ({ name })));
  return printedBy(world, "kubectl get node worker-3 -o jsonpath={.spec.podCIDR}") === "10.244.2.0/24"
    ? "two"
    : "three";
}

export const experiments: Experiments = {
  "cross-node-without-tunnel": pingWithoutTunnel,
  "cross-node-asks": arpTarget,
  "cross-node-frame": sourceMacOwner,
  "cross-node-source": sourceIpOwner,
  "cross-node-ttl": () => Number(arrivalStep(twoPodWorld())["ttl"]),
  "cross-node-missing-route": pingWithoutRoute,
  "cross-node-forwarding-off": pingWithoutForwarding,
  "cross-node-outer": outerAddressOwner,
  "cross-node-tunnel-mtu": tunnelMtu,
  "cross-node-range": thirdNodeCidr,
};
