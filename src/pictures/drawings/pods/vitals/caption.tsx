// What goes before the goal's label: the customers' title, and a key for bars that are too short for their own words.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { vitalsText } from "../../../text/vitals.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { Label } from "../../general/lanes/parts.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { listGates, type PartProps } from "./layout.ts";

const SWATCH = { size: 12, gap: 5 };
const GAP = 12;

export function Caption({ data, layout }: PartProps): ReactNode {
  const { x, left, right, now } = useScale();
  const y = layout.captionY;
  const title = vitalsText.customers();
  const key = timeLanesText.notReady();
  const keyWidth = widthOf(key, "sans", "large");
  const hasKey = listGates(data, layout, x).some(
    ({ from, to }) => from < now && x(to) - x(from) <= keyWidth + SWATCH.gap,
  );
  const middles = data.goals.filter(({ kind }) => kind === "serve").map(({ from, to }) => x((from + to) / 2));
  const end = Math.min(right, ...middles.map((middle) => middle - widthOf(vitalsText.serve(), "bold", "large") / 2));
  const titleEnd = left + widthOf(title, "bold", "large");
  const keyRoom = hasKey ? GAP + SWATCH.size + SWATCH.gap + keyWidth : 0;
  const hasTitle = data.spare === undefined && titleEnd + keyRoom < end;
  const keyX = hasTitle ? titleEnd + GAP : left;
  return (
    <>
      {hasTitle ? <Label x={left} y={y} text={title} align={0} /> : null}
      {hasKey && left + keyRoom - GAP < end ? (
        <g data-tone="act">
          <rect className="lane-bar" x={keyX} y={y - SWATCH.size / 2} width={SWATCH.size} height={SWATCH.size} rx={3} />
          <text x={keyX + SWATCH.size + SWATCH.gap} y={y}>
            {key}
          </text>
        </g>
      ) : null}
    </>
  );
}
