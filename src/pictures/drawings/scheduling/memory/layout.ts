// The height is the node's memory. The neighbor takes its share from the top, and the Pod from the bottom.
import type { Point } from "../../../views/geometry.ts";
import { mix, progress } from "../../kit/layout/motion.ts";
import type { Scale } from "../../general/lanes/chart.tsx";
import type { MemoryPicture, PodMemory } from "./reader.ts";

/** The column of the requests, to the left of the time axis. */
export const COLUMN = { width: 84, gap: 22 } as const;
const TOP = 26;

export interface MemoryScale extends Scale {
  readonly y: (mebibytes: number) => number;
  /** The mebibytes that the neighbor leaves free. */
  readonly free: number;
}

export function memoryScale(scale: Scale, { allocatable, neighbor }: MemoryPicture): MemoryScale {
  return {
    ...scale,
    y: (mebibytes) => mix(scale.bottom, TOP, mebibytes / allocatable),
    free: allocatable - Math.round(neighbor.usage?.last ?? 0),
  };
}

interface UsageLayout {
  /** Where the use has got to. */
  readonly tip: Point;
  /** The paths around the whole use, and around the part above the request. */
  readonly area: string;
  readonly excess: string | undefined;
  readonly hasRoomForName: boolean;
  /** The width that the excess has for a label. */
  readonly excessRoom: number;
}

const LABELED_FROM_HEIGHT = { area: 40, excess: 56 };
const LABEL_HEIGHT = 16;

export function layOutUsage(
  usage: NonNullable<PodMemory["usage"]>,
  request: number,
  { x, y, now, free }: MemoryScale,
): UsageLayout {
  const used = mix(usage.first, usage.last, progress(now, usage.from, usage.to));
  const xWhenUsing = (amount: number): number =>
    x(mix(usage.from, usage.to, progress(amount, usage.first, usage.last)));
  // A node has a reserve beyond what it offers to Pods. It is not drawn, so the slope levels off.
  const tip = { x: x(Math.min(now, usage.to)), y: y(Math.min(used, free)) };
  const slope = `L${used > free ? xWhenUsing(free) : tip.x} ${tip.y}H${tip.x}`;
  const triangle = { width: tip.x - xWhenUsing(request), height: y(request) - y(used) };
  return {
    tip,
    area: `M${x(usage.from)} ${y(0)}V${y(usage.first)}${slope}V${y(0)}Z`,
    excess: used > request ? `M${xWhenUsing(request)} ${y(request)}${slope}V${y(request)}Z` : undefined,
    hasRoomForName: y(0) - y(used) > LABELED_FROM_HEIGHT.area,
    excessRoom:
      triangle.height > LABELED_FROM_HEIGHT.excess ? triangle.width * (1 - LABEL_HEIGHT / triangle.height) : 0,
  };
}
