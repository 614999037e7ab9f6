// Hides the Pods, taints, cordons and labels that the learner has yet to find, and gives their nodes a "?".
import type { PictureOptions } from "@workbook/labs";
import { about, allOf, printed, reading } from "../../reading/clues.ts";
import type { Look } from "../../reading/film.ts";
import { nodesIn, podsIn } from "../../reading/objects.ts";
import { type Clue, coverOf } from "../../reading/sight.ts";
import type { NodeMark, Placement, PodMark } from "./model.ts";

type Options = PictureOptions["nodes"];
type NodesAndPods = Pick<Placement, "nodes" | "pods">;

export function coverPlacement(look: Look, options: Options, { nodes, pods }: NodesAndPods): NodesAndPods {
  const shown = pods.filter((pod) => !isHidden(look, options, pod));
  const forPods = shown.length < pods.length ? { uncoveredBy: "kubectl get pods -o wide" } : undefined;
  const covered = nodes.map((node): NodeMark => {
    const own = pods.filter((pod) => pod.node === node.name);
    const known = { ...node, state: reportedState(look, node), lackedLabel: seenLabel(look, node), cover: forPods };
    if (options.drained !== undefined) return coverDrain(look, known, own);
    // A taint shows once a Pod tolerates it.
    if (options.diagnosis !== true || own.some(({ tolerated }) => tolerated !== undefined)) return known;
    const cover = coverOf(look.hasSeen, `kubectl describe node ${node.name}`, taintClues(node.name));
    return cover === undefined ? known : { ...known, taints: [], cover };
  });
  return { nodes: covered, pods: shown };
}

function isHidden({ start, hasSeen }: Look, { apps }: Options, { name, app }: PodMark): boolean {
  if (!apps.some((one) => one.name === app && one.diagnosis === true)) return false;
  const node = podsIn(start, "default").find(({ pod }) => pod.name === name)?.pod.node;
  return node !== undefined && !hasSeen(about(app, { command: reading("pods", "nodes"), shows: [node] }));
}

/** The cluster cannot tell that a node has lost its power. A test run shows the power cuts that it makes itself. */
function reportedState({ start, isChecked, hasSeen }: Look, { name, state, role }: NodeMark): NodeMark["state"] {
  if (state !== "off" || role === "losesPower") return state;
  const wasOn = nodesIn(start).some((node) => node.name === name && node.state !== "off");
  return (isChecked && wasOn) || hasSeen([printed(name, /power/i)]) ? state : "notReady";
}

function seenLabel({ hasSeen }: Look, { lackedLabel }: NodeMark): string | undefined {
  return lackedLabel !== undefined && hasSeen([printed(lackedLabel)]) ? lackedLabel : undefined;
}

/** A drain can be stuck on a budget, or on the cordon of another node. */
function coverDrain({ start, hasSeen }: Look, node: NodeMark, pods: readonly PodMark[]): NodeMark {
  const { name, role, state } = node;
  if (role === "drained") {
    const isUnexplained = pods.some(({ isHeld, budget }) => isHeld && budget === undefined);
    return isUnexplained ? { ...node, cover: { uncoveredBy: "kubectl get poddisruptionbudgets" } } : node;
  }
  if (!nodesIn(start).some((one) => one.name === name && one.state === state)) return node;
  const clues = [...about(name, { command: reading("nodes") }), printed(/[2-9] node\(s\) were unschedulable/)];
  const cover = coverOf(hasSeen, "kubectl get nodes", clues);
  return cover === undefined ? node : { ...node, cover, state: state === "cordoned" ? "ready" : state };
}

export function taintClues(node: string): readonly Clue[] {
  const command = reading("nodes");
  return [...about(node, { command, shows: [/taints|podCIDR/i] }), { command: allOf(command, /taint/) }];
}
