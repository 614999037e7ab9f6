// The way in from outside the cluster. Each node is a tray around its Pods, and has the node ports in its upper edge.
import { type Box, centerOf, clamp, type Point, type Size } from "../../../views/geometry.ts";
import { around, columnsOf } from "../../kit/layout/seats.ts";
import type { Entry, Loads } from "./model.ts";

export interface EntrancesLayout {
  readonly client: Point;
  /** By address. */
  readonly balancers: ReadonlyMap<string, Box>;
  readonly nodes: ReadonlyMap<string, NodeLayout>;
  readonly proxies: readonly Box[];
  /** The cups must stay below this. */
  readonly cupsFrom: number;
}

interface NodeLayout {
  readonly tray: Box;
  /** By number. */
  readonly ports: ReadonlyMap<string, Box>;
}

interface Room {
  readonly size: Size;
  /** The box of a Service in the first row. */
  readonly service: Box;
  readonly isRoomy: boolean;
}

const ROOMY = { edge: 96, portHeight: 38 };
const CRAMPED = { edge: 64, portHeight: 20 };
/** Above the cups, where connections cross from node to node. It grows with the height. */
const GAP = { min: 8, max: 44, fromHeight: 190, share: 0.3 };
const TRAY_MARGIN = 3;
/** The client's name is on its left. */
const CLIENT_X = 80;
const PROXY_GAP = 16;

export function layOutEntrances(loads: Loads, { size, service, isRoomy }: Room): EntrancesLayout | undefined {
  if (loads.entrances === undefined) return undefined;
  const { nodes, ports, balancers } = loads.entrances;
  const { edge, portHeight } = isRoomy ? ROOMY : CRAMPED;
  const gap = clamp((size.height - GAP.fromHeight) * GAP.share, GAP.min, GAP.max);
  const seats = seatsOf(loads).map(({ node }) => node);
  const column = size.width / seats.length;
  const trayOf = (node: string | undefined): Box => ({
    x: column * seats.indexOf(node) + TRAY_MARGIN,
    y: edge,
    width: column * seats.filter((other) => other === node).length - 2 * TRAY_MARGIN,
    height: size.height - edge - 1,
  });
  const portsOf = (tray: Box): NodeLayout["ports"] => {
    const places = columnsOf(
      { ...tray, x: tray.x + TRAY_MARGIN, width: tray.width - 2 * TRAY_MARGIN },
      ports.length,
      4,
    );
    const boxes = places.map((place) =>
      around({ x: centerOf(place).x, y: edge }, Math.min(place.width, service.width), portHeight),
    );
    return new Map(ports.map(({ address }, index) => [address, boxes[index] ?? tray]));
  };
  const { y } = centerOf(service);
  const portsEnd = edge + portHeight / 2;
  const proxyY = portsEnd + PROXY_GAP + service.height / 2;
  return {
    client: { x: balancers.length === 0 ? size.width / 2 : CLIENT_X, y },
    balancers: new Map(
      balancers.map(({ address }, index) => [address, { ...service, x: service.x + index * (service.width + 8) }]),
    ),
    nodes: new Map(nodes.map((node) => [node, { tray: trayOf(node), ports: portsOf(trayOf(node)) }])),
    proxies: loads.proxies.map(({ node }) =>
      around({ x: centerOf(trayOf(node)).x, y: proxyY }, service.width, service.height),
    ),
    cupsFrom: portsEnd + (loads.proxies.length === 0 ? 0 : PROXY_GAP + service.height) + gap,
  };
}

/** The columns, from left to right. Where the nodes are drawn, each has its Pods side by side, or an empty column. */
export function seatsOf({ pods, entrances }: Loads): readonly { readonly pod: string; readonly node?: string }[] {
  const nodes = entrances?.nodes ?? [];
  const placed = nodes.flatMap((node) => {
    const own = pods.filter((pod) => pod.node === node).map(({ name }) => name);
    return (own.length === 0 ? [""] : own).map((pod) => ({ pod, node }));
  });
  return [...placed, ...pods.filter(({ node = "" }) => !nodes.includes(node)).map(({ name }) => ({ pod: name }))];
}

/** The entrances that an order has passed. */
export function boxesOf(
  layout: EntrancesLayout | undefined,
  entry: Entry | undefined,
): Readonly<Record<"balancer" | "port", Box | undefined>> {
  const { balancer = "", node = "", port = "" } = entry ?? {};
  return { balancer: layout?.balancers.get(balancer), port: layout?.nodes.get(node)?.ports.get(port) };
}
