// Places the devices of two nodes, from their Pods at the top to the link between them at the bottom.
import type { Stop, WiredNode, WiredPod, WiringPicture } from "../../worker/explorable/wiring/wiring.ts";
import type { Point } from "../geometry.ts";

export type Rows = Readonly<Record<"pod" | "cable" | "bridge" | "routing" | "uplink" | "link" | "height", number>>;

export const FULL: Rows = { pod: 79, cable: 121, bridge: 150, routing: 194, uplink: 238, link: 288, height: 320 };
export const COMPACT: Rows = { pod: 51, cable: 85, bridge: 110, routing: 153, uplink: 192, link: 226, height: 260 };

export interface PlacedPod extends WiredPod {
  readonly x: number;
  /** From the Pod to the device that it is plugged into. */
  readonly cable: readonly Point[];
}

export interface PlacedNode extends WiredNode {
  readonly left: number;
  readonly width: number;
  /** The vertical line that joins the bridge, the routing and the uplink. */
  readonly spine: number;
  /** Whether Pods are attached directly to the uplink, beside the node's own network stack. */
  readonly isShared: boolean;
  /** From the uplink to the link. */
  readonly outlet: readonly Point[];
  readonly podPitch: number;
  readonly pods: readonly PlacedPod[];
}

export interface Layout {
  readonly nodes: readonly PlacedNode[];
  readonly router: Point;
  readonly paths: readonly (readonly Point[])[];
}

export function layOut(picture: WiringPicture, total: number, rows: Rows): Layout {
  const gap = total * 0.025;
  const isEven = picture.nodes.every(({ pods }) => pods.length > 0);
  const second = isEven ? (total - gap) / 2 : Math.max(112, total * 0.27);
  const nodes = picture.nodes.map((node, index) =>
    index === 0 ? placeNode(node, 1, total - second - gap, rows) : placeNode(node, total - second, second - 1, rows),
  );
  const router = { x: isEven ? total - 76 : 22, y: rows.link };
  // The wires form a tree whose root is the link, so each stop has one way down to it.
  const descentOf = (stop: Stop): readonly Point[] => {
    const node = nodes.find(({ name }) => name === stop.node);
    if (node === undefined) return [router];
    const cable =
      stop.at === "pod"
        ? (node.pods.find(({ name }) => name === stop.pod)?.cable ?? [])
        : [{ x: node.spine, y: stop.at === "uplink" ? rows.uplink : rows.routing }];
    const below = [rows.routing, rows.uplink].filter((y) => y > (cable.at(-1)?.y ?? 0));
    return [...cable, ...below.map((y) => ({ x: node.spine, y })), ...outletFrom(node, cable.at(-1)?.x ?? node.spine)];
  };
  const paths = picture.packets.map(({ stops }) =>
    stops
      .flatMap((stop, index) => [
        ...join(descentOf(stops[index - 1] ?? stop), descentOf(stop)),
        // A packet ends at an uplink when its node asks the link for the receiver, and gets no answer.
        ...(stop.at === "uplink" && index === stops.length - 1 ? descentOf(stop) : []),
      ])
      .filter((point, index, points) => !isSame(point, points[index - 1])),
  );
  return { nodes, router, paths };
}

/** The way to the link from the side of the uplink at `x`. */
export function outletFrom({ isShared, outlet }: PlacedNode, x: number): readonly Point[] {
  if (!isShared) return outlet;
  const lane = outlet.map((point) => ({ x: point.x + 17 * Math.sign(x - point.x), y: point.y }));
  return [...lane, ...outlet.slice(-1)];
}

function placeNode(node: WiredNode, left: number, width: number, rows: Rows): PlacedNode {
  const count = node.pods.length;
  const isShared = node.pods.some(({ end }) => end === "uplink");
  const inset = isShared ? Math.max(58, width * 0.27) : 0;
  const podPitch = (width - inset) / Math.max(1, count);
  const center = count === 1 ? Math.max(30, width / 2 - 60) : width / Math.max(2, count);
  const spine = left + (isShared ? inset / 2 : center);
  const hub = isShared ? left + inset + podPitch / 2 : spine;
  const outlet = (isShared ? [rows.uplink, rows.link] : [rows.link]).map((y) => ({ x: (spine + hub) / 2, y }));
  const pods = node.pods.map((pod, index) => {
    const x = count === 1 ? hub : left + inset + podPitch * (index + 0.5);
    const bend = pod.end === "routing" ? rows.bridge - 14 : rows[pod.end];
    return {
      ...pod,
      x,
      cable: [
        { x, y: rows.pod },
        { x, y: bend },
        { x: hub, y: rows[pod.end] },
      ],
    };
  });
  return { ...node, left, width, spine, isShared, outlet, podPitch, pods };
}

function isSame(point: Point | undefined, other: Point | undefined): boolean {
  return point !== undefined && point.x === other?.x && point.y === other.y;
}

/** Goes down the first way until it meets the second, and up that one. */
function join(down: readonly Point[], up: readonly Point[]): readonly Point[] {
  return isSame(down.at(-2), up.at(-2)) ? join(down.slice(0, -1), up.slice(0, -1)) : [...down, ...up.toReversed()];
}
