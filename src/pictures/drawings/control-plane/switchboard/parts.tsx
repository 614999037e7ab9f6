// The shapes that a level's picture shares with `relay`, which plays the same scene in a figure.
import type { ReactNode } from "react";
import type { Box, Point } from "../../../views/geometry.ts";
import { Laptop, placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { glazeOf } from "../raft/key-figures.tsx";

const STRIPES = [-25, -15, -5, 5, 15];

export function Kubectl({ x, y }: Point): ReactNode {
  return (
    <>
      <Laptop x={x} y={y} scale={0.75} />
      <Label x={x} y={y + 22} font="bold">
        kubectl
      </Label>
    </>
  );
}

/** The API server, to which every wire leads. */
export function Bar({ box, isUp }: { readonly box: Box; readonly isUp: boolean }): ReactNode {
  return (
    <rect
      {...box}
      rx={10}
      fill={isUp ? "var(--act-soft)" : "var(--sunken)"}
      stroke={INK.edge}
      strokeDasharray={isUp ? undefined : "4 4"}
    />
  );
}

/** Its shutter is down unless a container runs in it. */
export function StallFront({
  x,
  y,
  radius,
  isOpen,
}: Point & { readonly radius: number; readonly isOpen: boolean }): ReactNode {
  const stripe = isOpen ? glazeOf(0) : INK.edge;
  return (
    <g className="switchboard-stall" transform={placeAt({ x, y }, radius / 19)} strokeWidth={2}>
      <path d="M-22-24V19H22V-24" fill={isOpen ? "#ffe9ad" : "var(--line)"} stroke={stripe} />
      {!isOpen && <path d="M-22-13h44m0 8h-44m0 8h44m0 8h-44" stroke={stripe} strokeWidth={0.6} />}
      {STRIPES.map((left, index) => (
        <path key={left} d={`M${left} -32h10v8a5 5 0 0 1-10 0Z`} fill={index % 2 === 0 ? stripe : "#f6e3cd"} />
      ))}
      <path d="M-25 19H25" stroke={stripe} strokeWidth={3} />
    </g>
  );
}
