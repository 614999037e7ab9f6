// Places two nodes side by side. Pods stand above their bridge, and the link between the nodes runs below the bridges.
import type { Box, Point, Size } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { NAMEPLATE } from "../../kit/cluster/node-tray.tsx";
import {
  type BoardPod,
  isStuck,
  type Junction,
  type PacketEnd,
  type Plugboard,
  PODS_MAX,
  type PlugboardSide,
  type PlugboardSite,
} from "./model.ts";

type Row = "cidr" | "name" | "pod" | "cable" | "bridge" | "link" | "shelf";

export interface PlugboardSeat extends Point {
  readonly pod: BoardPod;
  readonly side: PlugboardSite;
  readonly room: number;
}

export interface PlugboardLayout {
  /** A flat picture leaves out most labels. */
  readonly isFlat: boolean;
  readonly show: Plugboard["show"];
  /** The middle of each row. */
  readonly rows: Readonly<Record<Row, number>>;
  /** The middle of the goals' labels, if there is room for them above the Pods. */
  readonly goalRow: number | undefined;
  /** Whether a goal's label takes the place of its Pod's name. */
  readonly isNamedByGoal: boolean;
  readonly trays: Readonly<Record<PlugboardSide, Box>>;
  /** The vertical line from each bridge to the link. */
  readonly spines: Readonly<Record<PlugboardSide, number>>;
  readonly signs: Readonly<Record<PlugboardSide, number>>;
  readonly router: Point;
  /** The tray and the vertical line of a third node. */
  readonly far?: { readonly tray: Box; readonly spine: number };
  /** With a third node: the tops and heights of the strips below the link, for the nodes' addresses and for the routes. */
  readonly strips?: Readonly<Record<"subnets" | "shelf", Pick<Box, "y" | "height">>>;
  /** Whether a Pod's parts are above it, because its neighbors take the room beside it. */
  readonly arePartsAbove: boolean;
  readonly radius: number;
  readonly pitch: number;
  readonly seats: readonly PlugboardSeat[];
  /** The place of a Pod that the task still needs. */
  readonly vacancy: Point | undefined;
}

interface Rows extends Pick<PlugboardLayout, "rows"> {
  readonly podHeight: number;
}

export interface PlugboardScene {
  readonly board: Plugboard;
  readonly layout: PlugboardLayout;
}

export const BRIDGE_HEIGHT = 26;

const FLAT_BELOW = 235;
/** A finale's pane on a phone is flat, but just has room for the routes and the files. */
const TIGHT = {
  heightMin: 215,
  podHeight: 28,
  rows: { cidr: 0, name: 18, pod: 49, cable: 68, bridge: 82, link: 111, shelf: 164 },
};
const WIDE = { away: 134, awayWithSign: 134, gap: 14, gapWithRouter: 50 };
const PHONE = { away: 84, awayWithSign: 110, gap: 8, gapWithRouter: 26 };
const JUNCTION = {
  wide: { middle: 150, gap: 14, gapWithRouter: 50 },
  phone: { middle: 116, gap: 4, gapWithRouter: 30 },
  /** The heights of the rows, from the roomiest set to the tightest. The Pods and their cables share what is left. */
  heights: [
    { from: 300, cidr: 17, name: 34, bridge: BRIDGE_HEIGHT, subnets: 34, shelf: 72 },
    { from: 268, cidr: 16, name: 32, bridge: 16, subnets: 18, shelf: 68 },
    { from: TIGHT.heightMin, cidr: 0, name: 17, bridge: 16, subnets: 18, shelf: 50 },
  ],
  bare: { from: 0, cidr: 0, name: 17, bridge: 16, subnets: 0, shelf: 0 },
  goal: 20,
  link: 38,
  podShare: 0.74,
};
const PARTS_ABOVE_HEIGHT = 46;
const GOAL_LABEL = { height: 16, row: 12 };
const FLOOR_MARGIN = 5;
const RADIUS_MAX = 36;
const SPINE_INSET = 30;
const SIGN_INSET = 56;
const ROUTER_DROP = 58;
/** A single Pod leaves room for the places of its parts on its right. */
const SINGLE_POD_SHARE = 0.22;

export function layOut(board: Plugboard, size: Size): PlugboardLayout {
  if (board.junction !== undefined) return layOutJunction(board, board.junction, size);
  const { pods, client, goal } = board;
  const { rows, podHeight, show, isFlat, arePartsAbove, goalRow } = pairRowsOf(board, size.height);
  const hasVacancy = goal === "stuck" && pods.length < PODS_MAX && !pods.some(isStuck);
  const count = Math.max(1, pods.length + Number(hasVacancy), board.installation.reservations.length);
  const { home, away } = traysOf(show, count, size);
  const pitch = home.width / count;
  const offset = show.includes("parts") && !arePartsAbove ? SINGLE_POD_SHARE : 0.5;
  const placeAt = (index: number): Point => ({ x: home.x + (index + offset) * pitch, y: rows.pod });
  const spines = {
    home: home.x + home.width - (show.includes("parts") ? SPINE_INSET : pitch / 2),
    away: away.x + away.width / 2,
  };
  const seats = pods.map((pod, index): PlugboardSeat => ({ ...placeAt(index), pod, side: "home", room: pitch }));
  const isRouterOnLink = !show.includes("routes") || board.nodes.home.subnet !== board.nodes.away.subnet;
  if (client !== undefined) seats.push({ x: spines.away, y: rows.pod, pod: client, side: "away", room: away.width });
  return {
    isFlat,
    show,
    rows,
    goalRow,
    isNamedByGoal: false,
    arePartsAbove,
    trays: { home, away },
    spines,
    signs: { ...spines, home: Math.min(spines.home, home.width - SIGN_INSET) },
    router: {
      x: (home.x + home.width + away.x) / 2,
      y: isRouterOnLink ? rows.link : Math.min(rows.link + ROUTER_DROP, size.height - 28),
    },
    radius: Math.min(RADIUS_MAX, podHeight / 2, pitch / 2 - 2),
    pitch,
    seats,
    vacancy: hasVacancy ? placeAt(pods.length) : undefined,
  };
}

function pairRowsOf(
  board: Plugboard,
  height: number,
): Rows & Pick<PlugboardLayout, "show" | "isFlat" | "arePartsAbove" | "goalRow"> {
  const isFlat = height < FLAT_BELOW;
  const tight = height < TIGHT.heightMin ? [] : ["routes", "files", "source"];
  const show = board.show.filter((detail) => !isFlat || tight.includes(detail));
  const isTight = isFlat && show.length > 0;
  const arePartsAbove = show.includes("parts") && board.pods.length > 1;
  const headroom = isTight && show.includes("files") ? 0 : headroomOf(board);
  const { rows, podHeight } = isTight
    ? tightRowsOf(headroom)
    : rowsOf(show, height, arePartsAbove ? PARTS_ABOVE_HEIGHT : headroom, hasShelf(board, show));
  return { rows, podHeight, show, isFlat, arePartsAbove, goalRow: headroom > 0 ? GOAL_LABEL.row : undefined };
}

/** Three nodes stand in a row, with the client's in the middle. The router is on the link to the third. */
function layOutJunction(board: Plugboard, { branches }: Junction, { width, height }: Size): PlugboardLayout {
  const { middle, gap, gapWithRouter } = width < NARROW ? JUNCTION.phone : JUNCTION.wide;
  const outer = (width - middle - gap - gapWithRouter - 2) / 2;
  const trayAt = (x: number, room: number): Box => ({ x, y: 1, width: room, height: height - 2 });
  const trays = {
    home: trayAt(1, outer),
    away: trayAt(1 + outer + gap, middle),
    far: trayAt(width - outer - 1, outer),
  };
  const spineOf = (site: PlugboardSite): number => trays[site].x + trays[site].width / 2;
  const seatsOn = (side: PlugboardSite, pods: readonly BoardPod[]): readonly PlugboardSeat[] => {
    const room = trays[side].width / pods.length;
    return pods.map((pod, index) => ({ x: trays[side].x + (index + 0.5) * room, y: rows.pod, pod, side, room }));
  };
  const { podHeight, ...vertical } = junctionRowsOf(board, height);
  const { rows } = vertical;
  const isFar = ({ name }: BoardPod): boolean => branches.far.pods.includes(name);
  const seats = [
    ...seatsOn(
      "home",
      board.pods.filter((pod) => !isFar(pod)),
    ),
    ...seatsOn("far", board.pods.filter(isFar)),
    ...seatsOn("away", board.client === undefined ? [] : [board.client]),
  ];
  const pitch = Math.min(outer, ...seats.map(({ room }) => room));
  const spines = { home: spineOf("home"), away: spineOf("away") };
  return {
    ...vertical,
    arePartsAbove: false,
    goalRow: GOAL_LABEL.row,
    trays,
    spines,
    signs: spines,
    router: { x: trays.far.x - gapWithRouter / 2, y: rows.link },
    far: { tray: trays.far, spine: spineOf("far") },
    radius: Math.min(RADIUS_MAX, podHeight / 2, pitch / 2 - 2),
    pitch,
    seats,
    vacancy: undefined,
  };
}

function junctionRowsOf(
  board: Plugboard,
  height: number,
): Rows & Pick<PlugboardLayout, "show" | "isFlat" | "isNamedByGoal" | "strips"> {
  const { cidr, name, bridge, subnets, shelf } = JUNCTION.heights.find(({ from }) => height >= from) ?? JUNCTION.bare;
  const shelfTop = height - NAMEPLATE - shelf;
  const linkTop = shelfTop - subnets - JUNCTION.link;
  const podTop = JUNCTION.goal + cidr + name;
  const spare = linkTop - bridge - podTop;
  const podHeight = Math.min(2 * RADIUS_MAX, spare * JUNCTION.podShare);
  return {
    rows: {
      cidr: JUNCTION.goal + cidr / 2,
      name: podTop - name / 2,
      pod: podTop + podHeight / 2,
      cable: podTop + (podHeight + spare) / 2,
      bridge: linkTop - bridge / 2,
      link: linkTop + JUNCTION.link / 2,
      shelf: shelfTop + shelf / 2,
    },
    podHeight,
    strips: { subnets: { y: shelfTop - subnets, height: subnets }, shelf: { y: shelfTop, height: shelf } },
    show: board.show.filter((detail) => (detail === "cidrs" ? cidr : shelf) > 0),
    isFlat: bridge < BRIDGE_HEIGHT,
    isNamedByGoal: cidr === 0 && shelf > 0,
  };
}

function tightRowsOf(headroom: number): Rows {
  const rows = { ...TIGHT.rows };
  for (const row of Object.keys(rows) as readonly Row[]) rows[row] += headroom;
  return { rows, podHeight: TIGHT.podHeight };
}

function headroomOf({ goals }: Plugboard): number {
  return goals.length > 0 ? GOAL_LABEL.height : 0;
}

/** Loose parts lie on the shelf, except in a figure that adds them by itself. */
function hasShelf({ earlier }: Plugboard, show: PlugboardLayout["show"]): boolean {
  const shelved = ["plugins", "files", "calls", "agents", "tunnels", ...(earlier === undefined ? ["parts"] : [])];
  return show.some((detail) => shelved.includes(detail));
}

function rowsOf(show: PlugboardLayout["show"], height: number, headroom: number, needsShelf: boolean): Rows {
  const weights = {
    cidr: show.includes("cidrs") ? 22 : 4,
    name: 36,
    pod: 54,
    cable: 40,
    bridge: 26,
    link: show.includes("routes") ? 76 : 54,
    shelf: needsShelf ? 76 : 22,
  };
  const scale =
    (height - headroom - NAMEPLATE - FLOOR_MARGIN) / Object.values(weights).reduce((sum, weight) => sum + weight);
  const rows = { ...weights };
  let top = 0;
  for (const row of Object.keys(weights) as readonly Row[]) {
    rows[row] = headroom + (top + weights[row] / 2) * scale;
    top += weights[row];
  }
  return { rows, podHeight: weights.pod * scale * (show.length > 0 ? Math.min(1, scale) : 1) };
}

function traysOf(show: PlugboardLayout["show"], count: number, { width, height }: Size): PlugboardLayout["trays"] {
  const sizes = width < NARROW ? PHONE : WIDE;
  const hasSigns = show.includes("routes");
  const gap = hasSigns ? sizes.gapWithRouter : sizes.gap;
  const away = hasSigns ? Math.max(sizes.awayWithSign, (width - gap) / (count + 1)) : sizes.away;
  return {
    home: { x: 1, y: 1, width: width - away - gap - 2, height: height - 2 },
    away: { x: width - away - 1, y: 1, width: away, height: height - 2 },
  };
}

/**
 * The cables form a tree, so a packet's two ends determine its way. A packet that ends on a bridge stops below `seat`.
 */
export function wayBetween(
  layout: PlugboardLayout,
  ends: readonly [PacketEnd, PacketEnd],
  seat: PlugboardSeat,
): readonly Point[] {
  const [out = [], back = []] = ends.map((place) => wayFromLink(layout, place, seat));
  const shared = out.filter((point, index) => isSame(point, back[index])).length;
  const points = [...out.slice(shared - 1).toReversed(), ...back.slice(shared)];
  // Between two Pods of one node, the way needs no detour to where the link meets the bridge.
  const isOnBridge = (index: number): boolean => points[index]?.y === layout.rows.bridge;
  return points
    .filter((_, index) => ![index - 1, index, index + 1].every(isOnBridge))
    .filter((point, index, kept) => !isSame(point, kept[index - 1]));
}

function isSame({ x, y }: Point, other: Point | undefined): boolean {
  return x === other?.x && y === other.y;
}

function wayFromLink(layout: PlugboardLayout, place: PacketEnd, seat: PlugboardSeat): readonly Point[] {
  const { rows, router, far, seats, radius } = layout;
  const spines = { ...layout.spines, far: far?.spine ?? layout.spines.away };
  const middle = { x: far === undefined ? router.x : spines.away, y: rows.link };
  const toBridge = (side: PlugboardSite, x: number): readonly Point[] => [
    middle,
    { x: spines[side], y: rows.link },
    { x: spines[side], y: rows.bridge },
    { x, y: rows.bridge },
  ];
  switch (place.kind) {
    case "link":
      return [middle];
    case "router":
      return [middle, { x: router.x, y: Math.max(rows.link, router.y - 22) }];
    case "node":
      return [middle, { x: spines[place.side], y: rows.link }];
    case "bridge":
      return toBridge(place.side, place.side === seat.side ? seat.x : spines[place.side]);
    case "pod": {
      const { side, x, y } = seats.find(({ pod }) => pod.name === place.name) ?? seat;
      return [...toBridge(side, x), { x, y: y + radius + 4 }];
    }
  }
}
