import type { ReactNode } from "react";
import { valueAt } from "../../session/series.ts";
import { replicasText } from "../../text/replicas.ts";
import { type Curve, pathOf, sCurve, straightCurve } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Canvas, NARROW } from "../kit/canvas.tsx";
import { Badge } from "../kit/shapes.tsx";
import { History, type Mark } from "./history.tsx";
import { conditionOf, ProbeBarrier, RADIUS, ReplicaShape } from "./replica.tsx";
import { centerSeats, createdAt, type Seat, traysOf, workloadOf } from "./seats.ts";
import { ReplicaNode, Tag } from "./shapes.tsx";
import type { ReplicaStory } from "./story.ts";
import { Traffic } from "./traffic.tsx";

interface Options {
  /** What is written on the Pods of each owner, oldest first. */
  readonly groups?: readonly string[];
  /** What decides the run. By default, a budget is drawn if there is one. */
  readonly show?: "labels" | "probes" | "budget" | "pods";
  /** Fixes the axis of a run whose length depends on a control. */
  readonly axisSeconds?: number;
  readonly marks?: readonly Mark[];
}

type SceneProps = Pick<DrawingProps<ReplicaStory, Options>, "data" | "options" | "share"> & { readonly width: number };

const HEIGHT = 344;
const SERVICE_Y = 24;
const TRAY_Y = 92;
const TRAY_HEIGHT = 120;
const HISTORY_Y = 218;

/** Requests flow through a Service to its Pods, above a record of what has happened so far. */
export function Drawing({ data, options, share }: DrawingProps<ReplicaStory, Options>): ReactNode {
  return (
    <Canvas className="replicas" height={HEIGHT}>
      {(width) => <Scene data={data} options={options} share={share} width={width} />}
    </Canvas>
  );
}

function pillOf(width: number): { readonly left: number; readonly right: number } {
  const half = width < NARROW ? 48 : 62;
  return { left: width / 2 - half, right: width / 2 + half };
}

function Scene(props: SceneProps): ReactNode {
  const { data, options, share, width } = props;
  const { groups = [], show, marks = [], axisSeconds = 0 } = options;
  const showsBudget = show === undefined ? data.budget.some(([, budget]) => budget !== null) : show === "budget";
  const trays = traysOf(data, width);
  const fixed = trays.flatMap((tray) => tray.seats);
  const seats = trays.length === 1 ? centerSeats(fixed, width, share) : fixed;
  const podY = show === "labels" ? 134 : 142;
  const wireTo = (x: number): readonly Curve[] => [
    sCurve({ x: width / 2, y: SERVICE_Y + 18 }, { x, y: TRAY_Y + 6 }),
    straightCurve({ x, y: TRAY_Y + 6 }, { x, y: podY - RADIUS }),
  ];
  const toService = straightCurve({ x: 44, y: SERVICE_Y }, { x: pillOf(width).left, y: SERVICE_Y });
  const toPods = data.pods.map((pod) => wireTo(seats.find(({ pods }) => pods.includes(pod))?.x ?? 0));
  return (
    <>
      {trays.length === 1 ? (
        <Kept {...props} seats={seats} y={podY + RADIUS + 8} />
      ) : (
        trays.map((tray) => (
          <ReplicaNode key={tray.node.name} tray={tray} y={TRAY_Y} height={TRAY_HEIGHT} share={share} />
        ))
      )}
      <path className="replicas-wire" d={pathOf([toService])} />
      {seats.map((seat) => {
        const pod = seat.pods.findLast((candidate) => createdAt(candidate) <= share);
        if (pod === undefined) return null;
        const endpoint = valueAt(pod.endpoint, share);
        return (
          <g key={pod.name}>
            {endpoint === "none" ? null : (
              <path
                className="replicas-wire"
                d={pathOf(wireTo(seat.x))}
                strokeDasharray={endpoint === "ready" ? undefined : "0 6"}
              />
            )}
            <g transform={`translate(${seat.x} ${podY})`}>
              <ReplicaShape
                data={data}
                pod={pod}
                label={groups[pod.group] ?? ""}
                width={seat.width}
                showsLabels={show === "labels"}
                share={share}
              />
              {show === "probes" ? <ProbeBarrier width={seat.width} pod={pod} share={share} /> : null}
            </g>
          </g>
        );
      })}
      <Traffic data={data} toService={toService} toPods={toPods} share={share} />
      <Customers {...props} />
      <Service {...props} />
      {showsBudget ? <Budget {...props} /> : null}
      <g transform={`translate(0 ${HISTORY_Y})`}>
        <History
          data={data}
          seats={seats}
          groups={groups}
          marks={marks}
          axisSeconds={Math.max(axisSeconds, data.seconds)}
          showsBudget={showsBudget}
          showsStrays={show === "labels"}
          width={width}
          share={share}
        />
      </g>
    </>
  );
}

/** A bracket below the old Pods that a rollout keeps while a new Pod of the same Deployment is not ready. */
function Kept({
  data,
  options,
  share,
  seats,
  y,
}: SceneProps & { readonly seats: readonly Seat[]; readonly y: number }): ReactNode {
  const awaited = data.pods.find(({ states }) => ["starting", "noImage"].includes(valueAt(states, share) ?? ""));
  const name = options.groups?.[awaited?.group ?? -1];
  if (awaited === undefined || name === undefined) return null;
  const kept = seats.filter(({ pods }) =>
    pods.some(
      (pod) =>
        pod.group !== awaited.group &&
        workloadOf(pod) === workloadOf(awaited) &&
        conditionOf({ data, pod, share }) === "ready",
    ),
  );
  if (kept.length === 0) return null;
  const left = Math.min(...kept.map(({ x }) => x)) - RADIUS;
  const right = Math.max(...kept.map(({ x }) => x)) + RADIUS;
  return (
    <>
      <path className="replicas-line" d={`M${left} ${y + 6}v8H${right}v-8`} />
      <text className="drawing-bold" x={Math.max(72, (left + right) / 2)} y={y + 31}>
        {replicasText.kept({ name })}
      </text>
    </>
  );
}

/** With labels, it also counts the requests that reach another application than the first. */
function Customers({ data, options, share }: SceneProps): ReactNode {
  const strays = data.requests.filter(([at, pod]) => at <= share && (data.pods[pod]?.group ?? 0) > 0).length;
  const isAstray = options.show === "labels" && strays > 0;
  const count = data.requests.filter(([at, , outcome]) => at <= share && outcome !== "served").length;
  return (
    <>
      <path
        className="replicas-line"
        d="M15 10a6 6 0 1 0 .1 0M3 37a12 11 0 0 1 24 0ZM27 12a5 5 0 1 1 0 10M30 27q8 2 8 10h-6"
      />
      <text
        className="replicas-start drawing-bold"
        y={60}
        fontSize={17}
        data-tone={count > 0 || isAstray ? "bad" : "good"}
      >
        {isAstray
          ? replicasText.astray({ count: strays, name: options.groups?.[1] ?? "" })
          : replicasText.failed({ count })}
      </text>
    </>
  );
}

function Service({ data, options, share, width }: SceneProps): ReactNode {
  const { left, right } = pillOf(width);
  const isEmpty = data.pods.every(({ endpoint }) => valueAt(endpoint, share) !== "ready");
  const selector = options.show === "labels" ? (valueAt(data.selector, share) ?? []) : [];
  return (
    <>
      <rect
        className="replicas-pill"
        data-tone={isEmpty ? "bad" : undefined}
        x={left}
        y={SERVICE_Y - 18}
        width={right - left}
        height={36}
        rx={18}
      />
      <text
        className="drawing-bold"
        x={width / 2}
        y={SERVICE_Y + (selector.length === 0 ? 4.5 : -3)}
      >{`Service ${data.service}`}</text>
      {selector.length === 0 ? null : (
        <text x={width / 2} y={SERVICE_Y + 13}>
          {data.address}
        </text>
      )}
      {selector.length === 0 ? null : (
        <text className="replicas-quiet" x={right + 68} y={SERVICE_Y - 10}>
          {replicasText.selector()}
        </text>
      )}
      {selector.map((text, row) => (
        <g key={text}>
          <path className="replicas-line" d={`M${right} ${SERVICE_Y}q8 ${8 + 23 * row} 20 ${7 + 23 * row}`} />
          <Tag text={text} x={right + 18} y={SERVICE_Y + 7 + 23 * row} width={92} isMatch />
        </g>
      ))}
    </>
  );
}

function Budget({ data, share, width }: SceneProps): ReactNode {
  const count = valueAt(data.budget, share)?.keeps;
  return count === undefined ? null : (
    <g className="replicas-end" transform={`translate(${width - 28} ${SERVICE_Y})`}>
      <text className="replicas-quiet" y={-4}>
        {replicasText.budget()}
      </text>
      <text className="drawing-bold" y={13}>
        {replicasText.keeps({ count })}
      </text>
      <Badge kind="lock" color={count === 0 ? "var(--quiet)" : undefined} x={17} y={0} />
    </g>
  );
}
