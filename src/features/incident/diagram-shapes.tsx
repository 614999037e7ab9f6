// The shapes of an application's parts, each around the origin.
import type { ReactNode } from "react";
import { placeAt, Pod } from "../../pictures/drawings/kit/shapes/shapes.tsx";
import { clamp } from "../../pictures/views/geometry.ts";
import { RADIUS, type Replay } from "./diagram-layout.ts";

export type Tier = Replay["diagram"]["tiers"][number]["tier"];
export type PodState = NonNullable<Replay["pods"][number]["tiers"][Tier]>[number];

const GLYPHS: Readonly<Record<Tier, string>> = {
  web: "M-8-6.5H8v13H-8ZM-8-2H8",
  api: "M-3-7q-3 0-3 3t-3 4q3 1 3 4t3 3M3-7q3 0 3 3t3 4q-3 1-3 4t-3 3",
  cache: "M2-9-6 1.5H0L-2 9 6-1.5H0Z",
  worker:
    "M0-5A5 5 0 1 0 0 5 5 5 0 1 0 0-5M0-5v-3.5M0 5v3.5M4.3-2.5l3-1.8M-4.3 2.5l-3 1.8M4.3 2.5l3 1.8M-4.3-2.5l-3-1.8",
  queue: "M-8-6.5v13M-2.7-6.5v13M2.7-6.5v13M8-6.5v13",
  cronJob: "M0-8A8 8 0 1 0 0 8 8 8 0 1 0 0-8M0-4.5V0l3.5 2",
  recipient: "M-8-5.5H8v11H-8ZM-8-5.5 0 1l8-6.5",
  replicas: "M-8-2.5H3V8H-8ZM-3-2.5V-8H8V2.5H3",
  db: "M-7-5.5a7 3 0 0 1 14 0v11a7 3 0 0 1-14 0ZM-7-5.5a7 3 0 0 0 14 0M-7 0A7 3 0 0 0 7 0",
};

const LOOKS = { ready: "solid", unready: "outline", pending: "dashed", failing: "failing" } as const;
const PODS_MAX = 6;
const RADIUS_MIN = 12;
/** In radii. */
const POD = { width: 1.75, pitch: 1.85 };

interface PodsProps {
  readonly tier: Tier;
  readonly states: readonly PodState[];
  /** The width that they may take. More Pods overlap. */
  readonly room: number;
}

export function Pods({ tier, states, room }: PodsProps): ReactNode {
  const shown = states.slice(-PODS_MAX);
  const radius = shown.length <= 1 ? RADIUS : clamp(room / (shown.length * POD.pitch), RADIUS_MIN, RADIUS);
  const step = Math.min(radius * POD.pitch, (room - radius * POD.width) / Math.max(1, shown.length - 1));
  const span = step * (shown.length - 1);
  if (shown.length === 0) return <Pod x={0} y={0} radius={radius} look="dashed" color="var(--edge)" />;
  return (
    <>
      <path className="diagram-gap" d={`M${-span / 2} 0h${span}`} />
      {shown.map((state, index) => (
        <g key={index} transform={placeAt({ x: index * step - span / 2, y: 0 }, radius / RADIUS)}>
          <Pod x={0} y={0} radius={RADIUS} look={LOOKS[state]} isLabeled={state !== "failing"} />
          {state === "failing" ? null : (
            <path className="diagram-glyph" data-solid={state === "ready"} d={GLYPHS[tier]} />
          )}
        </g>
      ))}
    </>
  );
}

export function Customers(): ReactNode {
  const people = [
    { x: -14, y: -2, scale: 0.78 },
    { x: 14, y: -2, scale: 0.78 },
    { x: 0, y: 1, scale: 1 },
  ];
  return people.map(({ scale, ...point }) => (
    <g key={point.x} className="sheet-outline" transform={placeAt(point, scale)}>
      <path d="M-13 16v-3q0-11 13-11t13 11v3Z" />
      <circle cy={-9} r={7.5} />
    </g>
  ));
}

/** An Ingress is a gate, and a load balancer spreads one line over three. */
export function Entry({ kind }: { readonly kind: Replay["diagram"]["entry"] }): ReactNode {
  return kind === "ingress" ? (
    <>
      <path className="sheet-outline" d="M-16 18V-3a16 16 0 0 1 32 0V18Z" />
      <path className="diagram-glyph" d="M-8 1H8M2-5 8 1 2 7" />
    </>
  ) : (
    <>
      <circle className="sheet-outline" r={18} />
      <path className="diagram-glyph" d="M-11 0H11M-5 0C1 0 0-8 8-8M-5 0C1 0 0 8 8 8" />
    </>
  );
}

/** A ship's wheel. */
export function ApiServer(): ReactNode {
  const around = (radius: number): readonly string[] =>
    Array.from({ length: 7 }, (_, index) => {
      const angle = (2 * Math.PI * index) / 7;
      return `${(radius * Math.sin(angle)).toFixed(1)} ${(-radius * Math.cos(angle)).toFixed(1)}`;
    });
  return (
    <>
      <path className="sheet-outline" d={`M${around(20).join("L")}Z`} />
      <circle className="diagram-glyph" r={8} />
      <path className="diagram-glyph" d={`M0 0L${around(12).join("M0 0L")}`} />
    </>
  );
}
