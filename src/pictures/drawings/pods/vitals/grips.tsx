// The handles of the liveness probe, each of which hangs from one of its attempts, and that of the start-up time. They
// follow their settings before the run does.
import type { ReactNode } from "react";
import { vitalsText } from "../../../text/vitals.ts";
import { clamp } from "../../../views/geometry.ts";
import { timeAt, useScale } from "../../general/lanes/chart.tsx";
import { Label } from "../../general/lanes/parts.tsx";
import { Grip, Knob, knobWidth } from "../../kit/controls/grip.tsx";
import { type Settable, type Slider, sliderOf } from "../../kit/controls/slider.ts";
import { widthOf } from "../../kit/layout/fit.ts";
import { layOut } from "./layout.ts";
import type { VitalsPicture } from "./model.ts";

const STEM = 16;
const BOLT_GAP = 14;
/** The period's knob hangs from the fifth attempt, so that a step is wide enough for a finger. */
const PERIOD_STEP_MILLIS = 5000;

interface Props extends Settable {
  readonly data: VitalsPicture;
  /** The controls that the handles set. */
  readonly drag: Readonly<Partial<Record<"kill" | "period" | "finish", string>>>;
}

export function Grips({ data, drag, ...settable }: Props): ReactNode {
  const { sky, body } = layOut(data, useScale());
  const [kill, period, finish] = [drag.kill, drag.period, drag.finish].map((name) => sliderOf(settable, name));
  const y = sky.y + STEM;
  const liveness = data.probes.find(({ type }) => type === "liveness");
  if (liveness === undefined) return null;
  const { results, periodMillis, timeoutMillis } = liveness;
  const tick = results[0]?.since ?? 0;
  const firstFailure =
    data.hangAt === undefined
      ? (results[0]?.at ?? 0)
      : tick + Math.ceil((data.hangAt - tick) / periodMillis) * periodMillis + timeoutMillis;
  const interval = Math.max(periodMillis, timeoutMillis);
  return (
    <>
      {kill && (
        <TimeGrip
          text={`failureThreshold: ${kill.value}`}
          slider={kill}
          y={y}
          first={firstFailure}
          stepMillis={interval}
        />
      )}
      {period && (
        <TimeGrip
          text={`periodSeconds: ${period.value}`}
          slider={period}
          y={y}
          first={PERIOD_STEP_MILLIS}
          stepMillis={PERIOD_STEP_MILLIS}
        />
      )}
      {finish && (
        <TimeGrip
          text={vitalsText.needs({ seconds: finish.value })}
          slider={finish}
          y={body.y}
          first={(data.phases[0]?.from ?? 0) + 1000}
          stepMillis={1000}
          stem={STEM + 4}
        />
      )}
    </>
  );
}

/** Stands in for the handle of the kill while nothing can be dragged, as when a level is still loading. */
export function ThresholdLabel({ data }: Pick<Props, "data">): ReactNode {
  const scale = useScale();
  const threshold = data.probes.find(({ type }) => type === "liveness")?.threshold;
  const [killAt] = data.kills;
  if (threshold === undefined || killAt === undefined) return null;
  const text = `failureThreshold: ${threshold}`;
  const right = scale.x(killAt) - BOLT_GAP;
  // Before the hang, a goal's label may need this row.
  if (right - widthOf(text, "bold", "large") < scale.x(data.hangAt ?? 0)) return null;
  return <Label x={right} y={layOut(data, scale).sky.y + STEM} text={text} tone="act" align={1} />;
}

interface TimeGripProps {
  readonly text: string;
  readonly slider: Slider;
  readonly y: number;
  /** The time at which it stands for the value 1. */
  readonly first: number;
  readonly stepMillis: number;
  /** How far its line reaches down. By default, it reaches up to the probes. */
  readonly stem?: number;
}

function TimeGrip({ text, slider, y, first, stepMillis, stem = -STEM - 4 }: TimeGripProps): ReactNode {
  const scale = useScale();
  const x = scale.x(first + (slider.value - 1) * stepMillis);
  const width = knobWidth(text);
  const valueAt = (position: number): number => 1 + (timeAt(scale, position) - first) / stepMillis;
  return (
    <Grip slider={slider} axis="x" x={x} y={y} valueAt={valueAt}>
      <path d={`M0 0V${stem}`} stroke="var(--act)" strokeWidth={2} />
      <Knob x={clamp(stem > 0 ? -STEM / 2 : -width / 2, -x, scale.width - x - width)} y={0} axis="x" text={text} />
    </Grip>
  );
}
