// Places the devices of two nodes, from their Pods at the top to the link between them at the bottom.
import type { Point } from "../../../views/geometry.ts";
import { mix } from "../../kit/layout/motion.ts";
import type { WiringStop, WiredNode, WiredPod, WiringPicture } from "./wiring.ts";

export type Rows = Readonly<Record<"pod" | "cable" | "bridge" | "routing" | "uplink" | "link" | "height", number>>;

export const FULL: Rows = { pod: 77, cable: 117, bridge: 146, routing: 206, uplink: 258, link: 304, height: 340 };

export interface PlacedWiringPod extends WiredPod {
  readonly x: number;
  /** From the Pod to the device that it is plugged into. */
  readonly cable: readonly Point[];
}

interface Column {
  readonly side: "left" | "right";
  readonly left: number;
  readonly width: number;
}

export interface PlacedWiringNode extends WiredNode, Column {
  /** The vertical line that joins the bridge, the routing and the uplink. */
  readonly spine: number;
  /** The way around the node's routing, if its Pods are attached directly to the uplink. */
  readonly bypass: readonly Point[] | undefined;
  /** Where the uplink meets the link. */
  readonly outlet: Point;
  readonly podPitch: number;
  readonly pods: readonly PlacedWiringPod[];
}

export interface WiringLayout {
  readonly nodes: readonly PlacedWiringNode[];
  readonly router: Point;
  readonly linkSwitch: Point;
  readonly paths: readonly (readonly Point[])[];
}

const GAP_SHARE = 0.025;
/** The second node is narrower if it has no Pods. */
const EMPTY_NODE = { widthShare: 0.3, widthMin: 114, spineMax: 66 };
/** A lone Pod stands left of the middle, to leave room for its labels. */
const LONE_POD = { shift: 60, insetMin: 30 };
const ROUTER_INSET = { even: 76, uneven: 22 };
/** A share of the way from the first node to the second. */
const SWITCH_AT = 0.6;
const BYPASS = { widthShare: 0.14, distanceMin: 46 };
/** A cable that leads straight to the routing bends this far above the bridge's row. */
const BEND_RISE = 14;

export function layOut(picture: WiringPicture, width: number, rows: Rows): WiringLayout {
  const gap = width * GAP_SHARE;
  const isEven = picture.nodes.every(({ pods }) => pods.length > 0);
  const secondWidth = isEven ? (width - gap) / 2 : Math.max(EMPTY_NODE.widthMin, width * EMPTY_NODE.widthShare);
  const first: Column = { side: "left", left: 1, width: width - secondWidth - gap };
  const second: Column = { side: "right", left: width - secondWidth, width: secondWidth - 1 };
  const nodes = picture.nodes.map((node, index) => placeNode(node, index === 0 ? first : second, rows));
  // The router is beyond the second node, so that its two routes lead in opposite directions.
  const router = { x: width - (isEven ? ROUTER_INSET.even : ROUTER_INSET.uneven), y: rows.link };
  const linkSwitch = { x: mix(nodes[0]?.spine ?? 0, nodes[1]?.spine ?? width, SWITCH_AT), y: rows.link };
  const devices = { nodes, router, linkSwitch };
  return { ...devices, paths: picture.packets.map(({ stops }) => pathThrough(stops, devices, rows)) };
}

function spineInset(podCount: number, width: number): number {
  if (podCount === 0) return Math.min(EMPTY_NODE.spineMax, width / 2);
  return podCount === 1 ? Math.max(LONE_POD.insetMin, width / 2 - LONE_POD.shift) : width / 2;
}

function placeNode(node: WiredNode, column: Column, rows: Rows): PlacedWiringNode {
  const { left, width } = column;
  const count = node.pods.length;
  const podPitch = width / Math.max(1, count);
  const spine = left + spineInset(count, width);
  const bypassX = spine + Math.max(BYPASS.distanceMin, width * BYPASS.widthShare);
  const bypass = [
    { x: bypassX, y: rows.bridge },
    { x: bypassX, y: rows.routing },
    { x: spine, y: rows.uplink },
  ];
  const pods = node.pods.map((pod, index) => {
    const x = count === 1 ? spine : left + podPitch * (index + 0.5);
    const bend = pod.end === "routing" ? rows.bridge - BEND_RISE : rows.bridge;
    const rest = pod.end === "uplink" ? bypass : [{ x: spine, y: rows[pod.end] }];
    return { ...pod, x, cable: [{ x, y: rows.pod }, { x, y: bend }, ...rest] };
  });
  const isBypassed = pods.some(({ end }) => end === "uplink");
  const outlet = { x: spine, y: rows.link };
  return { ...node, ...column, spine, bypass: isBypassed ? bypass : undefined, outlet, podPitch, pods };
}

function pathThrough(stops: readonly WiringStop[], devices: Omit<WiringLayout, "paths">, rows: Rows): readonly Point[] {
  const descents = stops.map((stop) => descentOf(stop, devices, rows));
  const points = descents.flatMap((descent, index) => join(descents[index - 1] ?? descent, descent));
  // A packet ends at an uplink when its node asks the link for the receiver, and gets no answer.
  const last = stops.at(-1);
  if (last?.at === "uplink") points.push(...descentOf(last, devices, rows), devices.linkSwitch);
  return points.filter((point, index) => !isSame(point, points[index - 1]));
}

/** The wires form a tree whose root is the link, so each stop has one way down to it. */
function descentOf(stop: WiringStop, { nodes, router }: Omit<WiringLayout, "paths">, rows: Rows): readonly Point[] {
  const node = nodes.find(({ name }) => name === stop.node);
  if (node === undefined) return [router];
  const uplink = { x: node.spine, y: rows.uplink };
  const fromRouting = [{ x: node.spine, y: rows.routing }, uplink, node.outlet];
  if (stop.at === "uplink") return [uplink, node.outlet];
  const pod = node.pods.find(({ name }) => stop.at === "pod" && name === stop.pod);
  if (pod === undefined) return fromRouting;
  const below = { bridge: fromRouting, routing: [uplink, node.outlet], uplink: [node.outlet] };
  return [...pod.cable, ...below[pod.end]];
}

function isSame(point: Point | undefined, other: Point | undefined): boolean {
  return point !== undefined && point.x === other?.x && point.y === other.y;
}

/** Goes down the first way until it meets the second, and up that one. */
function join(down: readonly Point[], up: readonly Point[]): readonly Point[] {
  return isSame(down.at(-2), up.at(-2)) ? join(down.slice(0, -1), up.slice(0, -1)) : [...down, ...up.toReversed()];
}
