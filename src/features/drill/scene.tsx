// The upper part of the drill's picture: requests go through the Service to the Pods on their nodes.
import type { ReactNode } from "react";
import { ServiceCapsule } from "../../pictures/drawings/kit/shapes/capsule.tsx";
import type { DrillStory, StoryNode, StoryPod } from "../../kinds/drill/protocol.ts";
import { valueAt } from "../../runtime/protocol/series.ts";
import { drillText } from "./text/drill.ts";
import { mix } from "../../pictures/drawings/kit/layout/motion.ts";
import { Badge, Laptop, Pod, Request } from "../../pictures/drawings/kit/shapes/shapes.tsx";
import { type Box, type Curve, pathOf, type Point, pointAlong } from "../../pictures/views/geometry.ts";
import { NodeTray } from "../../pictures/drawings/kit/cluster/node-tray.tsx";
import { fit, widthOf } from "../../pictures/drawings/kit/layout/fit.ts";

interface Props {
  readonly story: DrillStory;
  readonly width: number;
  readonly at: number;
  readonly share: number;
}

interface Seat extends Point {
  readonly pod: StoryPod;
  readonly width: number;
  /** When the Pod takes the seat, and when the next one does. */
  readonly from: number;
  readonly until: number;
}

const SERVICE = { y: 18, height: 28, padding: 14, baseline: 4.5, nameShare: 1 / 3, crossGap: 6 };
const CLIENT = { x: 26, right: 50 };
const ICON_SCALE = 0.8;
const COUNTERS = { y: 52, inset: 2 };
const TRAY = { top: 64, height: 86, gap: 8, margin: 1, padding: 2 };
/** A Pod shows its version from a radius on, and its state from a width of its seat. */
const POD = { y: 25, radiusMax: 19, versionFrom: 17, versionY: 4, stateFrom: 52, stateY: 33 };
/** Its position is in radii from the Pod's center. */
const POD_CROSS = { x: 0.8, y: -0.7, scale: 0.75 };
/** The heights of the control points of the curve from the Service to a Pod. */
const BEND = { leaving: 52, arriving: 44 };
/** How often a dot travels its line in a replay, and how far it is ahead of its neighbor. */
const DOT = { trips: 14, lead: 0.37 };
/** One for each zone. */
const COLUMNS = 3;

/** A further row of nodes is drawn only if it has a Pod at some time. */
function shownNodes({ nodes, pods }: DrillStory): readonly StoryNode[] {
  const rowOf = (index: number): number => Math.floor(index / COLUMNS);
  const used = new Set(pods.map(({ node }) => rowOf(nodes.findIndex(({ name }) => name === node))));
  return nodes.filter((_, index) => used.has(rowOf(index)));
}

export function sceneHeight(story: DrillStory): number {
  return TRAY.top + Math.ceil(shownNodes(story).length / COLUMNS) * (TRAY.height + TRAY.gap);
}

export function Scene({ story, width, at, share }: Props): ReactNode {
  const trayWidth = (width - 2 * TRAY.margin - (COLUMNS - 1) * TRAY.gap) / COLUMNS;
  const trays = shownNodes(story).map((node, index) => {
    const x = TRAY.margin + (index % COLUMNS) * (trayWidth + TRAY.gap);
    const y = TRAY.top + Math.floor(index / COLUMNS) * (TRAY.height + TRAY.gap);
    return { node, box: { x, y, width: trayWidth, height: TRAY.height } };
  });
  const seats = trays.flatMap(({ node, box }) =>
    seatsIn(
      box,
      story.pods.filter((pod) => pod.node === node.name),
    ),
  );
  const hasVersions = story.pods.some(({ isNew }) => isNew);
  return (
    <>
      {trays.map(({ node, box }) => (
        <Node key={node.name} node={node} box={box} at={at} />
      ))}
      {seats.map((seat, index) => (
        <Route
          key={index}
          from={{ x: width / 2, y: SERVICE.y + SERVICE.height / 2 }}
          seat={seat}
          at={at}
          phase={share * DOT.trips + index * DOT.lead}
        />
      ))}
      <Entrance story={story} width={width} at={at} share={share} />
      {seats.map((seat, index) => (
        <SeatedPod key={index} seat={seat} at={at} hasVersions={hasVersions} />
      ))}
    </>
  );
}

/** A Pod keeps its seat for as long as it exists or gets requests. Its outline stays until a later Pod takes the seat. */
function seatsIn(box: Box, pods: readonly StoryPod[]): readonly Seat[] {
  const freeFrom: number[] = [];
  const placed = pods.map((pod) => {
    const [from = 0] = pod.states.find(([, state]) => state !== "absent" && state !== "waiting") ?? [];
    const free = freeFrom.findIndex((time) => time <= from);
    const index = free < 0 ? freeFrom.length : free;
    freeFrom[index] = leavesAt(pod);
    return { pod, index, from };
  });
  const width = (box.width - 2 * TRAY.padding) / freeFrom.length;
  return placed.map(({ pod, index, from }, order) => {
    const until = placed.slice(order + 1).find((later) => later.index === index)?.from ?? Infinity;
    return { pod, width, from, until, x: box.x + TRAY.padding + (index + 0.5) * width, y: box.y + POD.y };
  });
}

function leavesAt({ states, isLosing }: StoryPod): number {
  const [lastChange = 0, lastState] = states.at(-1) ?? [];
  const [lossesEnd = 0] = isLosing.at(-1) ?? [];
  return lastState === "absent" ? Math.max(lastChange, lossesEnd) : Infinity;
}

function radiusOf({ width }: Seat): number {
  return Math.min(POD.radiusMax, width / 2);
}

function Node({ node, box, at }: { readonly node: StoryNode; readonly box: Box; readonly at: number }): ReactNode {
  const state = valueAt(node.states, at) ?? "ready";
  if (state === "ready") return <NodeTray {...box} name={node.name} />;
  return (
    <NodeTray {...box} name={node.name} note={drillText[`node.${state}`]()} tone={state === "down" ? "bad" : "wait"} />
  );
}

interface RouteProps {
  readonly from: Point;
  readonly seat: Seat;
  readonly at: number;
  readonly phase: number;
}

/** A Pod that has left the endpoints keeps its line while stale rules still send requests to it. */
function Route({ from, seat, at, phase }: RouteProps): ReactNode {
  const isLosing = valueAt(seat.pod.isLosing, at) === true;
  if (!isLosing && valueAt(seat.pod.isEndpoint, at) !== true) return null;
  const to = { x: seat.x, y: seat.y - radiusOf(seat) };
  const curve: Curve = [from, { x: from.x, y: BEND.leaving }, { x: to.x, y: BEND.arriving }, to];
  return (
    <g className="drill-route" data-losing={isLosing}>
      <path d={pathOf([curve])} />
      {isLosing || valueAt(seat.pod.states, at) === "serving" ? (
        <Request {...pointAlong([curve], phase % 1)} color={isLosing ? "var(--bad)" : "var(--good)"} />
      ) : null}
    </g>
  );
}

function Entrance({ story, width, at, share }: Props): ReactNode {
  const [, lost = 0] = valueAt(story.requests, at) ?? [];
  const name = fit([story.service], width * SERVICE.nameShare, "sans", "large");
  const label = drillText.service({ name });
  const half = widthOf(label, "sans", "large") / 2 + SERVICE.padding;
  const left = width / 2 - half;
  const waiting = story.pods.filter(({ states }) => valueAt(states, at) === "waiting").length;
  const hasEndpoint = story.pods.some(({ isEndpoint, isLosing }) =>
    [isEndpoint, isLosing].some((one) => valueAt(one, at)),
  );
  return (
    <>
      <Laptop x={CLIENT.x} y={SERVICE.y} scale={ICON_SCALE} />
      <text className="drill-count" data-losing={lost > 0} x={COUNTERS.inset} y={COUNTERS.y}>
        {drillText.lost({ count: lost })}
      </text>
      <g className="drill-route" data-losing={!hasEndpoint}>
        <path d={`M${CLIENT.right} ${SERVICE.y}H${left}`} />
        <Request
          x={mix(CLIENT.right, left, (share * DOT.trips) % 1)}
          y={SERVICE.y}
          color={hasEndpoint ? "var(--good)" : "var(--bad)"}
        />
      </g>
      <ServiceCapsule x={width / 2} y={SERVICE.y} width={2 * half} height={SERVICE.height} />
      <text className="drawing-bold" x={width / 2} y={SERVICE.y + SERVICE.baseline} textAnchor="middle">
        {label}
      </text>
      {hasEndpoint ? null : <Badge kind="cross" x={left - SERVICE.crossGap} y={SERVICE.y} scale={ICON_SCALE} />}
      {waiting === 0 ? null : (
        <text className="drill-waiting" x={width - COUNTERS.inset} y={COUNTERS.y} textAnchor="end">
          {drillText.waitingPods({ count: waiting })}
        </text>
      )}
    </>
  );
}

function SeatedPod({
  seat,
  at,
  hasVersions,
}: {
  readonly seat: Seat;
  readonly at: number;
  readonly hasVersions: boolean;
}): ReactNode {
  const { pod, x, y } = seat;
  const state = valueAt(pod.states, at) ?? "absent";
  const isLosing = valueAt(pod.isLosing, at) === true;
  if (at < seat.from || at >= seat.until) return null;
  const radius = radiusOf(seat);
  const isLabeled = hasVersions && radius >= POD.versionFrom;
  const version = pod.isNew ? drillText.newVersion() : drillText.oldVersion();
  const look = state === "absent" || state === "down" ? "dashed" : "outline";
  return (
    <g className="drill-pod" data-tone={isLosing ? "losing" : state} textAnchor="middle">
      <Pod x={x} y={y} radius={radius} look={state === "serving" ? "solid" : look} isLabeled={isLabeled} />
      {isLabeled ? (
        <text x={x} y={y + POD.versionY} data-is-inverse={state === "serving"}>
          {version}
        </text>
      ) : null}
      {isLosing ? (
        <Badge kind="cross" x={x + radius * POD_CROSS.x} y={y + radius * POD_CROSS.y} scale={POD_CROSS.scale} />
      ) : null}
      {seat.width >= POD.stateFrom ? (
        <text x={x} y={y + POD.stateY}>
          {drillText[`pod.${state}`]()}
        </text>
      ) : null}
    </g>
  );
}
