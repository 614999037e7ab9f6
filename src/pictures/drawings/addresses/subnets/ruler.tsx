import type { ReactNode } from "react";
import type { Box } from "../../../views/geometry.ts";
import { Hatch } from "../../kit/cluster/parts.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";

const RULER = { divisions: 16, shortTick: 5 };

/** A block of addresses, which starts at the left edge. */
export function Ruler(box: Box): ReactNode {
  return (
    <>
      <rect {...box} rx={4} fill={INK.paper} stroke={INK.edge} />
      <path d={ticksOf(box)} stroke="var(--line)" />
    </>
  );
}

function ticksOf({ y, width, height }: Box): string {
  return Array.from({ length: RULER.divisions - 1 }, (_, index) => {
    const length = index % 2 === 0 ? RULER.shortTick : height;
    return `M${(width * (index + 1)) / RULER.divisions} ${y}v${length}`;
  }).join("");
}

export const GAUGE_HEIGHT = 16;

interface GaugeProps {
  readonly needed: number;
  /** Undefined until there is a subnet. */
  readonly room: number | undefined;
  readonly box: Box;
}

/** What is needed, against what a subnet has room for. */
export function Gauge({ needed, room: known, box }: GaugeProps): ReactNode {
  const room = known ?? 0;
  const unit = box.width / Math.max(needed, room);
  const fitting = Math.min(needed, room) * unit;
  const excess = { ...box, x: box.x + fitting, width: needed * unit - fitting };
  return (
    <>
      <rect {...box} width={room * unit} fill={INK.paper} stroke="currentColor" />
      <rect {...box} width={fitting} fill="currentColor" />
      <g color={known === undefined ? INK.edge : INK.bad}>
        <rect {...excess} fill="none" stroke="currentColor" strokeDasharray="3 3" />
        <Hatch {...excess} />
      </g>
    </>
  );
}
