import type { ReactNode } from "react";
import { placeAt, ResultBadge } from "../../../pictures/drawings/kit/shapes/shapes.tsx";
import type { Point } from "../../../pictures/views/geometry.ts";
import type { CustomerKind } from "./shop-moments.ts";

const MOUTHS: Readonly<Record<CustomerKind, string>> = {
  served: "M-3-28q3 3 6 0",
  bought: "M-4-28.5q4 5 8 0",
  waiting: "M-3-27h6",
  refused: "M-3-26q3-3 6 0",
};

/** The point is between the feet. */
export function Customer({ kind, ...point }: Point & { readonly kind: CustomerKind }): ReactNode {
  return (
    <g className="year-customer" data-kind={kind} transform={placeAt(point)}>
      <path d="M-12 0v-9a12 12 0 0 1 24 0v9Z" fill="currentColor" />
      <circle cy={-31} r={10} fill="var(--surface)" stroke="currentColor" strokeWidth={2} />
      <path d={`M-3.5-34v1M3.5-34v1${MOUTHS[kind]}`} fill="none" stroke="currentColor" strokeWidth={1.8} />
      {kind === "bought" ? <Cup x={-1} y={-3} scale={0.5} tea="#dba43a" /> : null}
      {kind === "refused" ? <ResultBadge x={0} y={-9} scale={0.7} isGood={false} /> : null}
      {kind === "waiting" ? <path d="M-4-15h8l-8 11h8Z" fill="none" stroke="var(--surface)" strokeWidth={1.6} /> : null}
    </g>
  );
}

interface CupProps extends Point {
  readonly tea: string;
  readonly scale: number;
}

/** The cup on the shop's own page. */
export function Cup({ tea, scale, ...point }: CupProps): ReactNode {
  return (
    <g transform={placeAt(point, scale)} stroke="#e9e0cd" strokeWidth={3}>
      <path d="M15-18h2a5 5 0 0 1 0 10h-3" fill="none" />
      <path d="M-15-22h30v8A14 14 0 0 1 1 0h-2a14 14 0 0 1-14-14Z" fill={tea} />
    </g>
  );
}
