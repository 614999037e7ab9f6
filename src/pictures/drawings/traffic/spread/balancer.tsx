// A client, its connections, and a load balancer.
import type { ReactNode } from "react";
import { spreadText } from "../../../text/spread.ts";
import { type Box, type Curve, type Point, pointAlong } from "../../../views/geometry.ts";
import { during, mix } from "../../kit/layout/motion.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { Laptop, placeAt } from "../../kit/shapes/shapes.tsx";
import type { SpreadOptions } from "./spread.ts";
import "./spread.css";

const CLIENT = { scale: 0.9, label: { x: -32, y: 4 } };
const BALANCER = { box: { x: -54, y: -16, width: 108, height: 32 }, label: { x: 12, y: 4.5 } };
const CORNERS = { proxy: 6, service: 16 };
const NEEDLE = { x: -36, radius: 11, degreesMax: 80 };
const NOTE = { offset: 60, widthMax: 200 };
const PIPE_SAMPLES = 40;

export function Client(point: Point): ReactNode {
  return (
    <g transform={placeAt(point)} className="sheet-ink">
      <Laptop x={0} y={0} scale={CLIENT.scale} color="var(--ink)" />
      <text className="sheet-label" {...CLIENT.label} textAnchor="end">
        {spreadText.client()}
      </text>
    </g>
  );
}

interface BalancerProps {
  readonly at: Point;
  readonly name: string;
  readonly kind: "proxy" | "service";
  readonly angle: number;
}

export function Balancer({ at, name, kind, angle }: BalancerProps): ReactNode {
  const named = useNames();
  return (
    <g transform={placeAt(at)} {...named(name)}>
      <rect className="sheet-outline" {...BALANCER.box} rx={CORNERS[kind]} />
      <g transform={`translate(${NEEDLE.x} 0) rotate(${angle.toFixed(1)})`}>
        <circle className="sheet-solid" r={NEEDLE.radius} />
        <path d="M0-6V6M-4 2l4 4 4-4" stroke="var(--surface)" strokeWidth={2} />
      </g>
      <text className="sheet-label" {...BALANCER.label}>
        {name}
      </text>
    </g>
  );
}

type Choice = Readonly<Record<"at" | "podX", number>>;

/** The needle of a load balancer in the middle of the picture swings toward each Pod that it chooses. */
export function needleAngle(choices: readonly Choice[], balancer: Point, now: number, swingMillis: number): number {
  return choices.reduce(
    (angle, { at, podX }) => mix(angle, NEEDLE.degreesMax * (1 - podX / balancer.x), during(now, at - swingMillis, at)),
    0,
  );
}

/** `x` is that of the load balancer, and `y` is the note's top. */
export function BalancerNote({ x, y, height, notes }: Omit<Box, "width"> & SpreadOptions): ReactNode {
  return (
    <foreignObject x={x + NOTE.offset} y={y} width={Math.min(NOTE.widthMax, x - NOTE.offset)} height={height}>
      <div className="spread-note">{notes?.[0]?.label}</div>
    </foreignObject>
  );
}

/** A connection that is kept alive. `reach` is the share of it that is open. */
export function Pipe({ curves, reach }: { readonly curves: readonly Curve[]; readonly reach: number }): ReactNode {
  const points = Array.from({ length: PIPE_SAMPLES + 1 }, (_, step) =>
    pointAlong(curves, (reach * step) / PIPE_SAMPLES),
  );
  const path = `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join(" ")}`;
  return (
    <>
      <path className="spread-wall" d={path} />
      <path className="spread-pipe" d={path} />
    </>
  );
}
