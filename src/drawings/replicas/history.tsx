import type { ReactNode } from "react";
import { valueAt } from "../../session/series.ts";
import { replicasText } from "../../text/replicas.ts";
import { NARROW } from "../kit/canvas.tsx";
import { mix } from "../kit/motion.ts";
import { Badge } from "../kit/shapes.tsx";
import type { Replica } from "./pods.ts";
import { conditionOf } from "./replica.tsx";
import { createdAt, type Seat } from "./seats.ts";
import { colorOf } from "./shapes.tsx";
import type { ReplicaRequest, ReplicaStory } from "./story.ts";

/** Names what happens so many seconds into the run. */
export interface Mark {
  readonly at: number;
  readonly label: string;
}

interface Props {
  readonly data: ReplicaStory;
  readonly seats: readonly Seat[];
  readonly groups: readonly string[];
  readonly marks: readonly Mark[];
  readonly axisSeconds: number;
  readonly showsBudget: boolean;
  /** Whether it is a mistake to reach any group but the first. */
  readonly showsStrays: boolean;
  readonly width: number;
  readonly share: number;
}

interface ChartProps extends Props {
  readonly xOf: (share: number) => number;
  /** The end of the axis. */
  readonly right: number;
}

/** Takes the place of a group's number in the stack. */
const FAILING = -1;
const PODS_BOTTOM = 62;
const PODS_HEIGHT = 40;
const REQUESTS_TOP = 68;
const REQUESTS_HEIGHT = 34;

/** What has happened so far, on one time axis: the Pods, and a mark for every request. */
export function History(props: Props): ReactNode {
  const { data, marks, axisSeconds, showsBudget, width, share } = props;
  const left = width < NARROW ? 70 : 82;
  const right = width - (showsBudget ? 26 : 2);
  const xOf = (at: number): number => Number(mix(left, right, (at * data.seconds) / axisSeconds).toFixed(1));
  const tick = 5 * Math.ceil(axisSeconds / 30);
  const chart = { ...props, xOf, right };
  return (
    <>
      {Array.from({ length: Math.ceil((0.94 * axisSeconds) / tick) }, (_, index) => (
        <text
          key={index}
          className="replicas-quiet"
          x={xOf((index * tick) / data.seconds)}
          y={REQUESTS_TOP + REQUESTS_HEIGHT + 20}
        >
          {replicasText.seconds({ count: index * tick })}
        </text>
      ))}
      <text className="replicas-start replicas-quiet" y={REQUESTS_TOP + 21}>
        {replicasText.requests()}
      </text>
      <path className="replicas-wire" d={`M${left} ${PODS_BOTTOM + 2}H${right}`} opacity={0.4} />
      {showsBudget ? <Endpoints {...chart} /> : <Lanes {...chart} />}
      <Requests {...chart} />
      {marks.map(({ at, label }) =>
        at / data.seconds > share ? null : (
          <g key={label} transform={`translate(${xOf(at / data.seconds)})`}>
            <path className="replicas-line" d={`M0 4V${PODS_BOTTOM + 2}`} />
            <text className="replicas-start drawing-bold" x={5} y={14}>
              {label}
            </text>
          </g>
        ),
      )}
    </>
  );
}

interface Period {
  readonly from: number;
  readonly isInUse: boolean;
  readonly isFailing: boolean;
}

function periodsOf(data: ReplicaStory, pod: Replica): readonly Period[] {
  const outcomes = data.requests
    .filter(([, index]) => data.pods[index] === pod)
    .filter(([, , outcome], index, all) => outcome !== all[index - 1]?.[2]);
  const times = new Set([...pod.states, ...pod.endpoint, ...outcomes].map(([at]) => at));
  return [...times]
    .toSorted((a, b) => a - b)
    .map((from) => {
      const condition = conditionOf({ data, pod, share: from });
      const isInUse = valueAt(pod.endpoint, from) === "ready";
      return { from, isInUse, isFailing: ["errors", "refuses", "noImage", "crashed", "down"].includes(condition) };
    });
}

/** A lane for each seat, with a bar while the Service uses its Pod. The bar is red while that does harm. */
function Lanes({ data, seats, groups, showsStrays, xOf, share }: ChartProps): ReactNode {
  const lanes = seats.map(({ pods }) => ({ pods, group: pods[0]?.group ?? 0 })).toSorted((a, b) => a.group - b.group);
  const step = PODS_HEIGHT / Math.max(4, lanes.length);
  const yOf = (lane: number): number => PODS_BOTTOM - (lanes.length - lane - 0.5) * step;
  return (
    <>
      {groups.map((name, group) => {
        if (!data.pods.some((pod) => pod.group === group && createdAt(pod) <= share)) return null;
        const own = lanes.flatMap((lane, index) => (lane.group === group ? [index] : []));
        return (
          <text
            key={name}
            className="replicas-start replicas-band"
            data-color={colorOf(group)}
            y={yOf((Math.min(...own) + Math.max(...own)) / 2) + 4}
          >
            {replicasText.podsOf({ name })}
          </text>
        );
      })}
      {lanes.flatMap(({ pods, group }, lane) =>
        pods.flatMap((pod) =>
          periodsOf(data, pod).map(({ from, isInUse, isFailing }, index, all) => {
            if (!isInUse || from >= share) return null;
            const height = step - 2;
            return (
              <path
                key={`${pod.name} ${from}`}
                className="replicas-band"
                data-color={colorOf(group)}
                data-tone={isFailing || (showsStrays && group > 0) ? "bad" : undefined}
                shapeRendering="crispEdges"
                d={`M${xOf(from)} ${yOf(lane) - height / 2}H${xOf(Math.min(share, all[index + 1]?.from ?? 1))}v${height}H${xOf(from)}Z`}
              />
            );
          }),
        ),
      )}
    </>
  );
}

/** A stack with one band for each ready endpoint, and the line that the budget holds. */
function Endpoints({ data, xOf, right, share }: ChartProps): ReactNode {
  const { pods, budget } = data;
  const periods = pods.toSorted((a, b) => a.group - b.group).map((pod) => ({ pod, own: periodsOf(data, pod) }));
  const times = [...new Set(periods.flatMap(({ own }) => own.map(({ from }) => from)))].toSorted((a, b) => a - b);
  const bands = times.flatMap((from, index) =>
    periods
      .flatMap(({ pod, own }) => {
        const period = own.findLast((each) => each.from <= from);
        return period?.isInUse === true ? [period.isFailing ? FAILING : pod.group] : [];
      })
      .map((group, level) => ({ group, level: level + 1, from, to: Math.min(share, times[index + 1] ?? 1) })),
  );
  const step = PODS_HEIGHT / Math.max(3, ...bands.map(({ level }) => level));
  const keeps = valueAt(budget, share)?.keeps ?? 0;
  const shown = Map.groupBy(
    bands.filter(({ from }) => from < share),
    ({ group }) => group,
  );
  return (
    <>
      <text className="replicas-start replicas-quiet" y={PODS_BOTTOM - 12}>
        {replicasText.podsInUse()}
      </text>
      {[...shown].map(([group, own]) => (
        <path
          key={group}
          className="replicas-band"
          data-color={colorOf(group)}
          data-tone={group === FAILING ? "bad" : undefined}
          d={own
            .map(
              ({ level, from, to }) =>
                `M${xOf(from)} ${PODS_BOTTOM - level * step + 4}H${xOf(to)}v${step - 5}H${xOf(from)}Z`,
            )
            .join("")}
        />
      ))}
      {keeps === 0 ? null : (
        <>
          <path
            className="replicas-line"
            strokeDasharray="5 4"
            d={`M${xOf(0)} ${PODS_BOTTOM - keeps * step + 1}H${right + 4}`}
          />
          <Badge kind="lock" x={right + 14} y={PODS_BOTTOM - keeps * step + 1} />
        </>
      )}
    </>
  );
}

/** A served request is a dot in its Pod's color, or red if it went astray. A failed one is a cross. */
function Requests({ data: { requests, pods }, showsStrays, xOf, share }: ChartProps): ReactNode {
  const rows = Math.max(3, Math.round(Math.sqrt((REQUESTS_HEIGHT * requests.length) / (xOf(1) - xOf(0)))));
  const cell = REQUESTS_HEIGHT / rows;
  const size = Math.round(cell * 0.48);
  const columns = Math.ceil(requests.length / rows);
  const colorAt = ([, pod, outcome]: ReplicaRequest): string | undefined =>
    outcome === "served" ? colorOf(pods[pod]?.group ?? 0) : undefined;
  const cells = requests
    .filter(([at]) => at <= share)
    .map((request, index) => ({
      color: colorAt(request),
      center: `M${xOf((Math.floor(index / rows) + 0.5) / columns)} ${(REQUESTS_TOP + ((index % rows) + 0.5) * cell).toFixed(1)}`,
    }));
  const cross = `m${-size / 2} ${-size / 2}l${size} ${size}m0 ${-size}l${-size} ${size}`;
  return [...Map.groupBy(cells, ({ color }) => color)].map(([color, own]) =>
    color === undefined ? (
      <path
        key="failed"
        className="replicas-cross"
        strokeWidth={size / 2.8}
        d={own.map(({ center }) => center + cross).join("")}
      />
    ) : (
      <path
        key={color}
        className="replicas-served"
        data-color={color}
        style={showsStrays && color !== colorOf(0) ? { stroke: "var(--bad)", opacity: 1 } : undefined}
        strokeWidth={size}
        d={own.map(({ center }) => `${center}h0`).join("")}
      />
    ),
  );
}
