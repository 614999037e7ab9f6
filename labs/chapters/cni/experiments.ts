import { exec, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, linesSince, printedBy, worldOf } from "../../authoring/small-world.ts";
import { PODS_CONFLIST } from "../../checks/network/conflist.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const CONFIG_DIR = "/etc/cni/net.d";

const DEFAULT_ROUTE = [{ dst: "0.0.0.0/0" }];
const ON_THE_NODES_NETWORK = { type: "host-local", subnet: "192.168.64.0/24", rangeStart: "192.168.64.200" };

/** The settings with which each plugin is called. */
const SETTINGS = {
  bridge: {
    bridge: "cni1",
    isGateway: true,
    ipam: { type: "host-local", subnet: "10.31.0.0/24", routes: DEFAULT_ROUTE },
  },
  ipvlan: { master: "eth0", ipam: ON_THE_NODES_NETWORK },
  macvlan: { master: "eth0", ipam: ON_THE_NODES_NETWORK },
  vlan: { master: "eth0", vlanId: 100, ipam: { type: "host-local", subnet: "10.33.0.0/24", routes: DEFAULT_ROUTE } },
};

type Plugin = keyof typeof SETTINGS;

function onNode(line: string): string {
  return `ssh worker-1 '${line}'`;
}

function writeConfigCommand(file: string, text: string): string {
  return onNode(`cat > ${CONFIG_DIR}/${file} <<END\n${text}END`);
}

function runPodCommands(name: string): readonly string[] {
  const waitForReady = `kubectl wait --for=condition=Ready pod/${name} --timeout=30s`;
  return [`kubectl run ${name} --image=busybox --command -- sleep 3600`, waitForReady];
}

/** A node with the network `pods`, whose file comes first. */
function withPodsNetwork(text: string = PODS_CONFLIST): World {
  return afterCommands(worldOf([{ name: "worker-1" }]), writeConfigCommand("05-pods.conflist", text));
}

/** Returns the plugin calls and the container start for a new Pod, in order. */
function pluginCalls(): readonly Readonly<Record<string, unknown>>[] {
  const before = withPodsNetwork();
  return linesSince(before, afterCommands(before, ...runPodCommands("a"))).flatMap(({ reason, facts = {} }) => {
    if (reason === "PluginCalled") return [facts];
    return facts["call"] === "StartContainer" ? [{ plugin: "container" }] : [];
  });
}

function callOrder(): readonly string[] {
  return pluginCalls().flatMap(({ plugin }) => (plugin === "loopback" ? [] : [String(plugin)]));
}

function bridgeCaller(): string {
  return String(pluginCalls().find(({ plugin }) => plugin === "bridge")?.["caller"]);
}

/** Calls `bridge` with and without its `ipam` section to see which plugin assigns the address. */
function addressAssigner(): string {
  const hasAddress = (changes: object): boolean =>
    printedBy(worldOf([{ name: "worker-1" }]), cniAddCommand("bridge", changes)).includes('"address"');
  return hasAddress({}) && !hasAddress({ ipam: {} }) ? "host-local" : "bridge";
}

/** Calls a plugin as a container runtime does, for a namespace `box`. */
function cniAddCommand(plugin: Plugin, changes: object = {}): string {
  const config = JSON.stringify({
    cniVersion: "1.0.0",
    name: `try-${plugin}`,
    type: plugin,
    ...SETTINGS[plugin],
    ...changes,
  });
  const environment =
    "CNI_COMMAND=ADD CNI_CONTAINERID=box CNI_NETNS=/run/netns/box CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin";
  return `ssh worker-1 'ip netns add box; ${environment} /opt/cni/bin/${plugin}' <<'END'\n${config}\nEND`;
}

function runCniAdd(plugin: Plugin): World {
  const nodes = [{ name: "worker-1" }, { name: "worker-2" }];
  return exec(worldOf(nodes), cniAddCommand(plugin)).world;
}

function canPingBox(world: World, from: string): boolean {
  const ip = /inet (?!127\.)(\S+)\//.exec(printedBy(world, onNode("ip -n box addr")))?.[1] ?? "";
  return exec(world, `ssh ${from} ping -c 1 -W 1 ${ip}`).exitCode === 0;
}

function macvlanReachability(): string {
  const world = runCniAdd("macvlan");
  if (!canPingBox(world, "worker-2")) return "nobody";
  return canPingBox(world, "worker-1") ? "both" : "other-machine";
}

function bridgeReachability(): string {
  return canPingBox(runCniAdd("bridge"), "worker-2") ? "answered" : "silent";
}

function bandwidth(): string {
  const limit = ',\n    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }\n  ]\n}\n';
  const world = afterCommands(withPodsNetwork(PODS_CONFLIST.replace(/\n {2}\]\n\}\n$/, limit)), ...runPodCommands("a"));
  return printedBy(world, onNode("tc qdisc show")).includes("rate 10Mbit") ? "traffic-control" : "cgroup";
}

/** The plugin's result has no DNS settings, yet the Pod resolves a Service name. */
function nameResolver(): string {
  const world = afterCommands(withPodsNetwork(), ...runPodCommands("a"));
  const isFound = exec(world, "kubectl exec a -- nslookup kubernetes.default.svc.cluster.local").exitCode === 0;
  if (!isFound) return "plugin";
  const node = worldOf([{ name: "worker-1" }]);
  const result = printedBy(node, cniAddCommand("bridge"));
  return result.includes('"dns": {}') ? "cluster-dns" : "plugin";
}

export const experiments: Experiments = {
  "cni-order": callOrder,
  "cni-who-calls": bridgeCaller,
  "cni-who-assigns": addressAssigner,
  "cni-past-the-node": macvlanReachability,
  "cni-unknown-range": bridgeReachability,
  "cni-bandwidth": bandwidth,
  "cni-names": nameResolver,
};
