// Chooses which of a probe's results get a numbered badge or a small mark, so that none covers another.
import type { Scale } from "../../general/lanes/chart.tsx";
import type { ProbeRow } from "../lifelines/read-probes.ts";
import { widthOfMillis } from "./layout.ts";

type Result = ProbeRow["results"][number];

export const MARK_RADIUS = 7;
const BADGE_RADIUS = 10.5;
/** Closer marks shrink. */
const MARK_SPACING = 16;
/** The kubelet repeats a readiness probe at once while a container starts, and such a burst gets one badge. */
const BURST_MILLIS = 500;

export interface Marks {
  readonly badges: readonly Result[];
  readonly plain: readonly Result[];
  /** Of the plain ones. */
  readonly scale: number;
}

/** The failure that reaches the threshold comes first, then the last one of a shorter series, and then the others. */
export function chooseMarks({ type, results, threshold, periodMillis }: ProbeRow, axis: Scale): Marks {
  const { x } = axis;
  const spacing = widthOfMillis(axis, periodMillis);
  const scale = Math.min(1, spacing / MARK_SPACING);
  const placed = new Map<Result, number>();
  const place = (candidates: readonly Result[], radius: number): readonly Result[] =>
    candidates.filter((result) => {
      const isFree = [...placed].every(([other, reach]) => Math.abs(x(other.at) - x(result.at)) >= radius + reach);
      if (isFree) placed.set(result, radius);
      return isFree;
    });
  const apart = results.filter(({ at }, index) => at - (results[index - 1]?.at ?? -Infinity) >= BURST_MILLIS);
  const counted = type === "readiness" ? apart : results;
  const isCounted = ({ failures }: Result): boolean => failures > 0 && failures <= threshold;
  const decisive = counted.filter(({ failures }) => failures === threshold);
  const last = counted.filter(({ failures }, index) => (counted[index + 1]?.failures ?? 0) <= failures);
  const others = spacing < 2 * BADGE_RADIUS ? [] : counted;
  const badges = place([...decisive, ...last, ...others].filter(isCounted), BADGE_RADIUS);
  return { badges, plain: place(results, (MARK_RADIUS - 1) * scale), scale };
}
