// The parts of a figure with a handle. docs/contributing/explorables.md says how a drawing uses them.
import type { ReactNode } from "react";
import { exploreText } from "../../../text/explore.ts";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps, FigureHandle } from "../../contract.ts";
import { Svg } from "./canvas.tsx";
import { wrap } from "../layout/fit.ts";
import { Badge } from "../shapes/shapes.tsx";
import { INK, Label } from "../shapes/strokes.tsx";
import { Grip, Knob, knobWidth } from "../controls/grip.tsx";
import { type Slider, sliderOf } from "../controls/slider.ts";
import "./sheet.css";
import "./handle.css";

const KNOB = { scale: 1.2, height: 24, hintDrop: 28, hintRoom: 28 };
const RAIL = { stopRadius: 5.5, reach: 22 };
const VERDICT = { scale: 1.25, indent: 19, linePitch: 16, linesMax: 3 };
const BADGES = { good: "check", bad: "cross", wait: "pause" } as const;

/** The props of a drawing whose figure has a handle. */
export type HandleProps<Content> = DrawingProps<Content, object> & { readonly handle: FigureHandle };

/** Where a drawing puts its handle, which moves from left to right. */
interface Rail {
  readonly y: number;
  readonly xOf: (value: number) => number;
  /** The text on the knob. Unless that is the value, the stops are numbered. */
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
    <div data-touched={props.handle.isTouched ? "" : undefined}>
      <Svg className="drawing-sheet" {...props.size} controls={<HandleRail {...props} />} aria-hidden>
        {children}
      </Svg>
    </div>
  );
}

/** A stop for each value, in the color of its result, and the knob. A click on a stop moves the knob there. */
function HandleRail({ rail, ...props }: RailProps): ReactNode {
  const { y, xOf, text, stemTo } = rail;
  const { name, stops, isTouched } = props.handle;
  const slider = sliderOf(props, name);
  if (slider === undefined) return null;
  const valueAt = (x: number): number =>
    stops.toSorted((one, other) => Math.abs(xOf(one.value) - x) - Math.abs(xOf(other.value) - x))[0]?.value ?? 0;
  const width = knobWidth(text);
  const stem = `M0 0V${stemTo - y}`;
  return (
    <>
      <g aria-hidden>
        <path d={`M${xOf(slider.min)} ${y}H${xOf(slider.max)}`} stroke="var(--line)" strokeWidth={6} />
        {stops.map(({ value, tone = "wait" }) => (
          <g key={value} transform={`translate(${xOf(value)} ${y})`} cursor="pointer" onClick={() => slider.set(value)}>
            <circle r={RAIL.reach} fill="transparent" />
            <circle
              r={RAIL.stopRadius}
              fill={tone === "good" ? INK.good : INK.paper}
              stroke={INK[tone]}
              strokeWidth={2}
            />
          </g>
        ))}
        {text === slider.text ? null : <Scale {...props} slider={slider} rail={rail} />}
      </g>
      <Grip slider={slider} axis="x" x={xOf(slider.value)} y={y} valueAt={valueAt}>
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
        <Label x={0} y={KNOB.hintDrop} font="bold" ink={INK.act}>
          {isTouched ? "" : exploreText.drag()}
        </Label>
      </Grip>
    </>
  );
}

/** The stops' values, with their unit if there is room. They leave the place of the invitation free. */
function Scale({ rail: { y, xOf }, slider, ...props }: RailProps & { readonly slider: Slider }): ReactNode {
  const { name, stops, isTouched } = props.handle;
  const hasUnits = xOf(slider.min + slider.step) - xOf(slider.min) > KNOB.hintRoom;
  return stops
    .filter(({ value }) => isTouched || Math.abs(xOf(value) - xOf(slider.value)) > KNOB.hintRoom)
    .map(({ value }) => (
      <Label key={value} x={xOf(value)} y={y + KNOB.hintDrop} ink={INK.quiet}>
        {hasUnits ? sliderOf({ ...props, settings: { [name]: value } }, name)?.text : value}
      </Label>
    ));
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
