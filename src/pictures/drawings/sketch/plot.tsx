// Draws the lines and limits in a row of a chart, up to the moment `now`.
import type { ReactNode } from "react";
import { phraseText } from "../../text/sketch.ts";
import { clamp } from "../../views/geometry.ts";
import { widthOf } from "../kit/layout/fit.ts";
import { Pod } from "../kit/shapes/shapes.tsx";
import { INK, Label } from "../kit/shapes/strokes.tsx";
import type { RowScale } from "./bars.tsx";
import { Halo, Painted, tint } from "./glyphs.tsx";
import type { Plot, PlotLine } from "./model.ts";

/** A label is above its line if the row has this much room there, and otherwise below. */
const LABEL_ROOM = 12;
const LIMIT_LABEL = { inset: 4, lift: 9, drop: 9 };
const LINE_LABEL = { inset: 10, lift: 9, drop: 10 };
const POD = { radiusMin: 3, radiusMax: 9, offset: 3 };

export function PlotFigure({ plot, scale }: { readonly plot: Plot; readonly scale: RowScale }): ReactNode {
  const { box, xOf } = scale;
  const yOf = (value: number): number => box.y + box.height * (1 - clamp(value / plot.max, 0, 1));
  return (
    <>
      {plot.lines.map((line, index) => (
        <Line key={index} line={line} scale={scale} yOf={yOf} />
      ))}
      {plot.limits?.map(({ value, text, from, to }, index) => {
        const left = xOf(from ?? -Infinity);
        const right = xOf(to ?? Infinity);
        const y = yOf(value);
        const labelY = y - box.y < LABEL_ROOM ? y + LIMIT_LABEL.drop : y - LIMIT_LABEL.lift;
        return (
          <g key={index}>
            <path d={`M${left} ${y}H${right}`} stroke={INK.plain} strokeWidth={1.5} strokeDasharray="5 4" />
            <Halo>
              <Label x={left + LIMIT_LABEL.inset} y={labelY} anchor="start" ink={INK.plain}>
                {widthOf(phraseText(text)) < right - left ? phraseText(text) : ""}
              </Label>
            </Halo>
          </g>
        );
      })}
    </>
  );
}

const STYLES = {
  steps: { isStepped: true, isFilled: false, strokeWidth: 2.5 },
  area: { isStepped: true, isFilled: true, strokeWidth: 2.5 },
  pods: { isStepped: true, isFilled: true, strokeWidth: 1.5 },
  curve: { isStepped: false, isFilled: false, strokeWidth: 2.5 },
};

interface LineProps {
  readonly line: PlotLine;
  readonly scale: RowScale;
  readonly yOf: (value: number) => number;
}

function Line({ line: { samples, style, color, text }, scale: { box, xOf, now }, yOf }: LineProps): ReactNode {
  const points = samples.filter(([at]) => at <= now).map(([at, value]) => ({ x: xOf(at), y: yOf(value), value }));
  const [first] = points;
  const last = points.at(-1);
  if (first === undefined || last === undefined) return null;
  const { isStepped, isFilled, strokeWidth } = STYLES[style];
  const isComplete = points.length === samples.length;
  const right = isStepped && !isComplete ? xOf(now) : last.x;
  const moves = points.map(({ x, y }) => (isStepped ? `H${x}V${y}` : `L${x} ${y}`));
  const path = `M${first.x} ${first.y}${moves.join("")}H${right}`;
  // Each Pod is a stripe of the area, with its icon at the end.
  const radius = Math.min(POD.radiusMax, (yOf(0) - yOf(1)) / 2);
  const showsPods = style === "pods" && radius >= POD.radiusMin;
  const mostPods = showsPods ? Math.max(...points.map(({ value }) => value)) : 0;
  const stripes = Array.from({ length: mostPods }, (_, index) => index);
  const labelX = right - LINE_LABEL.inset;
  const labelY = last.y - box.y < LABEL_ROOM ? last.y + LINE_LABEL.drop : last.y - LINE_LABEL.lift;
  return (
    <Painted paint={color}>
      {isFilled ? <path d={`${path}V${yOf(0)}H${first.x}Z`} fill={tint(28)} /> : null}
      <path
        d={stripes.map((index) => `M${box.x} ${yOf(index)}H${right}`).join("")}
        stroke={INK.paper}
        strokeWidth={1.5}
      />
      <path d={path} fill="none" stroke="currentColor" strokeWidth={strokeWidth} />
      {stripes.slice(0, last.value).map((index) => (
        <Pod key={index} x={right + POD.offset} y={yOf(index + 0.5)} radius={radius} color="currentColor" />
      ))}
      <Halo>
        <Label x={labelX} y={labelY} anchor="end" font="bold">
          {widthOf(phraseText(text), "bold") < labelX - box.x ? phraseText(text) : ""}
        </Label>
      </Halo>
    </Painted>
  );
}
