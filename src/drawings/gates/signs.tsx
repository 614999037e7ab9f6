// What stands beside a road: a gate's sign, a room, and the document that a request carries.
import type { ReactNode } from "react";
import { type Box, clamp, type Point } from "../../views/geometry.ts";
import { during, mix } from "../kit/motion.ts";
import { useNames } from "../kit/names.ts";
import { Badge, placeAt } from "../kit/shapes.tsx";
import { fit, widthOf } from "../kit/fit.ts";
import { inkOf, isRefused, positionOf, type Road, type Scene } from "./lane.tsx";
import { BADGE_KINDS } from "./marks.tsx";
import type { Gate, Trip } from "./trip.ts";

/** How long a pruned field takes to fall out of its document. */
const FALL_BEATS = 0.6;
const LINE_HEIGHT = 18;
const ROOMY_SIGN_WIDTH = 114;

/** The point is where the gate crosses the road. */
interface SignProps extends Point {
  readonly scene: Scene;
  readonly gate: Gate;
  readonly title: string;
  readonly width: number;
  readonly pole?: number;
  readonly children: ReactNode;
}

export function Sign({ scene, gate, x, y, title, width, pole = 6, children }: SignProps): ReactNode {
  const bottom = y - 38 - pole;
  const height = Math.min(bottom, 96);
  const ink = inkOf(gate, scene.now);
  const onClick = scene.clickOn(gate.id);
  return (
    <g
      data-ink={ink === "good" && gate.prunes === true ? "wait" : ink}
      data-clickable={onClick && ""}
      onClick={onClick}
    >
      <path className="gates-icon" d={`M${x} ${bottom}v${pole}`} />
      <foreignObject x={x - width / 2} y={bottom - height} width={width} height={height}>
        <div className="gates-sign">
          <div style={width < ROOMY_SIGN_WIDTH ? undefined : { paddingInline: 7 }}>
            <b>{title}</b>
            {children}
          </div>
        </div>
      </foreignObject>
    </g>
  );
}

export function Room({
  name,
  label,
  side,
  ...box
}: Box & { readonly name: string; readonly label: string; readonly side: "start" | "end" | "top" }): ReactNode {
  const names = useNames();
  return (
    <g className="gates-room" {...names(name)}>
      <path
        d={`M${box.x} ${box.y + 14}q0-14 14-14h${box.width - 28}q14 0 14 14v${box.height - 28}q0 14-14 14h${28 - box.width}q-14 0-14-14Z`}
      />
      <text
        x={side === "end" ? box.x + box.width - 12 : box.x + 12}
        y={box.y + (side === "top" ? 20 : box.height - 10)}
        textAnchor={side === "end" ? "end" : "start"}
      >
        {fit([label, name], box.width - 20, "sans", "large")}
      </text>
    </g>
  );
}

interface DocumentProps {
  readonly scene: Scene;
  readonly trip: Trip;
  readonly road: Road;
  readonly title: string;
  /** Its distance from the road. */
  readonly drop?: number;
  /** Puts its lines side by side. */
  readonly isRow?: boolean;
  readonly format?: (gate: Gate) => string;
}

/** It hangs below the request. Each line is marked by the gate that reads it, and a pruned line falls into a bin there. */
export function Document({
  scene,
  trip,
  road,
  title,
  drop = 42,
  isRow = false,
  format = ({ reads = "" }) => reads,
}: DocumentProps): ReactNode {
  const { now } = scene;
  const readers = trip.gates
    .filter(({ reads }) => reads !== undefined)
    .toSorted((a, b) => Number(a.prunes ?? false) - Number(b.prunes ?? false));
  const lines = [...Map.groupBy(readers, format)];
  const heading = fit([title], 240, "sans", "large");
  const column = Math.max(
    widthOf(heading, "sans", "large") + 26,
    ...lines.map(([text]) => widthOf(text, "sans", "large") + 44),
  );
  const width = isRow ? column * lines.length : column;
  const fallOf = ({ prunes, verdict, at }: Gate): number =>
    prunes === true && verdict === "passed" ? during(now, at, at + FALL_BEATS) : 0;
  const height = 25 + ((isRow ? 1 : lines.length) - Math.max(0, ...readers.map(fallOf))) * LINE_HEIGHT;
  const leftAt = (time: number): number =>
    clamp(positionOf(trip, road, time).x - width / 2, 2, scene.width - width - 2);
  const { x, y } = positionOf(trip, road, now);
  const top = y + drop;
  const ink = trip.isUnsent === true || now < trip.start ? "quiet" : "act";
  return (
    <g data-ink={isRefused(trip, now) ? "bad" : ink} textAnchor="start">
      <path className="gates-icon" d={`M${x} ${y + 8}V${top}`} />
      <path
        className="gates-paper"
        d={`M${leftAt(now)} ${top}h${width - 10}l10 10v${height - 10}h${-width}ZM${leftAt(now) + width - 10} ${top}v10h10`}
      />
      <text className="drawing-bold" x={leftAt(now) + 9} y={top + 17}>
        {heading}
      </text>
      {lines.map(([text, gates], index) => {
        const gate = gates.findLast((reader) => inkOf(reader, now) !== "quiet");
        const mark = gate === undefined ? "quiet" : inkOf(gate, now);
        const baseline = top + 17 + (isRow ? 1 : index + 1) * LINE_HEIGHT;
        if (gate?.prunes === true && mark === "good") {
          const fall = fallOf(gate);
          const bin = { x: road.gates[trip.gates.indexOf(gate)] ?? 0, y: baseline + 21 };
          const place = placeAt({ x: mix(leftAt(gate.at) + 28, bin.x + 18, fall), y: baseline + 26 * fall });
          const hasLeft = leftAt(now) > bin.x;
          return (
            <g key={text} data-ink="wait">
              {hasLeft ? (
                <path className="gates-icon" strokeDasharray="2 5" d={`M${bin.x} ${y + 20}V${bin.y}`} />
              ) : null}
              <Badge {...bin} kind="trash" color="var(--wait)" scale={1.25 * fall} />
              <text className="drawing-bold" textDecoration="line-through" transform={place}>
                {text}
              </text>
            </g>
          );
        }
        return (
          <g
            key={text}
            data-ink={mark === "bad" ? "bad" : "plain"}
            transform={placeAt({ x: leftAt(now) + (isRow ? index * column : 0), y: baseline })}
          >
            {mark === "quiet" ? (
              <circle data-ink="quiet" cx={16} cy={-4.5} r={2} />
            ) : (
              <Badge x={16} y={-4.5} kind={BADGE_KINDS[mark]} scale={0.8} />
            )}
            <text x={28}>{text}</text>
          </g>
        );
      })}
    </g>
  );
}
