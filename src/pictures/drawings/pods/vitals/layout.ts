// From the top: the probes, the sky that a bolt crosses, the container, its customers, and a spare Pod.
import type { CSSProperties } from "react";
import type { Scale } from "../../general/lanes/chart.tsx";
import type { LaneRow } from "../../general/lanes/parts.tsx";
import type { Span } from "../../sketch/model.ts";
import type { VitalsGoal, VitalsPicture } from "./model.ts";

export const BAR_HEIGHT = 20;
/** The top of the container, where a bolt lands. */
export const KILL_HEIGHT = 27;
/** From the top of a shape to the middle of its label. */
export const LABEL_LIFT = 10;
const PROBE_PITCH = 44;
const SKY = { full: 46, low: 20 };
const BODY = { min: 40, max: 140 };
/** The way from a customer to a Pod, which a bar closes while the Pod is not ready. */
const WAY = { full: 28, low: 6, spare: 12 };
const FACE_SHARE = 1 / 45;
const CAPTION = 26;

export interface VitalsLayout {
  /** A low picture has room only for the container and its customers. */
  readonly isLow: boolean;
  /** The middle of a probe's results, which have its title above them. */
  readonly probeY: (index: number) => number;
  readonly sky: LaneRow;
  readonly body: LaneRow;
  readonly gate: LaneRow;
  readonly faces: LaneRow;
  readonly captionY: number;
  readonly spare: LaneRow;
}

export function layOut(
  { probes, spare, customers, goals }: VitalsPicture,
  { bottom, left, right }: Scale,
): VitalsLayout {
  const hasFaces = customers.length + goals.length > 0;
  const faceHeight = 2 * FACE_SHARE * (right - left);
  const probesHeight = Math.max(1, probes.length) * PROBE_PITCH;
  const spareHeight = spare === undefined ? 0 : BAR_HEIGHT + WAY.spare;
  const room = hasFaces ? bottom - CAPTION - faceHeight : bottom;
  const free = room - probesHeight - spareHeight - WAY.full;
  const isLow = free < SKY.low + BODY.min;
  const facesY = isLow ? room : room - spareHeight;
  const floor = facesY - (isLow ? WAY.low : WAY.full);
  const skyY = isLow ? 0 : probesHeight;
  const height = Math.min(BODY.max, floor - skyY - (free < SKY.full + 2 * BODY.min ? SKY.low : SKY.full));
  return {
    isLow,
    probeY: (index) => (index + 1) * PROBE_PITCH - BAR_HEIGHT / 2 - 2,
    sky: { y: skyY, height: floor - height - skyY },
    body: { y: floor - height, height },
    gate: { y: floor + 2, height: BAR_HEIGHT },
    faces: { y: facesY, height: faceHeight },
    captionY: bottom - CAPTION / 2 + 2,
    spare: { y: bottom - CAPTION - BAR_HEIGHT, height: BAR_HEIGHT },
  };
}

/**
 * The times without readiness that are long enough to close a customer's way. They matter only with a readiness probe.
 */
export function listGates(
  { unready, probes }: VitalsPicture,
  { isLow, faces }: VitalsLayout,
  x: Scale["x"],
): readonly Span[] {
  const isProbed = probes.some(({ type }) => type === "readiness");
  return isLow || !isProbed ? [] : unready.filter(({ from, to }) => x(to) - x(from) >= faces.height);
}

export interface VitalsPartProps {
  readonly data: VitalsPicture;
  readonly layout: VitalsLayout;
  /** The labels of the goals, or the Pod's name, to which other labels give way. */
  readonly labels: readonly {
    readonly kind: VitalsGoal["kind"] | "name";
    readonly left: number;
    readonly right: number;
  }[];
  /** Whether handles tell the time of a start and of a kill. */
  readonly hasGrips?: boolean;
  /** The times in which a kill meets a goal. */
  readonly wantedKills?: readonly Span[];
  /** Set once the level is solved, and its run has played. */
  readonly win?: Win | undefined;
}

/** How the container and a failed request look in a run that is won. */
export interface Win {
  readonly phaseStyleAt: (at: number) => CSSProperties;
  readonly failureStyleAt: (at: number) => CSSProperties;
}

export function widthOfMillis({ x, window }: Scale, millis: number): number {
  return x(window.from + millis) - x(window.from);
}
