// A Pod is its hexagon, with a frame around what is inside. The drawing `rooms` has it too.
import type { ReactNode } from "react";
import type { Box, Point } from "../../../views/geometry.ts";
import { Pod, type PodLook } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";

const HEXAGON = { radius: 13, inset: 25, drop: 10 };
const TITLE = { gap: 5, drop: 12 };

export function PodFrame({ look = "solid", ...box }: Box & { readonly look?: PodLook }): ReactNode {
  return (
    <>
      <rect
        {...box}
        rx={12}
        fill={INK.paper}
        stroke={INK.edge}
        strokeDasharray={look === "dashed" ? "4 8" : undefined}
      />
      <Pod x={box.x + HEXAGON.inset} y={box.y + HEXAGON.drop} radius={HEXAGON.radius} look={look} />
    </>
  );
}

/** Where the Pod's name begins. */
export function titlePlaceOf({ x, y }: Point): Point & { readonly anchor: "start" } {
  return { x: x + HEXAGON.inset + HEXAGON.radius + TITLE.gap, y: y + TITLE.drop, anchor: "start" };
}
