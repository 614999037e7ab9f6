// The parts of a figure with a handle. docs/contributing/explorables.md says how a drawing uses them.
import type { ReactNode } from "react";
import { exploreText } from "../../../text/explore.ts";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps, FigureHandle } from "../../contract.ts";
import { Svg } from "./canvas.tsx";
import { widthOf, wrap } from "../layout/fit.ts";
import { Badge } from "../shapes/shapes.tsx";
import { INK, Label } from "../shapes/strokes.tsx";
import { Grip, Knob, knobWidth } from "../controls/grip.tsx";
import { type Slider, sliderOf } from "../controls/slider.ts";
import "./sheet.css";
import "./handle.css";

/** The knob stands above the rail, where it hides no stop. */
const KNOB = { scale: 1.2, height: 24, lift: 27, hintGap: 10 };
const RAIL = { stopRadius: 5.5, reach: 22, width: 6, labelDrop: 18, labelGap: 3 };
const THRESHOLD = { drop: 31, hook: 4, labelDrop: 43, overhang: 12 };
const VERDICT = { scale: 1.25, indent: 19, linePitch: 16, linesMax: 3 };
const BADGES = { good: "check", bad: "cross", wait: "pause" } as const;

/** The props of a drawing whose figure has a handle. */
export type HandleProps<Content> = DrawingProps<Content, object> & { readonly handle: FigureHandle };

/** Where a drawing puts its handle, which moves from left to right. */
interface Rail {
  readonly y: number;
  readonly xOf: (value: number) => number;
  /** The value at which the numbers begin, if that is before the first stop. */
  readonly origin?: number;
  /** For stops that are places or steps, counted from 0. The drawing writes these, so the rail has no numbers or bracket. */
  readonly names?: readonly string[];
  /** The text on the knob. */
  readonly text: string;
  /** A line leads from the knob to this height, where the cause acts. It can be dragged too. */
  readonly stemTo: number;
}

interface RailProps extends HandleProps<unknown> {
  readonly rail: Rail;
}

/** The canvas of a drawing, with the handle on top of it. */
export function HandleSheet({ children, ...props }: RailProps & { readonly children: ReactNode }): ReactNode {
  return (
    <div className="handle-sheet" data-touched={props.handle.isTouched ? "" : undefined}>
      <Svg className="drawing-sheet" {...props.size} controls={<HandleRail {...props} />} aria-hidden>
        {children}
      </Svg>
    </div>
  );
}

/** A stop for each value, in the color of its result, and the knob. A click on a stop moves the knob there. */
function HandleRail({ rail, ...props }: RailProps): ReactNode {
  const { y, xOf, names, text, stemTo } = rail;
  const { name, stops, isTouched } = props.handle;
  const slider = sliderOf(props, name);
  if (slider === undefined) return null;
  const valueAt = (x: number): number =>
    stops.toSorted((one, other) => Math.abs(xOf(one.value) - x) - Math.abs(xOf(other.value) - x))[0]?.value ?? 0;
  const width = knobWidth(text);
  const reach = (width * KNOB.scale) / 2 + KNOB.hintGap;
  const hintFits = xOf(slider.value) + reach + widthOf(exploreText.drag(), "bold") <= props.size.width;
  // On a phone, a tap must not land on the next stop.
  const stopReach = Math.min(RAIL.reach, Math.abs(xOf(slider.min + slider.step) - xOf(slider.min)) / 2);
  const named = { ...slider, text: names?.[slider.value] ?? slider.text };
  const stem = `M0 ${KNOB.lift - RAIL.stopRadius}V${stemTo - y + KNOB.lift}`;
  return (
    <>
      <g aria-hidden>
        {names === undefined && <Scale {...props} slider={slider} rail={rail} />}
        <path d={`M${xOf(slider.min)} ${y}H${xOf(slider.max)}`} stroke="var(--line)" strokeWidth={RAIL.width} />
        {names === undefined ? (
          <Threshold {...props} rail={rail} />
        ) : (
          <path d={`M${xOf(slider.min)} ${y}H${xOf(slider.value)}`} stroke={INK.act} strokeWidth={RAIL.width / 2} />
        )}
        {stops.map(({ value, tone = "wait" }) => (
          <g key={value} transform={`translate(${xOf(value)} ${y})`} cursor="pointer" onClick={() => slider.set(value)}>
            <ellipse rx={stopReach} ry={RAIL.reach} fill="transparent" />
            <circle
              r={RAIL.stopRadius}
              fill={tone === "bad" ? INK.paper : INK[tone]}
              stroke={INK[tone]}
              strokeWidth={2}
            />
          </g>
        ))}
      </g>
      <Grip slider={named} axis="x" x={xOf(slider.value)} y={y - KNOB.lift} valueAt={valueAt}>
        <path d={stem} stroke="transparent" strokeWidth={RAIL.reach} />
        <path d={stem} stroke={INK.act} strokeWidth={3} />
        <g transform={`scale(${KNOB.scale})`}>
          {isTouched ? null : (
            <rect
              className="handle-halo"
              x={-width / 2}
              y={-KNOB.height / 2}
              width={width}
              height={KNOB.height}
              rx={KNOB.height / 2}
              stroke={INK.act}
            />
          )}
          <Knob x={-width / 2} y={0} axis="x" text={text} />
        </g>
        <Label x={hintFits ? reach : -reach} y={0} anchor={hintFits ? "start" : "end"} font="bold" ink={INK.act}>
          {isTouched ? "" : exploreText.drag()}
        </Label>
      </Grip>
    </>
  );
}

/** A value with its unit. */
function textOf(props: HandleProps<unknown>, value: number): string {
  const { name } = props.handle;
  return sliderOf({ ...props, settings: { [name]: value } }, name)?.text ?? "";
}

/** The values along the rail, with their unit if there is room. */
function Scale({ rail, slider: { min, max, step }, ...props }: RailProps & { readonly slider: Slider }): ReactNode {
  const { y, xOf, origin = min } = rail;
  const values = Array.from({ length: (max - origin) / step + 1 }, (_, index) => origin + index * step);
  const hasUnits = xOf(min + step) - xOf(min) > widthOf(textOf(props, max)) + RAIL.labelGap;
  return (
    <>
      <path d={`M${xOf(origin)} ${y}H${xOf(min)}`} stroke="var(--line)" strokeWidth={2} />
      {values.map((value) => (
        <g key={value} transform={`translate(${xOf(value)} ${y})`}>
          <path d="M0-4V4" stroke={INK.quiet} />
          <Label x={0} y={RAIL.labelDrop} ink={INK.quiet}>
            {hasUnits ? textOf(props, value) : value}
          </Label>
        </g>
      ))}
    </>
  );
}

/** If all stops from some value on have a better result, a bracket says so, for readers who leave the handle alone. */
function Threshold({ rail: { y, xOf }, ...props }: RailProps): ReactNode {
  const { stops } = props.handle;
  const { tone = "wait" } = stops.at(-1) ?? {};
  const better = tone === "bad" ? [] : stops.slice(stops.findLastIndex((stop) => stop.tone !== tone) + 1);
  const [first, last] = [better[0], better.at(-1)];
  if (first === undefined || last === undefined) return null;
  const [left, right] = [xOf(first.value), xOf(last.value)];
  const text = exploreText.threshold({ value: textOf(props, first.value), result: first.text });
  const x = Math.min((left + right) / 2, props.size.width - widthOf(text, "bold", "large") / 2);
  const { drop, hook, labelDrop, overhang } = THRESHOLD;
  return (
    <>
      <path d={`M${left} ${y}H${right}`} stroke={INK[tone]} strokeWidth={RAIL.width} />
      <path
        d={`M${left - overhang} ${y + drop - hook}v${hook}H${right + overhang}v${-hook}`}
        fill="none"
        stroke={INK[tone]}
        strokeWidth={1.5}
      />
      <Label x={x} y={y + labelDrop} font="bold" ink={INK[tone]}>
        {text}
      </Label>
    </>
  );
}

interface VerdictProps extends Point {
  readonly handle: FigureHandle;
  readonly room: number;
}

/** The figure's result, as a label at the effect. `x` is its left edge, and `y` its middle. */
export function HandleVerdict({ handle: { result }, x, y, room }: VerdictProps): ReactNode {
  const { tone = "wait", text } = result;
  const lines = wrap(text, room / VERDICT.scale - VERDICT.indent, VERDICT.linesMax, "bold");
  return (
    <g transform={`translate(${x} ${y}) scale(${VERDICT.scale})`}>
      <Badge kind={BADGES[tone]} x={7} y={0} scale={0.8} />
      {lines.map((line, index) => (
        <Label
          key={index}
          x={VERDICT.indent}
          y={(index - (lines.length - 1) / 2) * VERDICT.linePitch}
          anchor="start"
          font="bold"
          ink={INK[tone]}
        >
          {line}
        </Label>
      ))}
    </g>
  );
}
