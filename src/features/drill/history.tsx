// The lower part of the drill's picture: the requests, and a lane for each Pod, on one time axis.
import { displayWidth } from "@workbook/engine";
import type { ReactNode } from "react";
import { secondTicks } from "../../pictures/drawings/kit/layout/ticks.ts";
import type { DrillStory, PodState, StoryPod } from "../../kinds/drill/protocol.ts";
import { valueAt } from "../../runtime/protocol/series.ts";
import { drillText } from "./text/drill.ts";
import { Badge } from "../../pictures/drawings/kit/shapes/shapes.tsx";
import { clamp } from "../../pictures/views/geometry.ts";

interface Props {
  readonly story: DrillStory;
  /** Of the time axis, which may go on after the story. */
  readonly length: number;
  readonly width: number;
  readonly at: number;
}

type Scale = (at: number) => number;

const LEFT = 68;
const RIGHT = 4;
const TOP = 6;
/** A group of lanes is at least as high as its label. */
const GROUP = { heightMin: 18, gap: 4 };
/** All lanes share `total`. Thin ones have a smaller gap. */
const LANE = { total: 108, min: 3, max: 18, thinUntil: 5, gap: 2, thinGap: 1 };
const BAR_LABEL = { heightMin: 15, characterWidth: 6.4, padding: 4 };
/** Even the shortest loss can be seen. */
const LOSS_WIDTH_MIN = 3;
const BADGE = { size: 20, scaleMin: 0.5 };
/** From the middle of a text. */
const BASELINE = 4;
const CURSOR_TOP = 2;
const REQUESTS_TOP = 4;
const COLUMN_WIDTH = 8;
const ROWS = 3;
const REQUESTS_HEIGHT = (ROWS + 1) * COLUMN_WIDTH;
const AXIS = { height: 20, baseline: 16, labelHalfWidth: 20 };

interface Group {
  readonly label: string;
  readonly pods: readonly StoryPod[];
  readonly height: number;
}

function laneHeight({ pods }: DrillStory): number {
  return clamp(Math.floor(LANE.total / pods.length), LANE.min, LANE.max);
}

function groupsOf(story: DrillStory): readonly Group[] {
  const old = story.pods.filter(({ isNew }) => !isNew);
  const fresh = story.pods.filter(({ isNew }) => isNew);
  const groups = [
    { label: fresh.length === 0 ? drillText.pods() : drillText.oldPods(), pods: old },
    { label: drillText.newPods(), pods: fresh },
  ];
  return groups
    .filter(({ pods }) => pods.length > 0)
    .map(({ label, pods }) => ({
      label,
      pods,
      height: Math.max(GROUP.heightMin, pods.length * laneHeight(story) + GROUP.gap),
    }));
}

function heightOf(groups: readonly Group[]): number {
  return groups.reduce((sum, { height }) => sum + height, 0);
}

export function historyHeight(story: DrillStory): number {
  return TOP + heightOf(groupsOf(story)) + REQUESTS_HEIGHT + AXIS.height;
}

export function History({ story, length, width, at }: Props): ReactNode {
  const xOf: Scale = (time) => LEFT + (Math.max(0, time) / Math.max(1, length)) * (width - LEFT - RIGHT);
  const groups = groupsOf(story);
  const lane = laneHeight(story);
  const barHeight = lane - (lane > LANE.thinUntil ? LANE.gap : LANE.thinGap);
  const lanesY = TOP + REQUESTS_HEIGHT;
  const axisY = lanesY + heightOf(groups);
  return (
    <>
      {groups.map(({ label, pods, height }, index) => (
        <g key={label} transform={`translate(0 ${lanesY + heightOf(groups.slice(0, index))})`}>
          <text className="drill-quiet" y={(height - GROUP.gap) / 2 + BASELINE}>
            {label}
          </text>
          {pods.map((pod, row) => (
            <Lane key={row} pod={pod} y={row * lane} height={barHeight} at={at} xOf={xOf} />
          ))}
        </g>
      ))}
      <g transform={`translate(0 ${REQUESTS_TOP})`}>
        <text className="drill-quiet" y={REQUESTS_HEIGHT / 2 + BASELINE}>
          {drillText.requests()}
        </text>
        <Requests story={story} length={length} width={width} at={at} />
      </g>
      {story.events.map((event, index) =>
        event.at > at ? null : (
          <path key={index} className="drill-event" d={`M${xOf(event.at)} ${axisY}V3l-4-6h8l-4 6`} />
        ),
      )}
      <path className="drill-axis" d={`M${LEFT} ${axisY}H${width - RIGHT}`} />
      {secondTicks(0, length, width - LEFT).map((time) =>
        xOf(time) > width - AXIS.labelHalfWidth ? null : (
          <text key={time} className="drill-quiet" x={xOf(time)} y={axisY + AXIS.baseline} textAnchor="middle">
            {drillText.seconds({ count: time / 1000 })}
          </text>
        ),
      )}
      {at < story.length ? <path className="drill-now" d={`M${xOf(at)} ${CURSOR_TOP}V${axisY}`} /> : null}
    </>
  );
}

interface LaneProps {
  readonly pod: StoryPod;
  readonly y: number;
  readonly height: number;
  readonly at: number;
  readonly xOf: Scale;
}

function Lane({ pod, y, height, at, xOf }: LaneProps): ReactNode {
  const bars = barsOf(pod, at).map((bar) => ({ ...bar, x: xOf(bar.from), width: xOf(bar.to) - xOf(bar.from) }));
  const restarts = pod.restarts.filter((time) => time <= at);
  const padding = restarts.length > 0 ? BADGE.size : BAR_LABEL.padding;
  const hasRoom = ({ width, label }: (typeof bars)[number]): boolean =>
    height >= BAR_LABEL.heightMin && width > displayWidth(label) * BAR_LABEL.characterWidth + padding;
  return (
    <g className="drill-lane">
      {bars.map(({ tone, x, width }, index) => (
        <rect
          key={index}
          data-tone={tone}
          x={x}
          y={y}
          width={Math.max(width, tone === "losing" ? LOSS_WIDTH_MIN : 0)}
          height={height}
        />
      ))}
      {bars.filter(hasRoom).map(({ tone, x, width, label }, index) => (
        <text key={index} data-tone={tone} x={x + width / 2} y={y + height / 2 + BASELINE}>
          {label}
        </text>
      ))}
      {restarts.map((time) => (
        <Badge
          key={time}
          kind="restart"
          color="var(--ink)"
          x={xOf(time)}
          y={y + height / 2}
          scale={Math.max(BADGE.scaleMin, height / BADGE.size)}
        />
      ))}
    </g>
  );
}

interface Bar {
  readonly from: number;
  readonly to: number;
  readonly tone: PodState | "losing";
  readonly label: string;
}

/** A Pod's lane until `at`. A loss replaces the state, and is labeled with its reason. A restart begins a new bar. */
export function barsOf({ states, isLosing, restarts }: StoryPod, at: number): readonly Bar[] {
  const times = [...new Set([...[...states, ...isLosing].map(([time]) => time), ...restarts])].toSorted(
    (a, b) => a - b,
  );
  const starts = times
    .filter((from) => from <= at)
    .map((from) => {
      const state = valueAt(states, from) ?? "absent";
      return valueAt(isLosing, from) === true
        ? ({ from, tone: "losing", label: reasonOfLoss(state) } as const)
        : { from, tone: state, label: drillText[`pod.${state}`]() };
    })
    .filter(({ from, tone, label }, index, all) => {
      const before = all[index - 1];
      return tone !== before?.tone || label !== before.label || restarts.includes(from);
    });
  return starts
    .map((bar, index) => ({ ...bar, to: starts[index + 1]?.from ?? at }))
    .filter(({ tone }) => tone !== "absent");
}

function reasonOfLoss(state: PodState): string {
  if (state === "down") return drillText["node.down"]();
  if (state === "serving") return "";
  return state === "stopping" || state === "absent" ? drillText["losing.late"]() : drillText["losing.early"]();
}

/** Each column stands for the requests of its time. Its crosses show the share that was lost, rounded up. */
function Requests({ story, length, width, at }: Props): ReactNode {
  const columns = Math.floor((width - LEFT - RIGHT) / COLUMN_WIDTH);
  const pitch = (width - LEFT - RIGHT) / columns;
  let dots = "";
  let crosses = "";
  for (let column = 0; column < columns && (column / columns) * length < at; column++) {
    const [sentBefore, lostBefore] = valueAt(story.requests, (column / columns) * length) ?? [0, 0];
    const [sent, lost] = valueAt(story.requests, Math.min(at, ((column + 1) / columns) * length)) ?? [0, 0];
    if (sent === sentBefore && lost === lostBefore) continue;
    const lostRows = Math.ceil((ROWS * (lost - lostBefore)) / Math.max(1, sent - sentBefore));
    for (let row = 0; row < ROWS; row++) {
      const place = `M${(LEFT + (column + 0.5) * pitch).toFixed(1)} ${(row + 1) * COLUMN_WIDTH}`;
      if (ROWS - row <= lostRows) crosses += `${place}m-2.5-2.5l5 5m0-5l-5 5`;
      else dots += `${place}h0`;
    }
  }
  return (
    <>
      <path className="drill-dots" d={dots} />
      <path className="drill-crosses" d={crosses} />
    </>
  );
}
