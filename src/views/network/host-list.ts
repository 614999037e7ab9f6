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

function boxesOf(root: NamespaceView, namespaces: readonly NamespaceView[]): readonly Box[] {
  const rows = rowsOf(shown(root), undefined, PAD + INDENT);
  const ends = rows.filter(({ device }) => device.kind === "veth");
  const left = Math.max(PAD + INDENT, ...ends.map(({ device, x }) => x + widthOf(device))) + INDENT;
  const width = Math.max(136, ...namespaces.flatMap(shown).map((device) => widthOf(device) + 6));
  const waiting = new Set(namespaces);
  const boxes: Box[] = [];
  let y = TITLE + BAR + GAP + 2;
  const place = (namespace: NamespaceView): readonly Box[] => {
    waiting.delete(namespace);
    return namespaceBoxes(namespace, [left, y], width);
  };
  const addRow = (row: readonly Box[]): void => {
    boxes.push(...row);
    y = Math.max(...row.map((box) => box.y + box.height)) + GAP;
  };
  const isPeerOf = (one: InterfaceView) => (other: InterfaceView) => one.kind === "veth" && other.link === one.link;
  for (const namespace of namespaces)
    if (!ends.some(({ device }) => namespace.interfaces.some(isPeerOf(device)))) addRow(place(namespace));
  for (const { device, x } of rows) {
    const own = chip(root.id, device, [x, y]);
    const namespace = [...waiting].find(({ interfaces }) => interfaces.some(isPeerOf(device)));
    if (namespace !== undefined) {
      const beside = place(namespace);
      const peer = beside[1 + shown(namespace).findIndex(isPeerOf(device))] ?? own;
      addRow([{ ...own, y: centerOf(peer)[1] - own.height / 2 }, ...beside]);
    } else addRow([device.kind === "bridge" ? { ...own, kind: "bridge", width: barWidth(device), height: BAR } : own]);
  }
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
  const [width, height] = [lane + PAD, Math.max(TITLE + BAR, ...listed.map(({ y, height: own }) => y + own)) + PAD];
  return { width, height, boxes: [frameOf(host, width, height), stack, ...listed], lines, uplinks: ports };
}
