// A lane's title, which is beside it, or above it on a phone.
import type { ReactNode } from "react";
import { widthOf } from "../../kit/layout/fit.ts";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { useScale } from "./chart.tsx";
import type { LaneIcon } from "./model.ts";
import { Label, type LaneRow, LINE_PITCH } from "./parts.tsx";

const TITLE = { iconRadius: 11, afterIcon: 29, width: 76, linePitch: 17, narrowOffset: 9 };
const LAST_SPACE = / (?=[^ ]*$)/;

const ICONS: Readonly<Record<Exclude<LaneIcon, "pod">, string>> = {
  node: "M-9-5V4Q-9 7-6 7H6Q9 7 9 4V-5M-9 2H9",
  service: "M-4-6H4A6 6 0 0 1 4 6H-4A6 6 0 0 1-4-6M-4 0H4",
  clock: "M0-8A8 8 0 0 0 0 8A8 8 0 0 0 0-8M0-4V0L3 2",
  file: "M-6-9H2L7-4V9H-6ZM2-9V-4H7",
  process: "M-9-7H9V7H-9ZM-5-3-2 0-5 3M1 3H5",
  object: "M-8-8H8V8H-8ZM-4-3H4M-4 0H4M-4 3H1",
};

interface TitleProps extends LaneRow {
  readonly text: string;
  readonly icon?: LaneIcon;
  /** Above its lane, it then hides the lines that would run between its letters. */
  readonly isBacked?: boolean;
}

export function Title({ text, icon, isBacked = false, y, height }: TitleProps): ReactNode {
  const { isNarrow, left } = useScale();
  if (isNarrow)
    return (
      <>
        {isBacked && (
          <rect
            x={left}
            y={y - TITLE.narrowOffset - LINE_PITCH / 2}
            width={widthOf(text, "bold", "large") + TITLE.narrowOffset}
            height={LINE_PITCH}
            fill="var(--surface)"
          />
        )}
        <Label x={left + TITLE.narrowOffset} y={y - TITLE.narrowOffset} text={text} align={0} />
      </>
    );
  const middle = y + height / 2;
  const wraps = icon !== undefined && widthOf(text, "sans", "large") > TITLE.width;
  const lines = wraps ? text.split(LAST_SPACE) : [text];
  return (
    <>
      {icon === "pod" ? <Pod x={TITLE.iconRadius} y={middle} radius={TITLE.iconRadius} /> : null}
      {icon === undefined || icon === "pod" ? null : (
        <path className="lane-line" d={ICONS[icon]} transform={`translate(${TITLE.iconRadius} ${middle})`} />
      )}
      {lines.map((line, index) => (
        <Label
          key={line}
          x={icon === undefined ? 0 : TITLE.afterIcon}
          y={middle + (index - (lines.length - 1) / 2) * TITLE.linePitch}
          text={line}
          align={0}
        />
      ))}
    </>
  );
}
