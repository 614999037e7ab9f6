import type { ReactNode } from "react";
import { clamp } from "../../../views/geometry.ts";
import { Grip, type GripProps, Knob, knobWidth } from "../../kit/grip.tsx";
import type { Slider } from "../../kit/slider.ts";
import { widthOf } from "../../kit/fit.ts";
import type { Span } from "../../sketch/model.ts";
import { type Scale, timeAt, useScale } from "./chart.tsx";
import { layOutLanes } from "./layout.ts";
import type { LanesPicture } from "./model.ts";
import { bottomOf, Label, type Row } from "./parts.tsx";

/** From the bottom of the lane to the middle of a label that hangs below it. */
const LABEL_DROP = 19;
const SIGKILL_Y = 44;
const LABEL_GAP = { stem: 8, knob: 4 };

interface Props extends Row {
  readonly span: Span;
  readonly text: string;
  /** Its value is the length of the span, in seconds. */
  readonly slider: Slider | undefined;
}

/** A grip on the end of a bar. It follows the pointer at once, and the bar follows when the engine has run. */
export function Handle({ span, text, slider, y, height }: Props): ReactNode {
  const scale = useScale();
  const at = scale.x(span.to);
  const floor = y + height;
  const drop = text === "" ? 0 : LABEL_DROP;
  const stem = `M0 ${-height}V${drop}`;
  if (slider === undefined)
    return scale.now < span.to ? null : (
      <>
        <path className="lane-line lane-strong" d={stem} transform={`translate(${at} ${floor})`} />
        <Label x={at - LABEL_GAP.stem} y={floor + drop} text={text} tone="act" align={1} />
      </>
    );
  // The knob stays clear of the bar: below it with its label, or else after its end.
  const knob = text === "" ? { x: 0, y: -height / 2 } : { x: -knobWidth("") / 2, y: drop };
  const beside = knob.x - LABEL_GAP.knob;
  const leftmost = widthOf(text, "bold", "large") - at;
  return (
    <Grip {...gripOn(scale, span, slider, floor)}>
      <path d={stem} stroke="var(--act)" strokeWidth={2.5} />
      <Knob {...knob} axis="x" />
      <text
        className="lane-label"
        data-tone="act"
        x={Math.max(beside, leftmost)}
        y={leftmost > knob.x ? drop + LABEL_DROP : drop}
        textAnchor="end"
      >
        {text}
      </text>
    </Grip>
  );
}

/** A grip on the end of a span that has no bar. `y` is its middle. */
export function EndHandle({ span, slider, y }: Pick<Props, "span" | "y"> & { readonly slider: Slider }): ReactNode {
  return (
    <Grip {...gripOn(useScale(), span, slider, y)}>
      <Knob x={-knobWidth("") / 2} y={0} axis="x" color="var(--leave)" />
    </Grip>
  );
}

interface SignalProps {
  readonly data: LanesPicture;
  readonly pause: Slider;
  readonly grace: Slider | undefined;
}

/** A level's grips stand where its file says, so they do not wait for the run. */
export function SignalHandles({ data, pause, grace }: SignalProps): ReactNode {
  const scale = useScale();
  if (data.handle === undefined) return null;
  const row = layOutLanes(data, scale)(data.handle.lane);
  const deadline = grace === undefined ? (data.grace?.to ?? Infinity) : grace.value * 1000;
  const sigtermAt = Math.min(pause.value * 1000, deadline);
  const knobOf = (text: string, at: number, color: string): ReactNode => {
    const width = knobWidth(text);
    const left = clamp(scale.x(at) - width / 2, 0, scale.width - width);
    return <Knob x={left - scale.x(at)} y={0} axis="x" text={text} color={color} />;
  };
  return (
    <>
      <Grip {...gripOn(scale, { from: 0, to: sigtermAt }, pause, bottomOf(row) + LABEL_DROP)}>
        <path d={`M0 0V${-row.height - LABEL_DROP}`} stroke="var(--act)" strokeWidth={2.5} />
        {knobOf("SIGTERM", sigtermAt, "var(--act)")}
      </Grip>
      {grace && (
        <Grip {...gripOn(scale, { from: 0, to: deadline }, grace, SIGKILL_Y)}>
          {knobOf("SIGKILL", deadline, "var(--leave)")}
        </Grip>
      )}
    </>
  );
}

function gripOn(scale: Scale, span: Span, slider: Slider, y: number): Omit<GripProps, "children"> {
  return {
    slider,
    axis: "x",
    x: scale.x(span.to),
    y,
    heldAt: { x: scale.x(span.from + slider.value * 1000), y },
    valueAt: (position) => (timeAt(scale, position) - span.from) / 1000,
  };
}
