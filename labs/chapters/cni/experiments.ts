import { exec, type World } from "@workbook/engine";
import { type Experiments, type LabNamed, startFile } from "../../model/experiment.ts";
import { afterCommands, linesSince, printedBy, worldOf } from "../../authoring/small-world.ts";
import { PODS_CONFLIST } from "../../checks/network/conflist.ts";
import type { Values } from "../../model/phrase.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const CONFIG_DIR = "/etc/cni/net.d";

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
function addressAssigner(_: Values, lab: LabNamed): string {
  const config = startFile(lab("six-plugins"), "bridge.json");
  const withoutIpam = config.replace(/"ipam": \{[^]*?\n {2}\}/, '"ipam": {}');
  const hasAddress = (text: string): boolean =>
    printedBy(worldOf([{ name: "worker-1" }]), cniAddCommand("bridge", text)).includes('"address"');
  return hasAddress(config) && !hasAddress(withoutIpam) ? "host-local" : "bridge";
}

/** Calls a plugin as a container runtime does, for a namespace `box`. */
function cniAddCommand(plugin: string, config: string): string {
  const environment =
    "CNI_COMMAND=ADD CNI_CONTAINERID=box CNI_NETNS=/run/netns/box CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin";
  return `ssh worker-1 'ip netns add box; ${environment} /opt/cni/bin/${plugin}' <<'END'\n${config}END`;
}

function runCniAdd(lab: LabNamed, plugin: string): World {
  const nodes = [{ name: "worker-1" }, { name: "worker-2" }];
  return exec(worldOf(nodes), cniAddCommand(plugin, startFile(lab("six-plugins"), `${plugin}.json`))).world;
}

function canPingBox(world: World, from: string): boolean {
  const ip = /inet (?!127\.)(\S+)\//.exec(printedBy(world, onNode("ip -n box addr")))?.[1] ?? "";
  return exec(world, `ssh ${from} ping -c 1 -W 1 ${ip}`).exitCode === 0;
}

function macvlanReachability(_: Values, lab: LabNamed): string {
  const world = runCniAdd(lab, "macvlan");
  if (!canPingBox(world, "worker-2")) return "nobody";
  return canPingBox(world, "worker-1") ? "both" : "other-machine";
}

function vlanReachability(_: Values, lab: LabNamed): string {
  return canPingBox(runCniAdd(lab, "vlan"), "worker-2") ? "answered" : "silent";
}

function bridgeReachability(_: Values, lab: LabNamed): string {
  return canPingBox(runCniAdd(lab, "bridge"), "worker-2") ? "answered" : "silent";
}

function ipvlanMac(_: Values, lab: LabNamed): string {
  const world = runCniAdd(lab, "ipvlan");
  const macOf = (line: string): string => /link\/ether (\S+)/.exec(printedBy(world, onNode(line)))?.[1] ?? "";
  return macOf("ip -n box link") === macOf("ip link show eth0") ? "same" : "own";
}

function bandwidth(): string {
  const limit = ',\n    { "type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000 }\n  ]\n}\n';
  const world = afterCommands(withPodsNetwork(PODS_CONFLIST.replace(/\n {2}\]\n\}\n$/, limit)), ...runPodCommands("a"));
  return printedBy(world, onNode("tc qdisc show")).includes("rate 10Mbit") ? "traffic-control" : "cgroup";
}

/** The plugin's result has no DNS settings, yet the Pod resolves a Service name. */
function nameResolver(_: Values, lab: LabNamed): string {
  const world = afterCommands(withPodsNetwork(), ...runPodCommands("a"));
  const isFound = exec(world, "kubectl exec a -- nslookup kubernetes.default.svc.cluster.local").exitCode === 0;
  if (!isFound) return "plugin";
  const node = worldOf([{ name: "worker-1" }]);
  const result = printedBy(node, cniAddCommand("bridge", startFile(lab("six-plugins"), "bridge.json")));
  return result.includes('"dns": {}') ? "cluster-dns" : "plugin";
}

export const experiments: Experiments = {
  "cni-order": callOrder,
  "cni-who-calls": bridgeCaller,
  "cni-who-assigns": addressAssigner,
  "cni-past-the-node": macvlanReachability,
  "cni-tagged": vlanReachability,
  "cni-unknown-range": bridgeReachability,
  "cni-same-mac": ipvlanMac,
  "cni-bandwidth": bandwidth,
  "cni-names": nameResolver,
};
