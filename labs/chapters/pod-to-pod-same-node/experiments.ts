import { exec, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, linesSince, printedBy, worldOf } from "../../authoring/small-world.ts";
import { type PacketHopFacts, packetHopsIn } from "../../checks/network/packets.ts";

/** The experiments that verify the quiz answers and misconceptions about Pod traffic on one node. */

const NODE = "worker-1";

function onNode(command: string): string {
  return `ssh ${NODE} '${command}'`;
}

/** Network namespaces on one bridge: `a` has 10.1.0.1, `b` 10.1.0.2, and so on. */
function bridgedWorld(names = "abc"): World {
  const pods = [...names].map((name, index) =>
    [
      `ip netns add ${name}; ip link add to-${name} type veth peer name eth0 netns ${name}; ip link set to-${name} up master br0`,
      `ip -n ${name} addr add 10.1.0.${index + 1}/24 dev eth0; ip -n ${name} link set eth0 up`,
    ].join("; "),
  );
  return afterCommands(
    worldOf([{ name: NODE }]),
    ...["ip link add br0 type bridge; ip link set br0 up", ...pods].map(onNode),
  );
}

const PING = onNode("ip netns exec a ping -c 1 10.1.0.2");

function pingSucceeds(world: World): boolean {
  return exec(world, PING).exitCode === 0;
}

function tracePackets(before: World, command: string): readonly PacketHopFacts[] {
  return packetHopsIn(linesSince(before, exec(before, command).world));
}

function pingWithVethEndDown(): string {
  return pingSucceeds(afterCommands(bridgedWorld(), onNode("ip link set to-b down"))) ? "answered" : "silent";
}

function arpResponder(): string {
  const reply = tracePackets(bridgedWorld(), PING).find(({ step, kind }) => step === "out" && kind === "ARP reply");
  return reply?.["at"] === "b" ? "pod" : "bridge";
}

function ttlOnArrival(): number {
  const arrived = tracePackets(bridgedWorld(), PING).find(
    ({ at, step, kind }) => at === "b" && step === "process" && kind === "echo-request",
  );
  return Number(arrived?.["ttl"]);
}

/** The devices that a ping passes, in their order. */
function devicePath(): readonly string[] {
  const names: Readonly<Record<string, string>> = {
    "a eth0": "eth0-a",
    "worker-1 to-a": "port-a",
    "worker-1 br0": "bridge",
    "worker-1 to-b": "port-b",
    "b eth0": "eth0-b",
  };
  const devices = tracePackets(afterCommands(bridgedWorld(), PING), PING)
    .filter(({ step = "", kind }) => kind === "echo-request" && ["in", "out", "bridge"].includes(step))
    .flatMap(({ at = "", device = "" }) => names[`${at} ${device}`] ?? []);
  return [...new Set(devices)];
}

/** Which frames of a second ping reach the third Pod. */
function secondPing(): string {
  const reached = tracePackets(afterCommands(bridgedWorld(), PING), PING).some(
    ({ at, step }) => at === "c" && step === "in",
  );
  return reached ? "flooded" : "nothing";
}

const ADD_HUB = onNode(
  [
    "ip link add hub type bridge; ip link set hub type bridge ageing_time 0; ip link set hub up",
    "ip link add port type veth peer name uplink; ip link set port up master br0; ip link set uplink up master hub",
    "ip link set to-a master hub; ip link set to-b master hub",
  ].join("; "),
);

/** Returns what the bridge does with a frame whose source and destination are behind the same port. */
function samePortDecision(): string {
  const ping = tracePackets(afterCommands(bridgedWorld(), ADD_HUB, PING), PING);
  return ping.find(({ step, device }) => step === "bridge" && device === "br0")?.["decision"] ?? "";
}

/** Returns whose MAC address the bridge learns from an ARP broadcast that gets no reply. */
function learnedAddressOwner(): string {
  const world = afterCommands(bridgedWorld(), onNode("ip netns exec a arping -c 1 -w 1 10.1.0.99"));
  const rows = printedBy(world, onNode("bridge fdb show br br0")).split("\n");
  const known = rows.filter((row) => row.endsWith(" master br0 "));
  return known.length === 1 && known[0]?.includes(" dev to-a ") === true ? "sender" : "receiver";
}

/** How many MAC addresses the bridge knows behind the port of a Pod that has changed its own. */
function countEntriesAfterMacChange(): number {
  const world = afterCommands(bridgedWorld(), PING, onNode("ip -n a link set eth0 address 02:00:00:00:00:aa"), PING);
  const rows = printedBy(world, onNode("bridge fdb show dev to-a")).split("\n");
  return rows.filter((row) => row.endsWith("master br0 ")).length;
}

const ADD_ROUTED_PODS = ["a", "b"].map((name, index) =>
  onNode(
    [
      `ip netns add ${name}; ip link add cali-${name} type veth peer name eth0 netns ${name}; ip link set cali-${name} up`,
      `ip -n ${name} link set eth0 up; ip -n ${name} addr add 10.1.0.${index + 1}/32 dev eth0`,
      `ip -n ${name} route add 169.254.1.1 dev eth0; ip -n ${name} route add default via 169.254.1.1`,
      `sysctl -qw net.ipv4.conf.cali-${name}.proxy_arp=1; ip route add 10.1.0.${index + 1} dev cali-${name}`,
    ].join("; "),
  ),
);

function pingWithoutBridge(): string {
  const world = afterCommands(worldOf([{ name: NODE }]), ...ADD_ROUTED_PODS);
  const hasBridge = printedBy(world, onNode("ip link show type bridge")) !== "";
  return pingSucceeds(world) && !hasBridge ? "answered" : "silent";
}

function pingWithoutBridgeAddress(): string {
  const world = bridgedWorld();
  const hasNoAddress = !printedBy(world, onNode("ip addr show br0")).includes("inet ");
  return hasNoAddress && pingSucceeds(world) ? "answered" : "silent";
}

function podCapacity(): number {
  return Number(printedBy(worldOf([{ name: NODE }]), "kubectl get nodes -o jsonpath={.items[0].status.capacity.pods}"));
}

/** Creates a veth without naming its peer, and counts the resulting devices. */
function countVethEnds(): number {
  const world = afterCommands(worldOf([{ name: NODE }]), onNode("ip link add x type veth"));
  return printedBy(world, onNode("ip -br link show type veth")).split("\n").length;
}

export const experiments: Experiments = {
  "same-node-one-end-down": pingWithVethEndDown,
  "same-node-who-answers": arpResponder,
  "same-node-ttl": ttlOnArrival,
  "same-node-second-ping": secondPing,
  "same-node-same-side": samePortDecision,
  "same-node-learned": learnedAddressOwner,
  "same-node-new-card": countEntriesAfterMacChange,
  "same-node-routed": pingWithoutBridge,
  "same-node-no-address": pingWithoutBridgeAddress,
  "same-node-path": devicePath,
  "same-node-pods-max": podCapacity,
  "same-node-single": countVethEnds,
};
