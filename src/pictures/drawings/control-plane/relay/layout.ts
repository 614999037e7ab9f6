// The places are those of a level's switchboard, but the rows are only as high as what the figure shows.
import { type Box, clamp, type Point } from "../../../views/geometry.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { columnsOf } from "../../kit/layout/seats.ts";
import type { Component } from "../switchboard/components.ts";
import { CLIENT_WIDTH } from "../switchboard/layout.ts";
import type { RelayNode, RelayPicture, RelayPod } from "./model.ts";

export interface RelayLayout {
  readonly width: number;
  readonly height: number;
  readonly kubectl: Point;
  /** The lines of text between the name and the robot of a component of the control plane. */
  readonly noteLines: number;
  readonly controlPlane: Box;
  readonly bar: Box;
  readonly stations: readonly RelayStation[];
  readonly trays: readonly RelayTray[];
  /** The row below the nodes, for the users. */
  readonly street: Box;
}

export interface RelayStation extends Point {
  readonly component: Component;
  /** Where the change stands while the component works on it. */
  readonly door: Point;
  readonly node?: string;
}

export interface RelayTray extends Box {
  readonly node: RelayNode;
  /** Whether its stalls are below the robots, for lack of room between them. */
  readonly isStacked: boolean;
  readonly kubelet: Point;
  readonly seats: readonly RelaySeat[];
}

/** A stall, for a Pod that is there or wanted. */
export interface RelaySeat extends Point {
  readonly pod: RelayPod | undefined;
  readonly radius: number;
}

/** Of a robot. */
export const RADIUS = 18;
export const MANIFESTS_HEIGHT = 54;
const NAME_HEIGHT = 21;
/** Between the bar and the robots on either side. The change waits in its middle. */
const DOOR_HEIGHT = 27;
const BAR = { height: 28, inset: 8, wireInset: 12 };
const STREET = { gap: 5, height: 26 };
/** In a tray of this width, the kubelet is far enough in for a straight wire from the bar, even in the first tray. */
const ROOMY_TRAY = 225;
/** Keeps the bend of a wire clear of kubectl's name. */
const BEND_DROP = 7;
const WIDTHS = { kubelet: 60, proxy: 78, stall: 46, stallMax: 84, nodeName: 60 };
/** From the top of a tray. In a narrow one, the stalls are stacked below the robots. */
const TRAY = { robot: RADIUS + 5, seat: 50, height: 92, stackedSeat: 108, stackedHeight: 132 };
const EXTRA_LINES = { cpus: 2.8, heartbeats: 1.2 } as const;
const COLUMNS: readonly Component[] = ["kube-scheduler", "kube-controller-manager", "etcd"];

export function layoutOf(data: RelayPicture, width: number): RelayLayout {
  const { show, phases, hasEtcd } = data;
  const hasTraffic = phases.some(({ requests }) => requests.length > 0);
  // The controller manager has a line for each of its deeds, whether or not the change gets that far.
  const noteLines = 1 + Number(hasTraffic || show === "watches" || show === "count");
  const robotY = (show === "manifests" ? MANIFESTS_HEIGHT : 0) + NAME_HEIGHT + noteLines * LINE + RADIUS;
  const bar = {
    x: CLIENT_WIDTH + BAR.inset,
    y: robotY + RADIUS + DOOR_HEIGHT,
    width: width - CLIENT_WIDTH - 2 * BAR.inset - 1,
    height: BAR.height,
  };
  const y = bar.y + bar.height / 2;
  const controlPlane = { x: CLIENT_WIDTH, y: 1, width: width - CLIENT_WIDTH - 1, height: bar.y + bar.height + 5 };
  const floorY = bar.y + bar.height + DOOR_HEIGHT + 1;
  const trays = traysOf(data, { x: 1, y: floorY, width: width - 2 }, hasTraffic);
  const deciders = COLUMNS.map((component, index): RelayStation => {
    const x = controlPlane.x + (controlPlane.width * (index + 0.5)) / COLUMNS.length;
    return { component, x, y: robotY, door: { x, y: bar.y - DOOR_HEIGHT / 2 } };
  });
  const agents = trays.flatMap((tray): readonly RelayStation[] => {
    const at = (component: Component, x: number): RelayStation => ({
      component,
      node: tray.node.name,
      x,
      y: tray.kubelet.y,
      door: { x: clamp(x, bar.x + BAR.wireInset, bar.x + bar.width - BAR.wireInset), y: floorY - DOOR_HEIGHT / 2 + 1 },
    });
    return [at("kubelet", tray.kubelet.x), ...(hasTraffic ? [at("kube-proxy", rightPlaceOn(tray))] : [])];
  });
  const bottom = floorY + (trays[0]?.height ?? 0);
  const street = { x: 1, y: bottom + STREET.gap, width: width - 2, height: STREET.height };
  return {
    width,
    height: (hasTraffic ? street.y + street.height : bottom) + 1,
    kubectl: { x: CLIENT_WIDTH / 2 - 2, y },
    noteLines,
    controlPlane,
    bar,
    stations: [
      { component: "kube-apiserver", x: bar.x + RADIUS, y, door: { x: bar.x - 13, y } },
      ...deciders.filter(({ component }) => hasEtcd || component !== "etcd"),
      ...agents,
    ],
    trays,
    street,
  };
}

function rightPlaceOn({ x, width }: Box): number {
  return x + width - Math.max(WIDTHS.proxy / 2 + 2, width / 8);
}

function traysOf(data: RelayPicture, floor: Omit<Box, "height">, hasProxy: boolean): readonly RelayTray[] {
  const { nodes, show } = data;
  const boxes = columnsOf({ ...floor, height: 0 }, nodes.length, 6);
  const agentsWidth = WIDTHS.kubelet + (hasProxy ? WIDTHS.proxy : 0);
  const isStacked = hasProxy && agentsWidth + 2 * WIDTHS.stall > (boxes[0]?.width ?? 0);
  const extraHeight = show === "cpus" || show === "heartbeats" ? EXTRA_LINES[show] * LINE : 0;
  return nodes.map((node, index) => {
    const box = { ...floor, ...boxes[index], height: (isStacked ? TRAY.stackedHeight : TRAY.height) + extraHeight };
    const isRoomy = box.width >= ROOMY_TRAY + (hasProxy ? WIDTHS.proxy : 0);
    const inset = isRoomy ? CLIENT_WIDTH + BAR.inset + RADIUS - floor.x : WIDTHS.kubelet / 2 + 1;
    const kubelet = { x: box.x + inset, y: box.y + TRAY.robot };
    const afterKubelet = kubelet.x + WIDTHS.kubelet / 2;
    const isInRow = hasProxy && !isStacked;
    const left = isStacked ? box.x + WIDTHS.nodeName : afterKubelet;
    const right = isInRow ? rightPlaceOn(box) - WIDTHS.proxy / 2 : box.x + box.width - 2;
    const row = { x: (left + right) / 2, y: box.y + (isStacked ? TRAY.stackedSeat : TRAY.seat), width: right - left };
    return { ...box, node, isStacked, kubelet, seats: seatsOf(podsOn(data, node), row) };
  });
}

/** Every node has a stall. On the only node, a Pod that never gets there has one too. */
function podsOn({ pods, nodes }: RelayPicture, { name }: RelayNode): readonly (RelayPod | undefined)[] {
  const own = pods.filter(({ node }) => node === name);
  const isMissing = nodes.length === 1 && !own.some(({ isNew }) => isNew);
  return isMissing || own.length === 0 ? [...own, undefined] : own;
}

function seatsOf(pods: readonly (RelayPod | undefined)[], row: Omit<Box, "height">): readonly RelaySeat[] {
  const pitch = Math.min(WIDTHS.stallMax, row.width / pods.length);
  const radius = Math.min(RADIUS, pitch / 2.75);
  return pods.map((pod, index) => ({ pod, radius, x: row.x + (index - (pods.length - 1) / 2) * pitch, y: row.y }));
}

/** The wire from the middle of the bar's height to a door. */
export function wireTo({ kubectl: { y } }: RelayLayout, door: Point): readonly Point[] {
  return [{ x: door.x, y }, door];
}

/** The rest of the wire, which bends if the robot is beyond the bar's end. */
export function wireFromDoor({ door, x, y }: RelayStation): readonly Point[] {
  if (x === door.x || y === door.y) return [door, { x, y }];
  const bendY = door.y + BEND_DROP;
  return [door, { x: door.x, y: bendY }, { x, y: bendY }, { x, y }];
}
