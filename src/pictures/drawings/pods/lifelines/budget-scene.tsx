// The handle moves the end of a startup probe's budget, in seconds. Its rail is the time axis.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { vitalsText } from "../../../text/vitals.ts";
import { type Scale, ScaleContext } from "../../general/lanes/chart.tsx";
import { bottomOf } from "../../general/lanes/parts.tsx";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { mix } from "../../kit/layout/motion.ts";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Body, Kills } from "../vitals/body.tsx";
import { LABEL_LIFT, layOut } from "../vitals/layout.ts";
import type { VitalsPicture } from "../vitals/model.ts";
import { Plate } from "../vitals/plate.tsx";
import { Probes } from "../vitals/probes.tsx";
import "./budget-scene.css";

const MARGIN = { left: 14, right: 20 };
/** The budget's bar lies above the probes. */
const BAR = { height: 22, gap: 4, inset: 6 };
/** Measured up from the lower edge. */
const RAIL_LIFT = 52;
const CHART_LIFT = 104;
const VERDICT_DROP = 20;

export function BudgetScene(props: HandleProps<VitalsPicture>): ReactNode {
  const { data, size, handle, controls, snapshot } = props;
  const top = BAR.height + BAR.gap;
  const scale = scaleOf(data, size.width, size.height - CHART_LIFT - top);
  const { x, left } = scale;
  const xOf = (seconds: number): number => x(1000 * seconds);
  const budget = Number(snapshot.values[handle.name]);
  const layout = layOut(data, scale);
  const parts = { data, layout, labels: [] };
  const { threshold = 0, periodMillis = 0 } = data.probes.find(({ type }) => type === "startup") ?? {};
  const text = `${threshold} × ${timeLanesText.seconds({ value: periodMillis / 1000 })}`;
  const { from = 0, startMillis = 0 } = data.phases[0] ?? {};
  const startEnd = x(from + startMillis);
  const isKilled = data.kills.length > 0;
  const floor = top + bottomOf(layout.body);
  // The verdict stands on the side of the start's end that the handle's line does not cross.
  const verdict = isKilled ? { x: startEnd, room: size.width - startEnd } : { x: left, room: startEnd - left };
  return (
    <HandleSheet {...props} rail={{ y: size.height - RAIL_LIFT, xOf, origin: 0, text, stemTo: floor }}>
      {/* The handle's line goes on behind the chart, where it hides no kill. */}
      <path
        className="handle-glide"
        transform={`translate(${xOf(budget)})`}
        d={`M0 0V${floor}`}
        stroke={INK.act}
        strokeWidth={3}
      />
      <ScaleContext value={scale}>
        <g className="lane-chart budget-scene">
          <g data-tone="act">
            <rect className="lane-bar handle-glide" x={left} width={xOf(budget) - left} height={BAR.height} rx={5} />
          </g>
          <text x={left + BAR.inset} y={BAR.height / 2} className="drawing-bold">
            {controls?.[handle.name]?.label}
          </text>
          <g transform={`translate(0 ${top})`}>
            <Body {...parts} />
            <Probes {...parts} />
            <Kills {...parts} />
            {isKilled ? null : (
              <Plate
                x={startEnd}
                y={layout.body.y - LABEL_LIFT}
                text={vitalsText.needs({ seconds: startMillis / 1000 })}
                tone="wait"
              />
            )}
          </g>
        </g>
      </ScaleContext>
      <HandleVerdict handle={handle} y={floor + VERDICT_DROP} {...verdict} />
    </HandleSheet>
  );
}

function scaleOf({ length }: VitalsPicture, width: number, bottom: number): Scale {
  const [left, right] = [MARGIN.left, width - MARGIN.right];
  const x = (time: number): number => mix(left, right, Math.min(1, time / length));
  return { window: { from: 0, to: length }, now: length, width, left, right, bottom, isNarrow: width < NARROW, x };
}
