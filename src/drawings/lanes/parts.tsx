// The shapes that the drawings with a time axis share.
import type { ReactNode } from "react";
import { formatPhrase } from "../../text/time-lanes.ts";
import { clamp, type Point } from "../../views/geometry.ts";
import { useNames } from "../kit/names.ts";
import { Badge, placeAt, Pod } from "../kit/shapes.tsx";
import { widthOf } from "../kit/fit.ts";
import { useScale } from "./chart.tsx";
import type { Bar, LaneIcon, Tone } from "./model.ts";

/** The vertical extent of a lane. */
export interface Row {
  readonly y: number;
  readonly height: number;
}

const ICONS: Readonly<Record<Exclude<LaneIcon, "pod">, string>> = {
  node: "M-9-5V4Q-9 7-6 7H6Q9 7 9 4V-5M-9 2H9",
  service: "M-4-6H4A6 6 0 0 1 4 6H-4A6 6 0 0 1-4-6M-4 0H4",
  clock: "M0-8A8 8 0 0 0 0 8A8 8 0 0 0 0-8M0-4V0L3 2",
  file: "M-6-9H2L7-4V9H-6ZM2-9V-4H7",
  process: "M-9-7H9V7H-9ZM-5-3-2 0-5 3M1 3H5",
  object: "M-8-8H8V8H-8ZM-4-3H4M-4 0H4M-4 3H1",
};

interface LabelProps extends Point {
  readonly text: string;
  readonly tone?: Tone | undefined;
  /** The share of the text that is to the left of `x`. */
  readonly align?: 0 | 0.5 | 1;
}

/** Bold text that stays inside the picture, and hides the lines behind it. */
export function Label({ x, y, text, tone, align = 0.5 }: LabelProps): ReactNode {
  const { width } = useScale();
  const named = useNames();
  const length = widthOf(text, "bold", "large");
  const anchor = (["start", "middle", "end"] as const)[align * 2];
  return (
    <text
      {...named(text.split(" ")[0] ?? "")}
      className="lane-label"
      data-tone={tone}
      x={clamp(x, length * align, width - length * (1 - align))}
      y={y}
      textAnchor={anchor}
    >
      {text}
    </text>
  );
}

export function Title({ text, icon, y, height }: Row & { readonly text: string; readonly icon?: LaneIcon }): ReactNode {
  const { isNarrow, left } = useScale();
  if (isNarrow) return <Label x={left + 9} y={y - 9} text={text} align={0} />;
  const middle = y + height / 2;
  const wraps = icon !== undefined && widthOf(text, "sans", "large") > 76;
  const lines = wraps ? text.split(/ (?=[^ ]*$)/) : [text];
  return (
    <>
      {icon === "pod" ? <Pod x={11} y={middle} radius={11} /> : null}
      {icon === undefined || icon === "pod" ? null : (
        <path className="lane-line" d={ICONS[icon]} transform={`translate(11 ${middle})`} />
      )}
      {lines.map((line, index) => (
        <Label
          key={line}
          x={icon === undefined ? 0 : 29}
          y={middle + (index - (lines.length - 1) / 2) * 17}
          text={line}
          align={0}
        />
      ))}
    </>
  );
}

/** A check, or the number of failures in a row. */
export function ProbeBadge({ x, y, failures }: Point & { readonly failures: number }): ReactNode {
  if (failures === 0) return <Badge kind="check" x={x} y={y} />;
  return (
    <g className="lane-badge" transform={placeAt({ x, y })}>
      <circle r={10} fill="var(--bad)" />
      <text textAnchor="middle">{failures}</text>
    </g>
  );
}

/** A bar grows with the displayed time, and shows as many of its words as fit. */
export function GrowingBar({ bar, y, height }: Row & { readonly bar: Bar }): ReactNode {
  const { x, now, isNarrow } = useScale();
  const to = Math.min(bar.to, now);
  const width = x(to) - x(bar.from);
  if (width < (bar.isHollow === true ? 6 : 2)) return null;
  const text = formatPhrase(bar.text ?? "", to - bar.from);
  const fits = (line: string): boolean =>
    widthOf(line, "sans", "large") * (isNarrow ? 0.95 : 1) + (bar.endsWell === undefined ? 2 : 18) < width;
  const wrapped = fits(text) || height < 34 ? [text] : text.replace(/ (?=..)/, "\n").split("\n");
  const lines = bar.note === undefined ? wrapped : [text, formatPhrase(bar.note, to - bar.from)];
  return (
    <g data-tone={bar.tone}>
      <rect
        className={bar.isHollow === true ? "lane-line lane-dashed" : "lane-bar"}
        x={x(bar.from) + 0.5}
        y={y}
        width={width - 1}
        height={height}
        rx={5}
      />
      {(lines.every(fits) ? lines : []).map((line, index) => (
        <text
          key={line}
          x={x(bar.from) + width / 2 - (bar.endsWell === undefined ? 0 : 4)}
          y={y + height / 2 + (index - (lines.length - 1) / 2) * 16}
          textAnchor="middle"
        >
          {line}
        </text>
      ))}
    </g>
  );
}
