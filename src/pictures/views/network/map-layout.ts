// One host as a graph, laid out by dagre: a card for each network namespace and bridge, and an edge for each veth pair.
// cspell:ignore graphlib multigraph nodesep edgesep ranksep marginx marginy labelpos
import { graphlib, layout } from "@dagrejs/dagre";
import type { HostView, InterfaceView, NamespaceView } from "@workbook/engine";
import type { Box, Point, Size } from "../geometry.ts";
import { widthOf } from "../../drawings/kit/layout/fit.ts";
import { locationIdOf } from "./steps.ts";

export interface HostMap extends Size {
  readonly cards: readonly (Card & Box)[];
  readonly edges: readonly (Edge & { readonly points: readonly Point[]; readonly at: Point })[];
}

interface Card {
  readonly id: string;
  readonly kind: NamespaceView["kind"] | "bridge";
  readonly title: string;
  readonly rows: readonly { readonly text: string; readonly isAddress?: true; readonly isDown?: boolean }[];
  readonly isDown: boolean;
  /** The ids of the packet locations that it represents: a namespace, or an interface in one. */
  readonly places: readonly string[];
}

interface Edge {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly isDown: boolean;
  readonly places: readonly string[];
}

interface LinkEnd {
  readonly namespace: NamespaceView;
  readonly device: InterfaceView;
}

export const TEXT_ROW_HEIGHT = 15;
const ADDRESSES_MAX = 4;

export function layOutHost(host: HostView): HostMap {
  const ends = host.namespaces.flatMap((namespace) => namespace.interfaces.map((device) => ({ namespace, device })));
  const cards = host.namespaces.flatMap((namespace) => cardsOf(namespace, ends));
  const joined = ends
    .flatMap((end, index) => edgesOf(end, ends.slice(index + 1), ends))
    .filter(({ from, to }) => from !== to && [from, to].every((id) => cards.some((card) => card.id === id)));
  // The host's own namespace is at the bottom, and a switch or a router is below its neighbors.
  const switches = ends.filter(({ device }) => device.kind === "bridge").map(({ namespace }) => namespace.id);
  const [root = "", ...others] = host.namespaces.map(({ id }) => id);
  const linksOf = (id: string): number => joined.filter(({ from, to }) => from === id || to === id).length;
  const routersFirst = others.toSorted((a, b) => linksOf(b) - linksOf(a));
  const { edges, bases } = orientEdges(joined, [root, ...switches, ...routersFirst]);
  const graph = new graphlib.Graph({ multigraph: true }).setGraph({
    nodesep: 8,
    edgesep: 14,
    ranksep: 26,
    marginx: 2,
    marginy: 10,
  });
  for (const { id, title, rows } of cards) {
    const width = Math.max(widthOf(title, "bold", "large"), ...rows.map(({ text }) => widthOf(text, "code", "large")));
    graph.setNode(id, { width: width + 12, height: (rows.length + 1) * TEXT_ROW_HEIGHT + 9 });
  }
  for (const [index, { from, to, label }] of edges.entries())
    graph.setEdge(
      from,
      to,
      { width: widthOf(label, "code", "large"), height: label === "" ? 0 : TEXT_ROW_HEIGHT, labelpos: "c" },
      String(index),
    );
  for (const base of bases.slice(1)) graph.setEdge(base, root, {}, "above");
  layout(graph);
  const { width, height } = graph.graph() as Size;
  return {
    width,
    height,
    cards: cards.map((card) => {
      const box = graph.node(card.id) as Box;
      return { ...card, width: box.width, height: box.height, x: box.x - box.width / 2, y: box.y - box.height / 2 };
    }),
    edges: edges.map((edge, index) => {
      const {
        points,
        x = 0,
        y = 0,
      } = graph.edge(edge.from, edge.to, String(index)) as Partial<Point> & { readonly points: readonly Point[] };
      return { ...edge, points, at: { x, y } };
    }),
  };
}

function isPort({ namespace, device }: LinkEnd): boolean {
  return namespace.interfaces.some(({ name, kind }) => name === device.master && kind === "bridge");
}

function cardIdOf(end: LinkEnd): string {
  return locationIdOf(end.namespace.id, isPort(end) ? end.device.master : "");
}

function isPeer(end: LinkEnd, other: LinkEnd): boolean {
  return end.device.kind === "veth" && end.device !== other.device && end.device.link === other.device.link;
}

function rowsOf({ addresses }: InterfaceView): Card["rows"] {
  const shown =
    addresses.length > ADDRESSES_MAX
      ? [...addresses.slice(0, ADDRESSES_MAX - 1), `+${addresses.length - ADDRESSES_MAX + 1}`]
      : addresses;
  return shown.map((text) => ({ text, isAddress: true }));
}

function nameOf({ name, kind, isUp }: InterfaceView): string {
  const label =
    /^(ethernet|veth|bridge|loopback|dummy)$/.test(kind) || name.includes(kind) ? name : `${name} (${kind})`;
  return isUp || kind === "dummy" ? label : `${label} DOWN`;
}

/** The end of a veth pair is only named on its edge, unless it has an address, is a Pod's own, or has no edge. */
function isListed(end: LinkEnd, ends: readonly LinkEnd[]): boolean {
  const { namespace, device } = end;
  if (device.kind === "loopback") return device.addresses.length > 1 || namespace.interfaces.length === 1;
  const peer = ends.find((other) => isPeer(end, other));
  if (peer === undefined || cardIdOf(peer) === cardIdOf(end)) return device.kind !== "bridge";
  return device.addresses.length > 0 || (namespace.kind !== "root" && !isPort(end));
}

function cardsOf(namespace: NamespaceView, ends: readonly LinkEnd[]): readonly Card[] {
  const localEnds = ends.filter((end) => end.namespace === namespace);
  const cardOf = (id: string): Pick<Card, "id" | "rows" | "places"> => {
    const attached = localEnds.filter((end) => cardIdOf(end) === id && end.device.kind !== "bridge");
    const rows = attached
      .filter((end) => isListed(end, ends))
      .flatMap(({ device }) => {
        const name = nameOf(device) + (device.master === undefined || id !== namespace.id ? "" : ` → ${device.master}`);
        return [{ text: name, isDown: !device.isUp && device.kind !== "dummy" }, ...rowsOf(device)];
      });
    return { id, rows, places: [id, ...attached.map(({ device }) => locationIdOf(namespace.id, device.name))] };
  };
  const bridges = namespace.interfaces
    .filter(({ kind }) => kind === "bridge")
    .map((device): Card => {
      const card = cardOf(locationIdOf(namespace.id, device.name));
      return {
        ...card,
        kind: "bridge",
        title: nameOf(device),
        rows: [...rowsOf(device), ...card.rows],
        isDown: !device.isUp,
      };
    });
  return [{ ...cardOf(namespace.id), kind: namespace.kind, title: titleOf(namespace), isDown: false }, ...bridges];
}

function titleOf({ name, kind }: NamespaceView): string {
  if (kind === "named") return `netns ${name}`;
  return name.length > 12 && kind !== "root" ? `${name.slice(0, 5)}…${name.slice(-5)}` : name;
}

function edgesOf(end: LinkEnd, later: readonly LinkEnd[], ends: readonly LinkEnd[]): readonly Edge[] {
  const { namespace, device } = end;
  const { parent } = device;
  const from = cardIdOf(end);
  const plain = { isDown: !device.isUp, places: [locationIdOf(namespace.id, device.name)] };
  if (device.kind === "bridge")
    return [{ ...plain, from: locationIdOf(namespace.id, device.name), to: namespace.id, label: "" }];
  if (parent !== undefined) return [{ ...plain, from, to: parent.namespace, label: `${device.name} ↔ ${parent.name}` }];
  const peer = later.find((other) => isPeer(end, other));
  if (peer === undefined) return [];
  // The only interface on a card needs no name on its edge.
  const isObvious = (side: LinkEnd): boolean =>
    isListed(side, ends) &&
    ends.filter((other) => cardIdOf(other) === cardIdOf(side) && isListed(other, ends)).length === 1;
  const label = [peer, end]
    .filter((side) => !isObvious(side))
    .map((side) => (isListed(side, ends) ? side.device.name : nameOf(side.device)))
    .join(" ↔ ");
  const places = [end, peer].map((side) => locationIdOf(side.namespace.id, side.device.name));
  return [{ from, to: cardIdOf(peer), label, places, isDown: !device.isUp || !peer.device.isUp }];
}

/**
 * Directs each edge toward the base of its connected component, by breadth-first search. A component's base is its
 * first member in `ids`.
 */
function orientEdges(
  edges: readonly Edge[],
  ids: readonly string[],
): { readonly edges: readonly Edge[]; readonly bases: readonly string[] } {
  const depths = new Map<string, number>();
  const bases = ids.filter((base) => {
    if (depths.has(base)) return false;
    depths.set(base, 0);
    for (const [id, depth] of depths)
      for (const { from, to } of edges) {
        if (from === id && !depths.has(to)) depths.set(to, depth + 1);
        if (to === id && !depths.has(from)) depths.set(from, depth + 1);
      }
    return true;
  });
  const isUpward = ({ from, to }: Edge): boolean => (depths.get(from) ?? 0) < (depths.get(to) ?? 0);
  return { bases, edges: edges.map((edge) => (isUpward(edge) ? { ...edge, from: edge.to, to: edge.from } : edge)) };
}
