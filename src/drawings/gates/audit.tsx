// A road through each server that is asked, and the audit log, which only the API server writes to.
import type { ReactNode } from "react";
import { gatesText } from "../../text/gates.ts";
import { during, mix } from "../kit/motion.ts";
import { Badge, placeAt, Pod } from "../kit/shapes.tsx";
import { fit } from "../kit/fit.ts";
import { arrivalOf, Lane, Pavement, type Road, type Scene } from "./lane.tsx";
import { Icon } from "./marks.tsx";
import { Room, Sign } from "./signs.tsx";
import type { Trip } from "./trip.ts";

/** The response appears, and the record begins to fall, this many beats before a trip's end. */
const CLOSING_BEATS = 0.4;
const ROOM_PITCH = 134;
const ROAD_DEPTH = 90;
const MARGIN = 46;
const LOG_WIDTH = 336;

export function AuditedRequests(scene: Scene): ReactNode {
  const { trips, width } = scene;
  const inner = width - 2 * MARGIN;
  const roadAt = (index: number): Road => {
    const y = index * ROOM_PITCH + ROAD_DEPTH;
    return { from: { x: 22, y }, to: { x: width - 22, y }, gates: [MARGIN + inner * 0.26, MARGIN + inner * 0.74] };
  };
  return (
    <>
      {trips.map((trip, index) => (
        <Server key={index} scene={scene} trip={trip} road={roadAt(index)} />
      ))}
      <AuditLog scene={scene} top={trips.length * ROOM_PITCH + 12} />
    </>
  );
}

function Server({ scene, trip, road }: { readonly scene: Scene; readonly trip: Trip; readonly road: Road }): ReactNode {
  const { now, width } = scene;
  const { x, y } = road.to;
  const inner = width - 2 * MARGIN;
  const label = trip.to?.name === "api" ? gatesText.apiServer() : "kubelet";
  return (
    <>
      <Room
        name=""
        label={label}
        x={MARGIN}
        y={y - ROAD_DEPTH + 1}
        width={inner}
        height={ROOM_PITCH - 5}
        side="start"
      />
      <Pavement road={road} scale={0.8} />
      {trip.gates.map((gate, index) => (
        <Sign
          key={gate.id}
          scene={scene}
          gate={gate}
          x={road.gates[index] ?? 0}
          y={y + 6}
          title={index === 0 ? gatesText.authentication() : gatesText.authorization()}
          width={inner * 0.47}
        >
          {scene.gates.find((option) => option.gate === gate.id)?.note}
        </Sign>
      ))}
      <Lane scene={scene} trip={trip} road={road} scale={0.85} />
      <g data-ink="plain">
        <circle className="gates-paper" cx={road.from.x} cy={y} r={20} />
        <Icon name="laptop" {...road.from} scale={1.5} />
        <circle className="gates-paper" cx={x} cy={y} r={20} />
        {trip.subject === "pods" ? <Pod x={x} y={y} radius={14} /> : <Icon name="etcd" x={x} y={y} scale={1.5} />}
        <text x={x} y={y - 27}>
          {fit([trip.subject], MARGIN, "sans", "large")}
        </text>
        <Badge x={x + 11} y={y + 15} kind="check" scale={arrivalOf(trip, now)} />
      </g>
      <text
        className="drawing-bold"
        data-ink={trip.refusedBy === undefined ? "good" : "bad"}
        x={road.from.x}
        y={y + 36}
        opacity={during(now, trip.end - CLOSING_BEATS, trip.end)}
      >
        {trip.response}
      </text>
    </>
  );
}

/** An event drops out of the last server when its request ends. */
function AuditLog({ scene: { trips, now, width }, top }: { readonly scene: Scene; readonly top: number }): ReactNode {
  const left = (width - LOG_WIDTH) / 2;
  const trip = trips.find(({ records = [] }) => records.length > 0);
  const record = trip?.records?.[0];
  const fall = trip === undefined ? 0 : during(now, trip.end - CLOSING_BEATS, trip.end + CLOSING_BEATS);
  return (
    <g data-ink="plain" textAnchor="start">
      <path className="gates-icon" d={`M${width / 2} ${top - 16}v16m-5-6 5 6 5-6`} />
      <path className="gates-paper" d={`M${left} ${top}h${LOG_WIDTH - 10}l10 10v56h${-LOG_WIDTH}Z`} />
      <text className="drawing-bold" x={left + 10} y={top + 18}>
        {gatesText.auditLog()}
      </text>
      <text data-ink="quiet" x={left + 10} y={top + 38} opacity={1 - Math.min(1, 2 * fall)}>
        {gatesText.noEvent()}
      </text>
      {record === undefined ? null : (
        <g data-ink="act" opacity={fall} transform={placeAt({ x: left + 10, y: mix(top - 30, top + 38, fall) })}>
          <text className="drawing-bold">{fit([record.user], LOG_WIDTH - 20, "sans", "large")}</text>
          <text y={19}>{record.request}</text>
          <text className="drawing-bold" data-ink="bad" x={LOG_WIDTH - 20} y={19} textAnchor="end">
            {fit([record.data.join(", ")], LOG_WIDTH / 2, "sans", "large")}
          </text>
        </g>
      )}
    </g>
  );
}
