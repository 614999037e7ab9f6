// Each node is a row. Its flanneld reads the network and writes subnet.env, from which the Pods get their addresses.
import type { Reader } from "../contract.ts";
import { countWhere } from "../reading/measures.ts";
import { untilChanged } from "../reading/sampling.ts";
import type { Diagram, Frame, Part, Sketch } from "../sketch/model.ts";
import { linkOf, MISSING, say, sketchReader } from "../sketch/reading.ts";
import { type Flannel, type FlannelNode, flannelOf } from "./state.ts";

export const flannelReader: Reader<"flannel", Sketch> = sketchReader((run, options) => {
  const flannel = untilChanged(run, options, () => flannelOf(run, options));
  return {
    diagram: diagramOf(flannel, options.app),
    measures: [countWhere("pods", flannel.pods, ({ state }) => state === "ready")],
  };
});

/** From one node to the next, in rows. It leaves room for their frames and the ping. */
const NODE_PITCH = 1.75;

type Appearance = Omit<Part, "id" | "at">;

function diagramOf(flannel: Flannel, app: string): Diagram {
  const { nodes, ping, testIps } = flannel;
  const lastRow = (nodes.length - 1) * NODE_PITCH;
  const pending = flannel.pods.filter(
    ({ state, node }) => state !== "ready" && nodes.every(({ name }) => name !== node),
  );
  const queue: Part = {
    id: "queue",
    at: [0, lastRow],
    shape: "pod",
    name: nameOf(pending),
    ...MISSING,
    note: pending[0]?.status,
  };
  const network: Part = { id: "network", at: [0, pending.length > 0 ? 0 : lastRow / 2], ...networkPart(flannel) };
  const parts = nodes.flatMap((node, index): readonly Part[] => [
    { id: `agent ${index}`, at: [1, index * NODE_PITCH], ...agentPart(node) },
    { id: `file ${index}`, at: [2, index * NODE_PITCH], isMinor: network.tone === "bad", ...filePart(node) },
    { id: `pods ${index}`, at: [3, index * NODE_PITCH], ...podsPart(flannel, app, index) },
  ]);
  const links = nodes.flatMap(({ agent, isInside, file }, index) => [
    linkOf("network", `agent ${index}`, agent && isInside !== false),
    linkOf(`agent ${index}`, `file ${index}`, agent?.state === "ready" ? file === "node" : undefined),
    linkOf(`file ${index}`, `pods ${index}`, file === "node" ? Boolean(testIps[index]) : undefined),
  ]);
  // The note on a wrong network needs a wider column.
  const isExplained = flannel.network !== undefined && network.tone === "bad";
  const pingLink = linkOf("pods 0", "pods 1", ping === "replied", { tone: "good" });
  return {
    columns: [isExplained ? 1.35 : 0.85, 1, 1, 1.25],
    rows: lastRow + 1,
    parts: [network, ...parts, ...(pending.length > 0 ? [queue] : [])],
    links: ping === "unsent" ? links : [...links, pingLink],
    frames: nodes.map(frameOf),
  };
}

function frameOf({ name, state, podCidr, isInside }: FlannelNode, index: number): Frame {
  return {
    shape: "area",
    title: [name, podCidr, ...(state === "notReady" ? ["NotReady"] : [])].join(", "),
    columns: [1, 3],
    rows: [index * NODE_PITCH, index * NODE_PITCH],
    tone: isInside === false || state === "notReady" ? "bad" : undefined,
  };
}

function networkPart({ network, clusterCidr, nodes }: Flannel): Appearance {
  const part = { shape: "settings", name: "Network", color: "teal", isMinor: true } as const;
  if (network === undefined) return { ...part, ...MISSING, name: "Flannel" };
  if (clusterCidr === undefined) return { ...part, note: network };
  if (network === clusterCidr) return { ...part, note: network, tone: "good" };
  if (nodes.some(({ isInside }) => isInside === false))
    return { ...part, note: say("lacksPodCidr", { network }), tone: "bad" };
  return { ...part, note: say("insteadOf", { found: network, wanted: clusterCidr }), tone: "bad" };
}

function agentPart({ agent, file, volume }: FlannelNode): Appearance {
  const part = { shape: "pod", name: "flanneld", color: "violet" } as const;
  if (agent === undefined) return { ...part, look: "dashed", note: say("missing") };
  if (file === "pod") return { ...part, note: volume || say("noVolume"), tone: "bad" };
  if (agent.state === "ready") return { ...part, note: say("ready") };
  return { ...part, look: agent.state === "failing" ? "failing" : "outline", note: agent.status };
}

function filePart({ file }: FlannelNode): Appearance {
  const part = { shape: "file", name: "subnet.env", color: "teal" } as const;
  if (file === "node") return { ...part, note: say("written") };
  return file === "pod"
    ? { ...part, ...MISSING, note: say("insidePod") }
    : { ...part, look: "dashed", note: say("missing") };
}

/** A node without a Pod of the app shows a new Pod instead. The second one receives the ping. */
function podsPart({ nodes, pods, ping, testIps }: Flannel, app: string, index: number): Appearance {
  if (pods.length === 0) return { shape: "pod", name: app, ...MISSING };
  const own = pods.filter(({ node }) => node === nodes[index]?.name);
  const pod = own.find(({ state }) => state !== "ready") ?? own[0];
  const part = { shape: "pod", name: nameOf(own) } as const;
  const ip = pod === undefined ? testIps[index] : pod.ip;

  if (!ip) return { ...part, look: "outline", note: say("noIp"), tone: "bad" };
  if (pod !== undefined && pod.state !== "ready") return { ...part, look: "outline", note: pod.status, tone: "bad" };
  if (ping === "replied") return { ...part, note: index === 0 ? ip : say("pingWorks"), tone: "good" };
  return { ...part, note: index === 0 ? ip : say("pingLost"), tone: "bad" };
}

function nameOf([pod, ...others]: Flannel["pods"]): Part["name"] {
  if (pod === undefined) return say("newPod");
  return others.length === 0 ? pod.app : `${pod.app} ×${others.length + 1}`;
}
