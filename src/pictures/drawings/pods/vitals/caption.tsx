// What goes before the goal's label: the customers' title, and a key for bars that are too short for their own words.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { vitalsText } from "../../../text/vitals.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { Label } from "../../general/lanes/parts.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { listGates, type VitalsPartProps } from "./layout.ts";

const SWATCH = { size: 12, gap: 5 };
const GAP = 12;

export function Caption({ data, layout, labels }: VitalsPartProps): ReactNode {
  const { x, left, right, now } = useScale();
  const y = layout.captionY;
  const title = vitalsText.customers();
  const key = timeLanesText.notReady();
  const keyWidth = widthOf(key, "sans", "large");
  const gates = listGates(data, layout, x).filter(({ from }) => from < now);
  const hasKey = gates.length > 0 && gates.every(({ from, to }) => x(to) - x(from) <= keyWidth + SWATCH.gap);
  const end = labels.find(({ kind }) => kind === "serve")?.left ?? right;
  const titleEnd = left + widthOf(title, "bold", "large");
  const keyRoom = hasKey ? GAP + SWATCH.size + SWATCH.gap + keyWidth : 0;
  const hasTitle = data.spare === undefined && titleEnd + keyRoom < end;
  const keyX = hasTitle ? titleEnd + GAP : left;
  return (
    <>
      {hasTitle ? <Label x={left} y={y} text={title} align={0} /> : null}
      {hasKey && left + keyRoom < end ? (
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
