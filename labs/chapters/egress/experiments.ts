import { boot, exec, type Topology, type World } from "@workbook/engine";
import type { Experiment, Experiments } from "../../model/experiment.ts";
import { packetsIn } from "../../checks/network/tcp-packets.ts";
import { afterCommands, linesSince, podAt, printedBy, SECOND, applyAndWait } from "../../authoring/small-world.ts";
import { curlPodManifest, cloudTopology, PARTNER, publicAddress } from "./internet.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const CALL = `kubectl exec client -- curl -s -m 2 ${PARTNER}`;

/** A Pod on each node; the first one is called client. */
function withClients(topology: Topology): World {
  const pods = topology.nodes.map(({ name }, index) =>
    curlPodManifest(name, index === 0 ? "client" : `client-${index + 1}`),
  );
  return applyAndWait(boot(topology, { seed: 33 }), pods.join("---\n"), 10 * SECOND);
}

function sourceSeenByPartner(): string {
  const world = withClients(cloudTopology(1, { withAddress: 1 }));
  const source = printedBy(world, CALL);
  if (source === publicAddress(1)) return "public";
  return source === podAt(world, "client").status?.podIP ? "pod" : "node";
}

/** Returns the netfilter hook and the rule that first translate the packet. */
function firstTranslation(): { readonly step: string; readonly row: string } {
  const before = withClients(cloudTopology(1, { withAddress: 1 }));
  const found = packetsIn(linesSince(before, exec(before, CALL).world)).find(({ isTranslated }) => isTranslated);
  return { step: found?.step.toLowerCase() ?? "", row: found?.row ?? "" };
}

function natRuleOwner(): string {
  const { row } = firstTranslation();
  return row.includes("KUBE-") ? "kube-proxy" : "plugin";
}

/** Without a rule on the node the packet comes to the gateway with the Pod's address. */
function withoutMasquerade(): string {
  const world = afterCommands(
    withClients(cloudTopology(1, { withAddress: 1 })),
    "ssh worker-1 iptables -t nat -F IP-MASQ-AGENT",
  );
  const drop = linesSince(world, exec(world, CALL).world).find(({ facts }) => facts?.["decision"] === "dropped");
  return drop === undefined ? "answered" : String(drop.facts?.["at"]);
}

/** Whether a rule or a conntrack entry translates the reply. */
function replyTranslation(): string {
  const before = withClients(cloudTopology(1, { withAddress: 1 }));
  const packets = packetsIn(linesSince(before, exec(before, CALL).world));
  const reply = packets.find(({ at, flags, isTranslated }) => at === "worker-1" && flags === "S." && isTranslated);
  return reply?.row === undefined ? "entry" : "rule";
}

/** Returns the gateway that a node without a public address needs. */
function privateNode(): string {
  const isAnswered = (hasGateway: boolean): boolean =>
    exec(withClients(cloudTopology(1, { withAddress: 0, hasGateway })), CALL).exitCode === 0;
  if (isAnswered(false)) return "internet-gateway";
  return isAnswered(true) ? "nat-gateway" : "nothing";
}

/** How many addresses a partner sees of three nodes. */
function countSourceAddresses(): number {
  const world = withClients(cloudTopology(3, { withAddress: 3 }));
  const pods = ["client", "client-2", "client-3"];
  return new Set(pods.map((pod) => printedBy(world, `kubectl exec ${pod} -- curl -s -m 2 ${PARTNER}`))).size;
}

function repliesPassFirewall(): string {
  const closed = afterCommands(
    withClients(cloudTopology(1, { withAddress: 1 })),
    "ssh worker-1 iptables -I FORWARD -d 10.244.0.0/16 -m conntrack --ctstate NEW -j DROP",
  );
  return exec(closed, CALL).exitCode === 0 ? "answered" : "silence";
}

/** Opens two connections with only one source port available for NAT. */
function portExhaustion(): string {
  const rule = `POSTROUTING -d ${PARTNER} -p tcp -j MASQUERADE --to-ports 40000`;
  const narrow = afterCommands(
    withClients(cloudTopology(1, { withAddress: 1 })),
    `ssh worker-1 iptables -t nat -I ${rule}`,
  );
  const { world, exitCode } = exec(exec(narrow, CALL).world, CALL);
  const isCounted = printedBy(world, "ssh worker-1 conntrack -S").includes("insert_failed=1");
  if (exitCode === 0) return "answered";
  return isCounted ? "no-port" : "firewall";
}

/** Between Pods nothing is translated. */
function betweenPods(): string {
  const before = withClients(cloudTopology(2, { withAddress: 2 }));
  const other = podAt(before, "client-2").status?.podIP;
  const { world } = exec(before, `kubectl exec client -- curl -s -m 1 ${other}:80`);
  return packetsIn(linesSince(before, world)).some(({ isTranslated }) => isTranslated) ? "node" : "pod";
}

const BY_SHORT_NAME: Readonly<Record<string, Experiment>> = {
  "seen-as": sourceSeenByPartner,
  hook: () => firstTranslation().step,
  author: natRuleOwner,
  untranslated: withoutMasquerade,
  "way-back": replyTranslation,
  "private-node": privateNode,
  addresses: countSourceAddresses,
  "answers-get-in": repliesPassFirewall,
  "few-ports": portExhaustion,
  "between-pods": betweenPods,
};

export const experiments: Experiments = Object.fromEntries(
  Object.entries(BY_SHORT_NAME).map(([name, run]) => [`egress-${name}`, run]),
);
