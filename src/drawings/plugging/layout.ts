// Places a node with the Pod that is being connected, the other node below it, and the shelf of loose parts.
import type { Box, Point } from "../../views/geometry.ts";
import { NARROW } from "../kit/canvas.tsx";
import type { Part, PluggingPicture } from "./reader.ts";

export const HEIGHT = 408;
export const ROWS = {
  podTop: 8,
  podName: 32,
  address: 60,
  gateway: 94,
  neighbor: 108,
  podEnd: 142,
  bridge: 210,
  homeEnd: 252,
  link: 282,
  awayTop: 312,
  away: 348,
} as const;
export const PART_HEIGHT = 28;
/** The vertical line that joins the bridge and the routing of both nodes. */
export const SPINE = 32;
const NEIGHBOR_PITCH = { wide: 92, narrow: 58 } as const;
const POD_WIDTH = { wide: 220, narrow: 190 } as const;
const POD_MARGIN = { wide: 40, narrow: 12 } as const;
const SHELF = { top: 266, first: 308, pitch: 36, widthMax: 236, gap: 8 } as const;
const ROUTER_OFFSET = 78;
export const PARTS: readonly Part[] = ["veth", "address", "gateway"];

export interface Layout {
  readonly width: number;
  readonly pod: Box;
  readonly podX: number;
  readonly neighborX: (index: number) => number;
  readonly away: Box;
  readonly router: Point;
  readonly shelf: Box;
  /** The middle of each part, on the shelf and in its place. */
  readonly placesOf: (part: Part) => Readonly<Record<"loose" | "fitted", Point>>;
  /** From the ping's source to the place where it ends. */
  readonly request: readonly Point[];
  /** The way of the question that the source asks first, if that gets no answer. */
  readonly question: readonly Point[];
}

export function layOut({ home, sender, ending }: PluggingPicture, width: number): Layout {
  const size = width < NARROW ? "narrow" : "wide";
  const pod = {
    x: width - POD_MARGIN[size] - POD_WIDTH[size],
    y: ROWS.podTop,
    width: POD_WIDTH[size],
    height: ROWS.podEnd - ROWS.podTop,
  };
  const podX = pod.x + pod.width / 2;
  const neighborX = (index: number): number => SPINE + (index + (size === "wide" ? 0.7 : 0.35)) * NEIGHBOR_PITCH[size];
  const shelfWidth = Math.min(SHELF.widthMax, width / 2);
  const shelf = { x: width - shelfWidth - 1, y: SHELF.top, width: shelfWidth, height: HEIGHT - SHELF.top - 1 };
  const router = { x: SPINE + ROUTER_OFFSET, y: ROWS.link };
  const fittedY = { veth: (ROWS.podEnd + ROWS.bridge) / 2 - 6, address: ROWS.address, gateway: ROWS.gateway };
  const sourceX = sender === undefined ? SPINE : neighborX(home.pods.findIndex(({ name }) => name === sender));
  const source = { x: sourceX, y: sender === undefined ? ROWS.away : ROWS.neighbor };
  const entry = { x: sourceX, y: ROWS.bridge };
  const jack = { x: podX, y: ROWS.bridge };
  const whole = [source, entry, jack, { x: podX, y: ROWS.podEnd - PART_HEIGHT / 2 }];
  const isAsking = ending === "bridge" || ending === "unaddressed";
  // A Pod asks before it sends anything. A node first receives the ping, and then asks on its bridge.
  const sent = sender === undefined ? [source, entry] : [source];
  const arrived = ending === "router" ? [source, { x: SPINE, y: ROWS.link }, router] : whole;
  return {
    width,
    pod,
    podX,
    neighborX,
    away: {
      x: 1,
      y: ROWS.awayTop,
      width: Math.min(SHELF.widthMax, shelf.x - SHELF.gap),
      height: HEIGHT - ROWS.awayTop - 1,
    },
    router,
    shelf,
    placesOf: (part) => ({
      loose: { x: shelf.x + shelf.width / 2, y: SHELF.first + PARTS.indexOf(part) * SHELF.pitch },
      fitted: { x: podX, y: fittedY[part] },
    }),
    request: isAsking ? sent : arrived,
    question: isAsking ? whole.slice(sent.length - 1, ending === "bridge" ? -1 : undefined) : [],
  };
}
