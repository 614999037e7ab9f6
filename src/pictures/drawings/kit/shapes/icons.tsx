import type { ReactNode } from "react";
import type { Box, Point } from "../../../views/geometry.ts";
import { HEXAGON_RADIUS } from "./hexagon.ts";
import { useNames } from "./names.ts";
import { cylinderPaths, Pod } from "./shapes.tsx";
import { INK } from "./strokes.tsx";

/** Paints its children in the color of the name. */
export function Named({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactNode {
  return (
    <g className="sheet-named" {...useNames()(name)}>
      {children}
    </g>
  );
}

/** Each tooth has four corners: two at its tip, and two at its root. */
const TEETH = { corners: 32, tipRadius: 16, rootRadius: 12 };
const GEAR = Array.from({ length: TEETH.corners }, (_, corner) => {
  const radius = corner % 4 < 2 ? TEETH.tipRadius : TEETH.rootRadius;
  const angle = (2 * Math.PI * corner) / TEETH.corners;
  return `${(radius * Math.cos(angle)).toFixed(1)} ${(radius * Math.sin(angle)).toFixed(1)}`;
});
const CIRCLE = "M0-16a16 16 0 1 0 .01 0Z";

/** The outline and the inner strokes of each icon, around the origin. */
const ICONS = {
  process: [`M${GEAR.join("L")}Z`, "M0-4.5a4.5 4.5 0 1 0 .01 0Z"],
  port: ["M-10-14h20q4 0 4 4v20q0 4-4 4h-20q-4 0-4-4v-20q0-4 4-4Z", "M-7-6H7v8H3v4h-6V2h-4Z"],
  file: ["M-11-14H4l7 7v21h-22Z", "M-5-3H3M-5 2H5M-5 7H5"],
  disk: cylinderPaths(26, 15),
  memory: ["M-32-12h64v24H4V8h-8v4h-28Z", "M-25-6h8v8h-8ZM-11-6h8v8h-8ZM3-6h8v8H3ZM17-6h8v8h-8Z"],
  eye: ["M-17 0Q0-20 17 0Q0 20-17 0Z", "M0-4.5a4.5 4.5 0 1 0 .01 0Z"],
  router: [CIRCLE, "M-8-4H8L4-8M8 4H-8l4 4"],
  power: [CIRCLE, "M0-9v8M-5-5.5a7.5 7.5 0 1 0 10 0"],
  program: ["M-14-14h28q3 0 3 3v22q0 3-3 3h-28q-3 0-3-3v-22q0-3 3-3Z", "M-9-5l5 5-5 5M1 6h8"],
} as const;

interface IconProps extends Point {
  readonly kind: "pod" | "process" | "port" | "file" | "disk" | "memory" | "eye" | "router" | "power" | "program";
  /** A dashed icon stands for something that is absent. */
  readonly look?: "solid" | "outline" | "dashed";
  readonly ink?: string | undefined;
  readonly scale?: number;
  readonly degrees?: number;
}

export function Icon({ kind, x, y, look = "solid", ink, scale = 1, degrees = 0 }: IconProps): ReactNode {
  if (kind === "pod")
    return <Pod x={x} y={y} radius={HEXAGON_RADIUS * scale} look={look} color={ink ?? "currentColor"} />;
  const [outline, strokes] = ICONS[kind];
  const isSolid = look === "solid";
  return scale === 0 ? null : (
    <g
      transform={`translate(${x} ${y}) scale(${scale}) rotate(${degrees})`}
      color={ink}
      strokeWidth={1.8 / Math.max(1, scale)}
    >
      <path
        d={outline}
        fill={isSolid ? "currentColor" : INK.paper}
        stroke="currentColor"
        strokeDasharray={look === "dashed" ? "3 4" : undefined}
      />
      {look === "dashed" ? null : <path d={strokes} fill="none" stroke={isSolid ? INK.paper : "currentColor"} />}
    </g>
  );
}

const BRICK = { width: 18, height: 9, margin: 0.7 };

/** A brick wall. As `share` falls to 0, it is taken down from the top, and leaves a dotted outline. */
export function Wall({ x, y, width, height, share = 1 }: Box & { readonly share?: number }): ReactNode {
  const rows = Math.round(height / BRICK.height);
  const columns = Math.max(2, Math.round(width / BRICK.width));
  const bricks = Array.from({ length: Math.round(rows * share) }, (_row, row) =>
    Array.from({ length: columns + (row % 2) }, (_column, column) => {
      const offset = column - (row % 2) / 2;
      const left = x + (Math.max(0, offset) * width) / columns + BRICK.margin;
      const right = x + (Math.min(columns, offset + 1) * width) / columns - BRICK.margin;
      const bottom = y + height - (row * height) / rows - BRICK.margin;
      const rise = height / rows - 2 * BRICK.margin;
      return `M${left.toFixed(1)} ${bottom.toFixed(1)}H${right.toFixed(1)}v${(-rise).toFixed(1)}H${left.toFixed(1)}Z`;
    }).join(""),
  );
  return (
    <>
      <path
        d={`M${x} ${y}h${width}v${height}h${-width}Z`}
        fill="none"
        stroke={INK.edge}
        strokeDasharray="1 5"
        opacity={1 - share}
      />
      <path d={bricks.join("")} fill="var(--sheet-brick)" />
    </>
  );
}

/** A Pod's hexagon, stretched so that its containers fit inside. */
export function PodOutline({ x, y, width, height }: Box): ReactNode {
  const slope = 26;
  const half = width / 2;
  const outline = `M${x} ${y + slope}l${half} ${-slope}l${half} ${slope}v${height - 2 * slope}l${-half} ${slope}l${-half} ${-slope}Z`;
  return <path d={outline} fill={INK.paper} stroke="var(--sheet-blue)" strokeWidth={2.5} />;
}

/** A cone of light from `from` to a vertical edge around `to`. */
export function Beam({
  from,
  to,
  spread,
}: {
  readonly from: Point;
  readonly to: Point;
  readonly spread: number;
}): ReactNode {
  return <path d={`M${from.x} ${from.y}L${to.x} ${to.y - spread}v${2 * spread}Z`} className="sheet-light" />;
}
