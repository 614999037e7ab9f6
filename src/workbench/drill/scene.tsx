// The upper part of the drill's picture: requests go through the Service to the Pods on their nodes.
import type { ReactNode } from "react";
import { ServiceCapsule } from "../../drawings/kit/capsule.tsx";
import type { DrillStory, StoryNode, StoryPod } from "../../session/drill.ts";
import { valueAt } from "../../session/series.ts";
import { drillText } from "../../text/drill.ts";
import { mix } from "../../drawings/kit/motion.ts";
import { Badge, Laptop, Pod, Request } from "../../drawings/kit/shapes.tsx";
import { type Box, type Curve, pathOf, type Point, pointAlong } from "../../views/geometry.ts";
import { NodeTray } from "../../drawings/kit/node-tray.tsx";
import { fit, widthOf } from "../../drawings/kit/fit.ts";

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

const SERVICE_Y = 18;
const TRAYS_Y = 64;
const TRAY_HEIGHT = 86;
const GAP = 8;
/** One for each zone. */
const COLUMNS = 3;

/** A further row of nodes is drawn only if it has a Pod at some time. */
function shownNodes({ nodes, pods }: DrillStory): readonly StoryNode[] {
  const rowOf = (index: number): number => Math.floor(index / COLUMNS);
  const used = new Set(pods.map(({ node }) => rowOf(nodes.findIndex(({ name }) => name === node))));
  return nodes.filter((_, index) => used.has(rowOf(index)));
}

export function sceneHeight(story: DrillStory): number {
  return TRAYS_Y + Math.ceil(shownNodes(story).length / COLUMNS) * (TRAY_HEIGHT + GAP);
}

export function Scene({ story, width, at, share }: Props): ReactNode {
  const trayWidth = (width - 2 - (COLUMNS - 1) * GAP) / COLUMNS;
  const trays = shownNodes(story).map((node, index) => {
    const x = 1 + (index % COLUMNS) * (trayWidth + GAP);
    const y = TRAYS_Y + Math.floor(index / COLUMNS) * (TRAY_HEIGHT + GAP);
    return { node, box: { x, y, width: trayWidth, height: TRAY_HEIGHT } };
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
          from={{ x: width / 2, y: SERVICE_Y + 14 }}
          seat={seat}
          at={at}
          phase={share * 14 + index * 0.37}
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
    const [last = 0, state] = pod.states.at(-1) ?? [];
    const free = freeFrom.findIndex((time) => time <= from);
    const index = free < 0 ? freeFrom.length : free;
    freeFrom[index] = state === "absent" ? Math.max(last, pod.isLosing.at(-1)?.[0] ?? 0) : Infinity;
    return { pod, index, from };
  });
  const width = (box.width - 4) / freeFrom.length;
  return placed.map(({ pod, index, from }, order) => {
    const until = placed.slice(order + 1).find((later) => later.index === index)?.from ?? Infinity;
    return { pod, width, from, until, x: box.x + 2 + (index + 0.5) * width, y: box.y + 25 };
  });
}

function radiusOf({ width }: Seat): number {
  return Math.min(19, width / 2);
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
  const bend = (from.y + TRAYS_Y) / 2 + 4;
  const curve: Curve = [from, { x: from.x, y: bend }, { x: to.x, y: bend - 8 }, to];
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
  const name = fit([story.service], width / 3, "sans", "large");
  const label = drillText.service({ name });
  const half = widthOf(label, "sans", "large") / 2 + 14;
  const left = width / 2 - half;
  const count = story.pods.filter(({ states }) => valueAt(states, at) === "waiting").length;
  const hasEndpoint = story.pods.some(({ isEndpoint, isLosing }) =>
    [isEndpoint, isLosing].some((one) => valueAt(one, at)),
  );
  return (
    <>
      <Laptop x={26} y={SERVICE_Y} scale={0.8} />
      <text className="drill-count" data-losing={lost > 0} x={2} y={SERVICE_Y + 34}>
        {drillText.lost({ count: lost })}
      </text>
      <g className="drill-route" data-losing={!hasEndpoint}>
        <path d={`M50 ${SERVICE_Y}H${left}`} />
        <Request x={mix(50, left, (share * 14) % 1)} y={SERVICE_Y} color={hasEndpoint ? "var(--good)" : "var(--bad)"} />
      </g>
      <ServiceCapsule x={width / 2} y={SERVICE_Y} width={2 * half} height={28} />
      <text className="drawing-bold" x={width / 2} y={SERVICE_Y + 4.5} textAnchor="middle">
        {label}
      </text>
      {hasEndpoint ? null : <Badge kind="cross" x={left - 6} y={SERVICE_Y} scale={0.8} />}
      {count === 0 ? null : (
        <text className="drill-waiting" x={width - 2} y={SERVICE_Y + 34} textAnchor="end">
          {drillText.waitingPods({ count })}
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
  const isLabeled = hasVersions && radius >= 17;
  const version = pod.isNew ? drillText.newVersion() : drillText.oldVersion();
  const look = state === "absent" || state === "down" ? "dashed" : "outline";
  return (
    <g className="drill-pod" data-tone={isLosing ? "losing" : state} textAnchor="middle">
      <Pod x={x} y={y} radius={radius} look={state === "serving" ? "solid" : look} isLabeled={isLabeled} />
      {isLabeled ? (
        <text x={x} y={y + 4} data-is-inverse={state === "serving"}>
          {version}
        </text>
      ) : null}
      {isLosing ? <Badge kind="cross" x={x + radius * 0.8} y={y - radius * 0.7} scale={0.75} /> : null}
      {seat.width >= 52 ? (
        <text x={x} y={y + 33}>
          {drillText[`pod.${state}`]()}
        </text>
      ) : null}
    </g>
  );
}
