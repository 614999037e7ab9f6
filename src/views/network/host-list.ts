// A host that is too wide for columns: its interfaces as an indented list below its network stack, with each namespace beside the veth pair that leads to it.
import type { HostView, InterfaceView, NamespaceView } from "@workbook/engine";
import {
  BAR,
  barWidth,
  type Box,
  centerOf,
  chip,
  type Connection,
  connectionsOf,
  frameOf,
  GAP,
  type HostLayout,
  type Line,
  NAMESPACE_NOTES,
  PAD,
  type Point,
  shown,
  TITLE,
  uplinkOf,
  widthOf,
} from "./parts.ts";
import { placeOf } from "./steps.ts";

const INDENT = 14;
const CHIP = 32;
const LANE = 7;

interface Row {
  readonly device: InterfaceView;
  readonly x: number;
}

/** Ports follow their bridge or bond, one step further in. */
function rowsOf(devices: readonly InterfaceView[], master: string | undefined, x: number): readonly Row[] {
  const masterOf = (device: InterfaceView): string | undefined =>
    devices.find(({ name }) => name === device.master)?.name;
  return devices
    .filter((device) => masterOf(device) === master)
    .toSorted((one, other) => Number(one.kind === "ethernet") - Number(other.kind === "ethernet"))
    .flatMap((device) => [{ device, x }, ...rowsOf(devices, device.name, x + INDENT)]);
}

/** A namespace's box, followed by those of its interfaces. */
function namespaceBoxes(namespace: NamespaceView, [x, y]: Point, width: number): readonly Box[] {
  const { id, name: label, kind } = namespace;
  const chips = shown(namespace).map((device, index) => ({
    ...chip(id, device, [x + 3, y + 23 + index * (CHIP + 3)], width - 6),
    height: CHIP,
  }));
  const height = 23 + chips.length * (CHIP + 3);
  return [{ id, kind: "namespace", x, y, width, height, label, note: NAMESPACE_NOTES[kind] }, ...chips];
}

/** Whether a namespace is used as a switch. It is listed like the host itself, with the other namespaces beside its ports. */
export function isSwitch({ interfaces }: NamespaceView): boolean {
  return interfaces.some(({ kind }) => kind === "bridge");
}

function arePeers(one: InterfaceView): (other: InterfaceView) => boolean {
  return (other) => one.kind === "veth" && other.link === one.link;
}

function bottomOf(boxes: readonly Box[]): number {
  return Math.max(TITLE + BAR, ...boxes.map(({ y, height }) => y + height));
}

/** A bridge with an address is too wide for one line in the left column of a switch. */
function rowBox({ id, kind }: NamespaceView, { device, x }: Row, y: number): Box {
  const box = chip(id, device, [x, y]);
  const isBar = device.kind === "bridge" && (kind === "root" || box.note === "");
  return isBar ? { ...box, kind: "bridge", width: barWidth(device), height: BAR } : box;
}

function boxesOf(root: NamespaceView, namespaces: readonly NamespaceView[]): readonly Box[] {
  const rowsIn = (owner: NamespaceView): readonly Row[] =>
    rowsOf(shown(owner), undefined, PAD + INDENT + (owner === root ? 0 : 4));
  const switches = namespaces.filter(isSwitch);
  const ends = rowsIn(root).filter(({ device }) => device.kind === "veth");
  const edges = [
    ...ends.map((row) => rowBox(root, row, 0)),
    ...switches.flatMap((owner) => rowsIn(owner).map((row) => rowBox(owner, row, 0))),
  ].map(({ x, width }) => x + width);
  const left = Math.max(PAD + INDENT, ...edges) + INDENT + 4;
  const waiting = new Set(namespaces.filter((one) => !isSwitch(one)));
  const width = Math.max(136, ...[...waiting].flatMap(shown).map((device) => widthOf(device) + 6));
  const boxes: Box[] = [];
  const place = (namespace: NamespaceView, y: number): readonly Box[] => {
    waiting.delete(namespace);
    return namespaceBoxes(namespace, [left, y], width);
  };
  const list = (owner: NamespaceView, top: number): void => {
    for (const row of rowsIn(owner)) {
      const y = Math.max(top, bottomOf(boxes) + GAP);
      const own = rowBox(owner, row, y);
      const namespace = [...waiting].find(({ interfaces }) => interfaces.some(arePeers(row.device)));
      const beside = namespace === undefined ? [] : place(namespace, y);
      const peer = (namespace && beside[1 + shown(namespace).findIndex(arePeers(row.device))]) ?? own;
      boxes.push({ ...own, y: centerOf(peer)[1] - own.height / 2 }, ...beside);
    }
  };
  for (const owner of switches) {
    const [x, y] = [PAD + INDENT, bottomOf(boxes) + GAP];
    list(owner, y + 23);
    const size = { width: left - INDENT - x, height: bottomOf(boxes) + 4 - y };
    boxes.push({
      id: owner.id,
      kind: "namespace",
      x,
      y,
      ...size,
      label: owner.name,
      note: NAMESPACE_NOTES[owner.kind],
    });
  }
  for (const namespace of waiting)
    if (!ends.some(({ device }) => namespace.interfaces.some(arePeers(device))))
      boxes.push(...place(namespace, bottomOf(boxes) + GAP));
  list(root, 0);
  return boxes;
}

export function layOutList(host: HostView, root: NamespaceView, namespaces: readonly NamespaceView[]): HostLayout {
  const listed = boxesOf(root, namespaces);
  const right = Math.max(PAD + 196, ...listed.map(({ x, width }) => x + width));
  const bar = { x: PAD, y: TITLE, width: right - PAD, height: BAR };
  const stack: Box = { id: root.id, kind: "stack", ...bar, label: "", note: "root netns: routes, netfilter" };
  // Lines between rows, and uplinks, each get a lane to the right of all boxes.
  let lane = right;
  const route = ({ from, to, role }: Connection): readonly Point[] => {
    const [start, end] = [centerOf(from), centerOf(to)];
    if (start[1] === end[1] || to.kind === "namespace") return [start, end];
    const x = role === "owner" && from.x > to.x ? from.x - INDENT / 2 : (lane += LANE);
    return [start, [x, start[1]], [x, end[1]], end];
  };
  const lines = connectionsOf(host, [stack, ...listed]).map((one): Line => ({
    from: one.from.id,
    to: one.to.id,
    kind: one.kind,
    points: route(one),
  }));
  const ports = shown(root)
    .flatMap((device) => {
      const box = listed.find(({ id }) => id === placeOf(root.id, device.name));
      return box === undefined ? [] : uplinkOf(device, box, false);
    })
    .toReversed()
    .map((uplink) => {
      const at: Point = [(lane += LANE), uplink.at[1]];
      const id = `${uplink.id} uplink`;
      lines.push({ from: uplink.id, to: id, kind: uplink.isDown ? "down" : "link", points: [uplink.at, at] });
      return { ...uplink, id, at };
    });
  const [width, height] = [lane + PAD, bottomOf(listed) + PAD];
  return { width, height, boxes: [frameOf(host, width, height), stack, ...listed], lines, uplinks: ports };
}
