// The boxes and lines that both layouts of a host are made of.
import type { HostView, InterfaceView, NamespaceView } from "@workbook/engine";
import { placeOf } from "./steps.ts";

export type Point = readonly [x: number, y: number];

export interface Box {
  readonly id: string;
  readonly kind: "host" | "namespace" | "stack" | "bridge" | "interface";
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly label: string;
  /** A second, quieter text: an address, or what kind of thing it is. */
  readonly note: string;
  readonly isDown?: boolean;
  /** The host is drawn upside down, so its name and those of its namespaces are at the bottom. */
  readonly isFlipped?: boolean;
}

export interface Line {
  readonly from: string;
  readonly to: string;
  readonly points: readonly Point[];
  /** `inner` joins the parts of one namespace, and `hidden` does so without being drawn. */
  readonly kind: "link" | "down" | "inner" | "hidden";
}

export interface HostLayout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
  readonly lines: readonly Line[];
  /** Where physical links leave the host. */
  readonly uplinks: readonly Uplink[];
}

export interface Uplink {
  readonly id: string;
  readonly link: string;
  readonly at: Point;
  readonly isOnTop: boolean;
  readonly isDown: boolean;
}

export const PAD = 8;
export const GAP = 6;
export const TITLE = 24;
export const BAR = 22;
const CHARACTER = 6.4;

export function noteOf({ addresses: [first, ...others], isUp, kind }: InterfaceView): string {
  if (first === undefined) return "";
  if (kind === "dummy" && others.length > 0) return `${others.length + 1} addresses`;
  return isUp && others.length > 0 ? `${first} +${others.length}` : first;
}

function labelOf({ name, isUp, kind }: InterfaceView): string {
  const label =
    /^(ethernet|veth|bridge|loopback|dummy)$/.test(kind) || name.includes(kind) ? name : `${name} (${kind})`;
  return isUp || kind === "dummy" ? label : `${label} DOWN`;
}

export function widthOf(device: InterfaceView | undefined): number {
  const length = device === undefined ? 0 : Math.max(labelOf(device).length, noteOf(device).length);
  return Math.max(64, Math.ceil(length * CHARACTER) + 8);
}

export function chip(namespace: string, device: InterfaceView, [x, y]: Point, width: number = widthOf(device)): Box {
  const note = noteOf(device);
  return {
    ...{ id: placeOf(namespace, device.name), kind: "interface", x, y, width, height: note === "" ? 20 : 32 },
    ...{ label: labelOf(device), note, isDown: !device.isUp && device.kind !== "dummy" },
  };
}

export function shown(namespace: NamespaceView): readonly InterfaceView[] {
  const others = namespace.interfaces.filter(({ kind }) => kind !== "loopback");
  return others.length > 0 || namespace.kind === "root" ? others : namespace.interfaces;
}

function middle({ x, width }: Box): number {
  return x + width / 2;
}

export function centerOf(box: Box): Point {
  return [middle(box), box.kind === "namespace" ? box.y + 12 : box.y + box.height / 2];
}

export function uplinkOf({ kind, link, isUp }: InterfaceView, box: Box, isOnTop: boolean): readonly Uplink[] {
  if (kind === "veth" || link === undefined) return [];
  return [{ id: box.id, link, at: centerOf(box), isOnTop, isDown: !isUp }];
}

export const NAMESPACE_NOTES: Readonly<Record<NamespaceView["kind"], string>> = {
  ...{ root: "", pod: "Pod", "system-pod": "Pod" },
  ...{ named: "netns", gone: "deleted" },
};

export function barWidth(bridge: InterfaceView): number {
  return (labelOf(bridge).length + noteOf(bridge).length + 8) * CHARACTER + 12;
}

/** The outline of a host with its name. */
export function frameOf({ name, isUp, moreNamespaces }: HostView, width: number, height: number): Box {
  const [label, note] = [isUp ? name : `${name} DOWN`, moreNamespaces > 0 ? `+${moreNamespaces} more` : ""];
  return { id: `host ${name}`, kind: "host", x: 0, y: 0, width, height, label, note, isDown: !isUp };
}

export interface Connection {
  readonly from: Box;
  readonly to: Box;
  readonly kind: Line["kind"];
  /** `to` is the namespace or the master of an interface, the other end of its veth pair, or the interface below it. */
  readonly role: "owner" | "peer" | "parent";
}

/** Which boxes of a host are joined by a line. */
export function connectionsOf({ namespaces }: HostView, boxes: readonly Box[]): readonly Connection[] {
  const boxOf = (id: string): Box | undefined => boxes.find((box) => box.id === id);
  const ends = namespaces.flatMap((namespace) =>
    namespace.interfaces.flatMap((device) => {
      const box = boxOf(placeOf(namespace.id, device.name));
      return box === undefined ? [] : [{ namespace, device, box }];
    }),
  );
  return ends.flatMap(({ namespace, device, box: from }, index) => {
    const { master, parent, kind, link } = device;
    const peer = kind === "veth" ? ends.slice(index + 1).find((other) => other.device.link === link) : undefined;
    const wanted = [
      [
        "owner",
        boxOf(placeOf(namespace.id, master)),
        namespace.kind === "root" || master !== undefined ? "inner" : "hidden",
      ],
      ["peer", peer?.box, device.isUp && peer?.device.isUp === true ? "link" : "down"],
      ["parent", parent && boxOf(placeOf(parent.namespace, parent.name)), "link"],
    ] as const;
    return wanted.flatMap(([role, to, line]) => (to === undefined ? [] : [{ from, to, role, kind: line }]));
  });
}

/** The same upside down, for a host below its switch. */
export function flipped(layout: HostLayout): HostLayout {
  const axis = layout.height;
  const flip = ([x, y]: Point): Point => [x, axis - y];
  return {
    ...layout,
    boxes: layout.boxes.map((box) => ({ ...box, y: axis - box.y - box.height, isFlipped: true })),
    lines: layout.lines.map((line) => ({ ...line, points: line.points.map(flip) })),
    uplinks: layout.uplinks.map((uplink) => ({ ...uplink, at: flip(uplink.at), isOnTop: true })),
  };
}
