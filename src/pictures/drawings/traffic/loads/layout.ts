// The client and its Service are in the first row, the proxies in the second, and each Pod carries a cup of orders.
// For a client outside the cluster, the load balancers are in the first row, and everything else stands on a node.
import { type Box, centerOf, clamp, type Point, type Size } from "../../../views/geometry.ts";
import { NAMEPLATE } from "../../kit/cluster/node-tray.tsx";
import { LINE } from "../../kit/layout/fit.ts";
import { around } from "../../kit/layout/seats.ts";
import { capacityFor, CUP_ROWS } from "./capacity.ts";
import { boxesOf, type EntrancesLayout, layOutEntrances, seatsOf } from "./layout-entrances.ts";
import type { Loads, OrderMark } from "./model.ts";
import { notesOf } from "./notes.ts";

export interface LoadsScene {
  readonly loads: Loads;
  readonly layout: LoadsLayout;
}

export interface LoadsLayout extends Size {
  /** Only the Pods and their cups fit. */
  readonly isFlat: boolean;
  readonly client: Point;
  readonly service: Box;
  /** The middle of the last row, below which the connections fan out. */
  readonly hub: Box;
  readonly proxies: readonly Box[];
  readonly entrances: EntrancesLayout | undefined;
  /** The name of the Pod in each column. A node without Pods has an empty one. */
  readonly seats: readonly string[];
  readonly column: number;
  /** Where the text below the Pods ends. */
  readonly bottom: number;
  readonly podRadius: number;
  readonly floor: number;
  readonly cup: Cup;
}

interface Cup extends Size {
  /** The height of a face, or of one unit of work. */
  readonly pitch: number;
  readonly across: number;
  readonly capacity: number;
}

const FLAT_BELOW = { inside: 220, outside: 190 };
const ROOMY_FROM = 300;
const BOX_WIDTH_MAX = 132;
const BLOCK_WIDTH = { plain: 84, withHost: 132 };
/** With less room, a cup has two rows, and its heap may rise over the connections, so that the faces stay legible. */
const CRAMPED_BELOW = 70;
const PITCH_MAX = 28;
const POD_RADIUS = { cramped: 14, figure: 18, roomy: 22 };
const GOAL_HEIGHT = LINE + 4;
/** The faces in the lowest row of a heap that lies on a full cup. */
const HEAP_BASE = 5;
/** In a figure, the Service that a proxy calls lies this far below it. */
const THIRD_ROW = 62;

export function layOut(loads: Loads, size: Size): LoadsLayout {
  const { width, height } = size;
  const isFlat = height < FLAT_BELOW[loads.entrances === undefined ? "inside" : "outside"];
  const isRoomy = height >= ROOMY_FROM;
  const { service, hub, proxies } = stationsOf(loads, width, isRoomy);
  const entrances = isFlat ? undefined : layOutEntrances(loads, { size, service, isRoomy });
  const podRadius = podRadiusOf(loads, isRoomy);
  const bottom = entrances === undefined ? height : height - NAMEPLATE - 2;
  const floor = bottom - textHeightOf(loads) - 2 * podRadius - 6;
  const seats = isFlat ? loads.pods.map(({ name }) => name) : seatsOf(loads).map(({ pod }) => pod);
  const column = width / Math.max(1, seats.length);
  const top = isFlat ? 2 : (entrances?.cupsFrom ?? topOfCups(loads, hub, isRoomy));
  return {
    ...size,
    isFlat,
    client: entrances?.client ?? { x: 34, y: 20 },
    service,
    hub,
    proxies: entrances?.proxies ?? proxies,
    entrances,
    seats,
    column,
    bottom,
    podRadius,
    floor,
    cup: cupOf(loads, { width: column, height: floor - top }),
  };
}

function stationsOf(loads: Loads, width: number, isRoomy: boolean): Pick<LoadsLayout, "service" | "hub" | "proxies"> {
  const boxAt = (x: number, y: number): Box => around({ x, y }, Math.min(BOX_WIDTH_MAX, width * 0.3), 38);
  const row = isRoomy || loads.isFigure ? 92 : 76;
  const hub = boxAt(width / 2, row);
  const service = boxAt(width / 2, 20);
  const callsService = loads.upstream?.kind === "service";
  if (loads.isFigure && callsService) return { service, hub: boxAt(width / 2, row + THIRD_ROW), proxies: [hub] };
  const side = hub.width / 2 + (width - 3 * hub.width) / 12;
  const isCentral = loads.proxies.length === 1 && !callsService;
  const proxies = loads.proxies.map(({ isSelected }, index) =>
    isCentral && isSelected ? hub : boxAt(index < loads.proxies.length - 1 ? side : width - side, row),
  );
  return { service, hub, proxies };
}

function podRadiusOf({ isFigure }: Loads, isRoomy: boolean): number {
  if (isFigure) return POD_RADIUS.figure;
  return isRoomy ? POD_RADIUS.roomy : POD_RADIUS.cramped;
}

/** Below a Pod are its name, its notes and the goal. */
function textHeightOf(loads: Loads): number {
  const noteCount = Math.max(0, ...loads.pods.map((pod) => notesOf(loads, pod).length));
  return LINE * (1 + noteCount) + (loads.wantsOverload || loads.isFigure ? 0 : GOAL_HEIGHT);
}

function topOfCups({ hides, isFigure, proxies, wantsOverload }: Loads, hub: Box, isRoomy: boolean): number {
  const isRowEmpty = (hides !== undefined || isFigure) && proxies.length === 0;
  // The goal of an overload lies above the cups, where it must clear the sliders' labels.
  const lowGap = wantsOverload ? 16 : 6;
  return hub.y + (isRowEmpty ? 0 : hub.height) + (isRoomy ? 22 : lowGap);
}

function hasHosts({ orders }: Pick<Loads, "orders">): boolean {
  return orders.some(({ path }) => !path.startsWith("/"));
}

export function cupOf({ unit, limit, orders, pods, stream }: Loads, room: Size): Cup {
  if (unit === "orders") {
    const capacity = limit ?? capacityFor(orders.length);
    const isCramped = room.height < CRAMPED_BELOW && capacity % 2 === 0;
    const across = Math.max(2, Math.ceil(capacity / (isCramped ? 2 : CUP_ROWS)));
    const rows = Math.ceil(capacity / across);
    const heapRows =
      isCramped || stream !== undefined ? 1 : 1 + heapSeatOf(Math.max(0, orders.length - capacity - 1)).y;
    const pitch = clamp(Math.min(room.height / (rows + heapRows), room.width / (across + 0.7)), 1, PITCH_MAX);
    return { width: across * pitch, height: rows * pitch, pitch, across, capacity };
  }
  const capacity = limit ?? Math.round(orders.length * 0.66);
  const fullest = Math.max(limit === undefined ? capacity : 1.8 * limit, ...pods.map(({ work }) => work));
  const pitch = Math.min(PITCH_MAX, room.height / fullest);
  const width = hasHosts({ orders })
    ? Math.min(BLOCK_WIDTH.withHost, room.width - 16)
    : Math.min(BLOCK_WIDTH.plain, room.width * 0.6);
  return { width, height: capacity * pitch, pitch, across: 1, capacity };
}

export function podX({ layout }: LoadsScene, pod: string): number {
  return layout.column * (layout.seats.indexOf(pod) + 0.5);
}

/** The middle of an order that has arrived. Failed ones lie in a row above the cups. */
export function seatOf(scene: LoadsScene, order: OrderMark): Point {
  const { floor, cup, width } = scene.layout;
  const { pitch, across, capacity } = cup;
  const { pod, workBefore: below, work } = order;
  if (pod === "") {
    const { x, y } = failurePoint(scene, order);
    const failed = scene.loads.orders.filter((other) => other.pod === "" && failurePoint(scene, other).x === x);
    const step = Math.min(22, width / (failed.length + 1));
    return { x: x + (failed.indexOf(order) - (failed.length - 1) / 2) * step, y };
  }
  const x = podX(scene, pod);
  if (scene.loads.unit !== "orders") return { x, y: floor - (below + work / 2) * pitch };
  if (below < capacity)
    return {
      x: x + ((below % across) - (across - 1) / 2) * pitch,
      y: floor - (Math.floor(below / across) + 0.5) * pitch,
    };
  const heap = heapSeatOf(below - capacity);
  const spacing = scene.loads.stream === undefined ? Math.min(pitch, scene.layout.column / (HEAP_BASE + 0.5)) : pitch;
  return { x: x + heap.x * spacing, y: floor - cup.height - (heap.y + 0.55) * pitch };
}

/** One host can fail while the others are served, so its failures lie beside the proxy, where they cover no cup. */
export function failurePoint(scene: LoadsScene, order?: OrderMark): Point {
  const { loads, layout } = scene;
  const { isFlat, hub, width } = layout;
  const { balancer, port } = boxesOf(layout.entrances, order?.entry);
  if (port !== undefined) return { x: centerOf(port).x, y: port.y + port.height + 12 };
  if (balancer !== undefined) return { x: balancer.x + balancer.width + 28, y: centerOf(balancer).y };
  if (isFlat) return { x: width / 2, y: 12 };
  if (hasHosts(loads)) return { x: (hub.x + hub.width + width) / 2, y: hub.y + 6 };
  return { x: width / 2, y: hub.y + hub.height + (layout.height >= ROOMY_FROM ? 22 : 10) };
}

/** Each row fills from its middle. The result is in faces. */
function heapSeatOf(index: number, row = 0): Point {
  const length = HEAP_BASE - (row % 2);
  if (index >= length) return heapSeatOf(index - length, row + 1);
  return { x: Math.ceil(index / 2) * (index % 2 === 0 ? 1 : -1) + (row % 2) / 2, y: row * 0.85 };
}
