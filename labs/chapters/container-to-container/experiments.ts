import { advance, exec, type World } from "@workbook/engine";
import type { Experiment, Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import {
  afterCommands,
  withManifest,
  linesSince,
  podAt,
  podManifest,
  printedBy,
  SECOND,
  applyAndWait,
  worldOf,
} from "../../authoring/small-world.ts";
import { inContainerNetwork } from "./container-network.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const NODE = "worker-1";

function singleNode(): World {
  return worldOf([{ name: NODE }]);
}

function onNode(world: World, line: string): string {
  return printedBy(world, `ssh ${NODE} '${line}'`);
}

function linksInNewNamespace(): string {
  const links = onNode(singleNode(), "ip netns add ns1; ip -n ns1 link");
  if (links.includes("eth0")) return "eth0";
  return links.includes("state DOWN") ? "down" : "up";
}

function childNamespace(): string {
  const [outside, inside, child] = onNode(
    singleNode(),
    "ip netns add ns1; readlink /proc/self/ns/net; ip netns exec ns1 readlink /proc/self/ns/net; ip netns exec ns1 ip netns identify",
  ).split("\n");
  return inside !== outside && child === "ns1" ? "parent" : "machine";
}

function listUnnamedNamespace(): string {
  return onNode(singleNode(), "unshare --net sleep 1000 & sleep 1; ip netns") === "" ? "nothing" : "number";
}

function withoutProcess(): string {
  const later = advance(exec(singleNode(), `ssh ${NODE} ip netns add ns1`).world, { for: 3600 * SECOND });
  return onNode(later, "ip netns") === "ns1" ? "stays" : "gone";
}

function showMovedVeth(): string {
  const line =
    "ip netns add ns1; ip link add veth1 type veth peer name veth2; ip link set veth2 netns ns1; ip link show veth2";
  return exec(singleNode(), `ssh ${NODE} '${line}'`).stderr.includes("does not exist") ? "missing" : "shown";
}

const SIDECAR = `    - name: side
      image: curlimages/curl
      command: [sleep, "100000"]
`;

/** A Pod with a server on port 80 and a client beside it, and a client in another Pod. */
function withServerAndClients(): World {
  const web = podManifest("pair").replace("workbook.example/web-app:1.0", "nginx") + SIDECAR;
  const other = podManifest("other").replace(
    "workbook.example/web-app:1.0",
    'curlimages/curl\n      command: [sleep, "100000"]',
  );
  return applyAndWait(singleNode(), `${web}---\n${other}`, 12 * SECOND);
}

/** Returns the interface through which the Pod sends its first packet to an address. */
function deviceTo(address: (world: World) => string): string {
  const before = withServerAndClients();
  const { world } = exec(before, inContainerNetwork("side", `traceroute -nT -p 80 ${address(before)}`));
  const line = linesSince(before, world).find(({ facts }) => facts?.["step"] === "out");
  return String(line?.facts?.["device"]);
}

function otherLocalhost(): string {
  const { exitCode } = exec(withServerAndClients(), "kubectl exec other -- curl -s -m 2 localhost");
  if (exitCode === 0) return "answered";
  // curl exits with 7 when it cannot connect.
  return exitCode === 7 ? "refused" : "silent";
}

function portClash(): string {
  const both = podManifest("clash").replace("workbook.example/web-app:1.0", "nginx");
  const world = applyAndWait(singleNode(), `${both}    - name: second\n      image: nginx\n`, 30 * SECOND);
  const restarts = podAt(world, "clash").status?.containerStatuses?.filter(({ restartCount = 0 }) => restartCount > 0);
  return restarts?.length === 1 ? "one-fails" : "both-run";
}

/** Counts the network namespaces of a node with `pods` Pods, of which `host` use hostNetwork. */
function countNamespaces({ pods = 0, host = 0 }: Values): number {
  const manifest = Array.from({ length: Number(pods) }, (_, index) =>
    podManifest(`pod-${index}`, index < Number(host) ? "  hostNetwork: true\n" : "").replace(
      "workbook.example/web-app:1.0",
      'busybox\n      command: [sleep, "100000"]',
    ),
  ).join("---\n");
  return onNode(applyAndWait(singleNode(), manifest, 15 * SECOND), "lsns -t net -n").split("\n").length;
}

function namespaceHolder(): string {
  const rows = onNode(withServerAndClients(), "lsns -t net -n").split("\n");
  return rows.filter((row) => row.endsWith("/pause")).length === 2 ? "pause" : "first";
}

const STOP_SANDBOX = `ssh ${NODE} 'crictl stopp $(crictl pods -q --name pair)'`;
const KILL_NGINX = `ssh ${NODE} 'kill -9 $(pidof nginx)'`;

/** Compares a Pod field before a command and 15 seconds after it. */
function sameAfter(line: string, read: (world: World) => string | undefined): string {
  const before = withServerAndClients();
  return read(advance(afterCommands(before, line), { for: 15 * SECOND })) === read(before) ? "same" : "new";
}

const VOLUME = `  volumes: [{ name: data, emptyDir: {} }]\n`;
const MOUNT = `      volumeMounts: [{ name: data, mountPath: /data }]\n`;

function filesAfterCrash(): string {
  const pod = podManifest("pair", VOLUME).replace("workbook.example/web-app:1.0", "nginx") + MOUNT;
  const world = afterCommands(
    advance(withManifest(singleNode(), pod), { for: 10 * SECOND }),
    "kubectl exec pair -- touch /data/order",
    KILL_NGINX,
  );
  return printedBy(advance(world, { for: 15 * SECOND }), "kubectl exec pair -- ls /data") === "order" ? "kept" : "lost";
}

const BY_SHORT_NAME: Readonly<Record<string, Experiment>> = {
  fresh: linksInNewNamespace,
  inherited: childNamespace,
  listed: listUnnamedNamespace,
  "without-process": withoutProcess,
  moved: showMovedVeth,
  "own-address-device": () => deviceTo((world) => podAt(world, "pair").status?.podIP ?? ""),
  "other-localhost": otherLocalhost,
  "port-clash": portClash,
  count: countNamespaces,
  holder: namespaceHolder,
  "sandbox-uid": () => sameAfter(STOP_SANDBOX, (world) => podAt(world, "pair").metadata?.uid),
  "sandbox-address": () => sameAfter(STOP_SANDBOX, (world) => podAt(world, "pair").status?.podIP),
  "files-after-crash": filesAfterCrash,
};

export const experiments: Experiments = Object.fromEntries(
  Object.entries(BY_SHORT_NAME).map(([name, run]) => [`container-to-container-${name}`, run]),
);
