import type { ReactNode } from "react";
import type { Box } from "../../../views/geometry.ts";
import { Icon } from "../shapes/icons.tsx";
import { INK, Label } from "../shapes/strokes.tsx";

interface Props extends Box {
  readonly label: string;
  /** From 0 with power to 1 without. */
  readonly darkness: number;
}

/** Distances from the top of the roof. */
const DEPTH = { lamp: 2, eaves: 20, label: 31 };

/** A zone or a data center, with a power lamp on its roof. */
export function Building({ x, y, width, height, label, darkness }: Props): ReactNode {
  const outline = `M${x} ${y + DEPTH.eaves}l${width / 2} ${-DEPTH.eaves}l${width / 2} ${DEPTH.eaves}V${y + height}H${x}Z`;
  const isDark = darkness > 0.5;
  return (
    <>
      <path
        d={outline}
        className="sheet-tint"
        color={INK.cable}
        stroke="currentColor"
        strokeWidth={1.5}
        opacity={1 - darkness}
      />
      <path
        d={outline}
        fill="var(--line)"
        stroke={INK.bad}
        strokeWidth={1.5}
        strokeDasharray="5 5"
        opacity={darkness}
      />
      <Icon kind="power" x={x + width / 2} y={y + DEPTH.lamp} scale={0.85} ink={isDark ? INK.bad : INK.good} />
      <Label x={x + width / 2} y={y + DEPTH.label} font="bold">
        {label}
      </Label>
    </>
  );
}
