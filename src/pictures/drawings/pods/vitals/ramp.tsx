// A container's start, as a ramp that it climbs.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { bottomOf, LINE_PITCH, type LaneRow } from "../../general/lanes/parts.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { progress } from "../../kit/layout/motion.ts";
import type { LifelinePhase } from "../lifelines/read-phases.ts";
import type { VitalsPartProps } from "./layout.ts";

const TEXT = { inset: 8, lift: 11 };
/** A start below `complete` was cut short. Dashes continue the first such start, and those that came `far`. */
const LEVEL = { complete: 0.99, far: 0.5 };

/** How far up the ramp the container is at the end of the phase, from 0 to 1. */
export function levelOf({ state, from, to, startMillis }: LifelinePhase): number {
  if (state === "starting") return progress(to, from, from + startMillis);
  return state === "backOff" || state === "ended" ? 0 : 1;
}

export function Slope({
  phase,
  hasLabel,
  ...ramp
}: LaneRow & { readonly phase: LifelinePhase; readonly hasLabel: boolean }): ReactNode {
  const { x } = useScale();
  const floor = bottomOf(ramp);
  const rise = levelOf(phase) * ramp.height;
  const slope = `M${x(phase.from)} ${floor}L${x(phase.to)} ${floor - rise}`;
  const text = timeLanesText.starting();
  // The triangle's width at the top of a line of text.
  const room = (x(phase.to) - x(phase.from)) * (1 - LINE_PITCH / rise);
  return (
    <g data-tone="wait" data-phase={phase.state}>
      <path className="lane-bar" d={`${slope}V${floor}Z`} />
      <path className="lane-line" d={slope} />
      {hasLabel && room > widthOf(text, "sans", "large") + TEXT.inset ? (
        <text x={x(phase.to) - TEXT.inset} y={floor - TEXT.lift} textAnchor="end">
          {text}
        </text>
      ) : null}
    </g>
  );
}

/** Dashes show where a start would have ended. */
export function UnfinishedSlopes({ data, layout: { body } }: VitalsPartProps): ReactNode {
  const { x, now } = useScale();
  return data.phases
    .filter((phase) => phase.state === "starting" && phase.to < now && levelOf(phase) < LEVEL.complete)
    .filter((phase, index) => index === 0 || levelOf(phase) > LEVEL.far)
    .filter(({ from, startMillis }) => from + startMillis <= data.length)
    .map((phase) => {
      const y = bottomOf(body) - levelOf(phase) * body.height;
      const rest = `M${x(phase.to)} ${y}L${x(phase.from + phase.startMillis)} ${body.y}`;
      return <path key={phase.from} className="lane-line lane-dashed" data-tone="wait" d={rest} />;
    });
}
