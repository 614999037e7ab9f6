// Where the parts of one host go. From top to bottom: its namespaces, the host's ends of their veth pairs, bridges, the host's own network stack, and its uplinks.
import type { HostView, InterfaceView, NamespaceView } from "@workbook/engine";
import {
  BAR,
  barWidth,
  type Box,
  centerOf,
  chip,
  connectionsOf,
  flipped,
  frameOf,
  GAP,
  type HostLayout,
  type Line,
  NAMESPACE_NOTES,
  noteOf,
  PAD,
  type Point,
  shown,
  TITLE,
  uplinkOf,
  widthOf,
} from "./parts.ts";
import { isSwitch, layOutList } from "./host-list.ts";

const ROW_GAP = 14;

interface Column {
  readonly namespace: NamespaceView | undefined;
  readonly device: InterfaceView | undefined;
  /** The other end of its veth pair, where that is in the root namespace. */
  readonly peer: InterfaceView | undefined;
  /** The bridge without ports that this column makes room for. */
  readonly idle?: string;
}

const EMPTY_COLUMN: Column = { namespace: undefined, device: undefined, peer: undefined };

/** `isAbove` says which links pass directly above the host. Uplinks to those are drawn at the top. A host that is too wide becomes a list. */
export function layOutHost(host: HostView, isAbove: (link: string) => boolean, widthMax: number): HostLayout {
  const [root, ...namespaces] = host.namespaces;
  if (root === undefined) return { width: 0, height: 0, boxes: [], lines: [], uplinks: [] };
  const isPlain = namespaces.length === 0 && root.interfaces.every(({ kind }) => /^(ethernet|loopback)$/.test(kind));
  const columns = isPlain ? layOutPlain(host, root, isAbove) : layOutNode(host, root, namespaces);
  // The picture may shrink a little before its text gets too small.
  const isFitting = columns.width * 0.9 <= widthMax && !namespaces.some(isSwitch);
  if (isPlain && isFitting) return columns;
  const layout = isFitting ? columns : layOutList(host, root, inLine(namespaces));
  return layout.uplinks.length > 0 && layout.uplinks.every(({ link }) => isAbove(link)) ? flipped(layout) : layout;
}

/** A line between two boxes: straight where one is above the other, with two bends otherwise. */
function join(from: Box, to: Box, kind: Line["kind"]): Line {
  const [[fromX, fromY], [toX, toY]] = [centerOf(from), centerOf(to)];
  const line = { from: from.id, to: to.id, kind };
  const isOver = (x: number, box: Box): boolean => x > box.x + 4 && x < box.x + box.width - 4;
  const x = from.width <= to.width ? (isOver(fromX, to) ? fromX : undefined) : isOver(toX, from) ? toX : undefined;
  const point = (across: number, down: number): Point => [across, down];
  if (x !== undefined && fromY !== toY) return { ...line, points: [point(x, fromY), point(x, toY)] };
  const upper = from.y <= to.y ? from : to;
  const bend =
    upper.y + upper.height + (from.y === to.y ? 9 + Math.min(8, Math.floor(Math.abs(toX - fromX) / 150) * 4) : 8);
  return { ...line, points: [point(fromX, fromY), point(fromX, bend), point(toX, bend), point(toX, toY)] };
}

/** A host without namespaces: a router, or a machine outside the cluster. */
function layOutPlain(host: HostView, root: NamespaceView, isAbove: (link: string) => boolean): HostLayout {
  const devices = shown(root);
  const sides = [true, false].map((isOnTop) => devices.filter(({ link = "" }) => isAbove(link) === isOnTop));
  const [top = [], bottom = []] = sides;
  const rowWidth = (row: readonly InterfaceView[]): number => row.reduce((sum, one) => sum + widthOf(one) + GAP, -GAP);
  const width = Math.max(...sides.map(rowWidth), root.name.length * 8 + 12, 84) + 2 * PAD;
  const stackY = top.length > 0 ? PAD + 32 + 10 : PAD;
  const height = stackY + BAR + (bottom.length > 0 ? 10 + 32 : 0) + PAD;
  const stack: Box = {
    ...{ id: root.id, kind: "stack", x: PAD, y: stackY, width: width - 2 * PAD, height: BAR },
    ...{ label: host.isUp ? root.name : `${root.name} DOWN`, note: "" },
  };
  const placed = sides.flatMap((row, side) =>
    row.map((device, index) => {
      const x = (width - rowWidth(row)) / 2 + rowWidth(row.slice(0, index)) + GAP;
      return { device, isOnTop: side === 0, box: chip(root.id, device, [x, side === 0 ? PAD : stackY + BAR + 10]) };
    }),
  );
  const frame: Box = { id: `host ${host.name}`, kind: "host", x: 0, y: 0, width, height, label: "", note: "" };
  return {
    ...{ width, height, boxes: [{ ...frame, isDown: !host.isUp }, stack, ...placed.map(({ box }) => box)] },
    lines: placed.map(({ box }) => join(box, stack, "inner")),
    uplinks: placed.flatMap(({ device, box, isOnTop }) => uplinkOf(device, box, isOnTop)),
  };
}

function isPeerIn({ interfaces }: NamespaceView, { kind, link }: InterfaceView): boolean {
  return kind === "veth" && interfaces.some((one) => one.link === link);
}

/** Namespaces that are connected directly follow one another, beginning at one end. */
function inLine(namespaces: readonly NamespaceView[]): readonly NamespaceView[] {
  const neighboursOf = (own: NamespaceView): readonly NamespaceView[] =>
    namespaces.filter((one) => one !== own && own.interfaces.some((device) => isPeerIn(one, device)));
  const ordered = new Set<NamespaceView>();
  const visit = (namespace: NamespaceView): void => {
    if (ordered.has(namespace)) return;
    ordered.add(namespace);
    neighboursOf(namespace).forEach(visit);
  };
  [...namespaces.filter((one) => neighboursOf(one).length < 2), ...namespaces].forEach(visit);
  return [...ordered];
}

function columnsOf(root: NamespaceView, namespaces: readonly NamespaceView[]): readonly Column[] {
  const ends = root.interfaces.filter(({ kind }) => kind === "veth");
  const ordered = inLine(namespaces);
  const groups = ordered.map((namespace, index): readonly Column[] => {
    // An interface is on the side of the namespace that it leads to.
    const sideOf = (device: InterfaceView): number => {
      const other = ordered.findIndex((one) => one !== namespace && isPeerIn(one, device));
      return other < 0 ? 0 : 1 / (other - index);
    };
    const devices = shown(namespace).toSorted((one, other) => sideOf(one) - sideOf(other));
    if (devices.length === 0) return [{ namespace, device: undefined, peer: undefined }];
    return devices.map((device) => ({ namespace, device, peer: ends.find(({ link }) => link === device.link) }));
  });
  const loose = ends.filter((end) => !groups.flat().some(({ peer }) => peer === end));
  const all = [...groups, ...loose.map((peer) => [{ ...EMPTY_COLUMN, peer }])];
  // The ports of one bridge stay next to each other.
  const bridgeOf = (group: readonly Column[]): string => group.find(({ peer }) => peer?.master)?.peer?.master ?? "";
  const bridges = [...new Set(all.map(bridgeOf))];
  return all.toSorted((one, other) => bridges.indexOf(bridgeOf(one)) - bridges.indexOf(bridgeOf(other))).flat();
}

/** The width of things side by side, with a gap after each. */
function sum(widths: readonly number[]): number {
  return widths.reduce((total, one) => total + one + GAP, 0);
}

/** Where one of them begins when they are centred. */
function leftOf(widths: readonly number[], index: number, room: number): number {
  return PAD + (room - sum(widths) + GAP) / 2 + sum(widths.slice(0, index));
}

interface Grid {
  readonly columns: readonly Column[];
  readonly widths: readonly number[];
  readonly inner: number;
}

function portsOf(bridge: InterfaceView, columns: readonly Column[]): readonly number[] {
  return columns.flatMap(({ peer, idle }, at) => ((idle ?? peer?.master) === bridge.name ? [at] : []));
}

/** A veth pair that ends in the host's own stack passes the row of bridges, so each bridge must then fit below its own columns. */
function gridOf(root: NamespaceView, namespaces: readonly NamespaceView[]): Omit<Grid, "inner"> {
  const used = columnsOf(root, namespaces);
  const isPassed = used.some(({ peer }) => peer !== undefined && peer.master === undefined);
  const bridges = isPassed ? root.interfaces.filter(({ kind }) => kind === "bridge") : [];
  const idle = bridges.filter((bridge) => portsOf(bridge, used).length === 0);
  const columns = [...used, ...idle.map(({ name }) => ({ ...EMPTY_COLUMN, idle: name }))];
  const widths = columns.map(({ device, peer }, index) => {
    const bridge = bridges.find((one) => portsOf(one, columns).includes(index));
    const share = bridge === undefined ? 0 : barWidth(bridge) / portsOf(bridge, columns).length;
    return Math.max(widthOf(device) + 6, widthOf(peer), 88, share);
  });
  return { columns, widths };
}

/** Each bridge spans its ports, as far as the others leave room. */
function bridgeBoxes(root: NamespaceView, { columns, widths, inner }: Grid, y: number): readonly Box[] {
  const placeOf = (bridge: InterfaceView): number => portsOf(bridge, columns)[0] ?? columns.length;
  const bridges = root.interfaces
    .filter(({ kind }) => kind === "bridge")
    .toSorted((one, other) => placeOf(one) - placeOf(other));
  let free = PAD;
  return bridges.map((bridge, index) => {
    const ports = portsOf(bridge, columns);
    const [first = 0, last = first] = [ports[0], ports.at(-1)];
    const span = ports.length === 0 ? 0 : sum(widths.slice(first, last + 1)) - GAP;
    const room = PAD + inner - sum(bridges.slice(index + 1).map(barWidth));
    const width = Math.min(Math.max(span, barWidth(bridge)), room - free);
    const x = Math.max(free, Math.min(leftOf(widths, first, inner) - (width - span) / 2, room - width));
    free = x + width + GAP;
    return { ...chip(root.id, bridge, [x, y], width), kind: "bridge", height: BAR };
  });
}

function layOutNode(host: HostView, root: NamespaceView, namespaces: readonly NamespaceView[]): HostLayout {
  const { columns, widths } = gridOf(root, namespaces);
  const bridges = root.interfaces.filter(({ kind }) => kind === "bridge");
  const lower = shown(root).filter(({ kind }) => kind !== "veth" && kind !== "bridge");
  // Lines from a macvlan interface to its parent pass to the right of the bars.
  const lane = namespaces.some(({ interfaces }) => interfaces.some(({ parent }) => parent !== undefined)) ? 12 : 0;
  const inner = Math.max(sum(widths), sum(lower.map(widthOf)), sum(bridges.map(barWidth)), 202) - GAP;
  const left = (all: readonly number[], index: number): number => leftOf(all, index, inner);
  const endsY = TITLE + (namespaces.length > 0 ? 58 + ROW_GAP + 2 : 0);
  const endHeight = Math.max(0, ...columns.map(({ peer }) => (peer === undefined ? 0 : noteOf(peer) === "" ? 20 : 32)));
  const bridgeY = endsY + (endHeight > 0 ? endHeight + ROW_GAP : 0);
  const stackY = bridgeY + (bridges.length > 0 ? BAR + ROW_GAP : 0);
  const lowerY = stackY + BAR + ROW_GAP - 2;
  const boxes: Box[] = [];
  for (const [index, { namespace, device, peer }] of columns.entries()) {
    const [x, width = 0] = [left(widths, index), widths[index]];
    if (namespace !== undefined && columns[index - 1]?.namespace !== namespace) {
      const own = widths.filter((_, at) => columns[at]?.namespace === namespace);
      const [label, note] = [namespace.name, NAMESPACE_NOTES[namespace.kind]];
      boxes.push({ id: namespace.id, kind: "namespace", x, y: TITLE, width: sum(own) - GAP, height: 58, label, note });
    }
    if (namespace !== undefined && device !== undefined)
      boxes.push({ ...chip(namespace.id, device, [x + 3, TITLE + 23], width - 6), height: 32 });
    if (peer !== undefined) boxes.push(chip(root.id, peer, [x + (width - widthOf(peer)) / 2, endsY]));
  }
  boxes.push(...bridgeBoxes(root, { columns, widths, inner }, bridgeY));
  const bar = { x: PAD, y: stackY, width: inner, height: BAR };
  boxes.push({ id: root.id, kind: "stack", ...bar, label: "", note: "root netns: routes, netfilter" });
  const lowerBoxes = lower.map((one, index) => chip(root.id, one, [left(lower.map(widthOf), index), lowerY]));
  const [width, height] = [inner + 2 * PAD + lane, lowerY + (lower.length > 0 ? 32 + PAD : -4)];
  const frame = frameOf(host, width, height);
  const all = [frame, ...boxes, ...lowerBoxes];
  const uplinks = lower.flatMap((one, index) => uplinkOf(one, lowerBoxes[index] ?? frame, false));
  const lines = connectionsOf(host, all).map(({ from, to, kind, role }) =>
    role === "parent" && from.y !== to.y ? around(from, to, width - PAD - lane / 3) : join(from, to, kind),
  );
  return { width, height, boxes: all, lines, uplinks };
}

function around(from: Box, to: Box, laneX: number): Line {
  const [[x, y], end] = [centerOf(from), centerOf(to)];
  const bend = from.y + from.height + 11;
  const points: readonly Point[] = [[x, y], [x, bend], [laneX, bend], [laneX, end[1]], end];
  return { from: from.id, to: to.id, kind: "link", points };
}
