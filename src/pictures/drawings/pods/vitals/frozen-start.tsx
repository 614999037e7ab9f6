import type { ReactNode } from "react";
import { vitalsTaskText } from "../../../text/vitals-task.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { bottomOf, LINE_PITCH } from "../../general/lanes/parts.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { BAR_HEIGHT, KILL_HEIGHT, type VitalsPartProps } from "./layout.ts";
import { Plate } from "./plate.tsx";

const PADDING = 3;

/** A frozen start that is cut short looks like any other, so a pin marks it. */
export function FrozenStart({ data: { hangDuringStartAt }, layout: { body, isLow } }: VitalsPartProps): ReactNode {
  const { x, now } = useScale();
  if (hangDuringStartAt === undefined || now < hangDuringStartAt) return null;
  const text = vitalsTaskText.frozenStart();
  const y = isLow ? body.y + KILL_HEIGHT / 2 : bottomOf(body) + LINE_PITCH / 2 + 2 * PADDING;
  return (
    <g data-tone="bad">
      <path className="lane-line" d={`M${x(hangDuringStartAt)} ${y}V${bottomOf(body) - BAR_HEIGHT / 2}`} />
      <Plate x={x(hangDuringStartAt) + widthOf(text, "bold", "large") / 2 - PADDING} y={y} text={text} tone="bad" />
    </g>
  );
}
