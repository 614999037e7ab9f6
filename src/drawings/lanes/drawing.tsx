import type { ReactNode } from "react";
import { formatPhrase, timeLanesText } from "../../text/time-lanes.ts";
import type { DrawingProps } from "../contract.ts";
import { ease, mix, progress } from "../kit/motion.ts";
import { Pod, Request, ResultBadge } from "../kit/shapes.tsx";
import { type Slider, sliderOf } from "../kit/slider.ts";
import { widthOf } from "../kit/fit.ts";
import type { Outcome } from "../reading/pod-life.ts";
import type { Span } from "../sketch/model.ts";
import { Chart, elapsed, type Scale, useScale } from "./chart.tsx";
import { EndHandle, Handle } from "./handle.tsx";
import type { Arrow, Bar, LanesPicture } from "./model.ts";
import { GrowingBar, Label, type Row, Title } from "./parts.tsx";
import { ServiceScene } from "./service-scene.tsx";

interface Options {
  /** The height of the chart, without the scene above it. */
  readonly chartHeight?: number;
  readonly height?: number;
  /** The slider that the handle sets. */
  readonly drag?: string;
  /** The slider that the end of the grace period sets. */
  readonly dragGrace?: string;
  /** Fixes the axis of a run whose length depends on a control. */
  readonly axisSeconds?: number;
  readonly rows?: readonly { readonly label: string }[];
}

type RowOf = (lane: number) => Row;

const LANE_HEIGHT_MAX = 48;
const MARKS_HEIGHT = 22;
/** A knob on the grace period hangs from its bracket, and the lanes move down for it. */
const GRACE_KNOB_Y = 32;
const GRACE_KNOB_ROOM = 14;
/** Half the width of the label of a deletion. */
const MARK_LABEL_REACH = 46;
/** How far a badge moves aside for the grip at the end of its bar. */
const BEYOND_GRIP = 41;
/** The share of the run that a request takes to fall, and an arrow to grow. */
const FLIGHT_SHARE = 0.05;

/** Bars on a fixed time axis, with the harmful gap or overlap in red. */
export function Drawing(props: DrawingProps<LanesPicture, Options>): ReactNode {
  const { data, options, share } = props;
  const { axisSeconds, chartHeight: height = options.height } = options;
  const slider = sliderOf(props, options.drag);
  const window = axisSeconds === undefined ? data.window : { from: 0, to: axisSeconds * 1000 };
  const now = mix(data.window.from, data.window.to, share);
  const handle = <LaneHandle data={data} slider={slider} />;
  const graceSlider = sliderOf(props, options.dragGrace);
  const grips = slider && (
    <>
      {handle}
      {data.grace && graceSlider && <EndHandle span={data.grace} slider={graceSlider} y={GRACE_KNOB_Y} />}
    </>
  );
  return (
    <>
      {data.service && <ServiceScene service={data.service} now={now} />}
      <Chart window={window} now={now} height={height} controls={grips}>
        <Content data={data} options={options} isDraggable={slider !== undefined} />
        {slider === undefined ? handle : null}
      </Chart>
    </>
  );
}

function LaneHandle({ data, slider }: { readonly data: LanesPicture; readonly slider: Slider | undefined }): ReactNode {
  const rowOf = layOut(data, useScale());
  const { handle } = data;
  return (
    handle && <Handle span={handle} text={formatPhrase(handle.text ?? "")} slider={slider} {...rowOf(handle.lane)} />
  );
}

function layOut({ lanes, marks, harm, requests, service }: LanesPicture, { bottom, isNarrow }: Scale): RowOf {
  const top =
    (marks === undefined ? 8 : MARKS_HEIGHT + 12) + (isNarrow ? 12 : 0) + (service === undefined ? 0 : GRACE_KNOB_ROOM);
  const space = bottom - top - (harm === undefined ? 14 : 34);
  const used = requests === undefined ? space : space * 0.72;
  const gaps = Math.max(1, lanes.length - 1);
  const gapMin = isNarrow || requests !== undefined ? 24 : 14;
  const height = Math.min(LANE_HEIGHT_MAX, (used - gaps * gapMin) / lanes.length);
  return (lane) => ({ y: top + (lane * (used - height)) / gaps, height });
}

function Content({
  data,
  options,
  isDraggable,
}: {
  readonly data: LanesPicture;
  readonly options: Options;
  readonly isDraggable: boolean;
}): ReactNode {
  const scale = useScale();
  const { x, now, left, right } = scale;
  const { lanes, marks = [], arrows = [], harm, requests, grace, handle } = data;
  const rowOf = layOut(data, scale);
  return (
    <>
      {lanes.map((_, lane) => (
        <rect key={lane} className="lane-track" x={left} width={right - left} rx={5} {...rowOf(lane)} />
      ))}
      {marks
        .filter(({ at }) => at <= now && at >= data.window.from)
        .map(({ at, text, tone, lane = lanes.length - 1, isLocal = false }, index) => {
          const top = isLocal ? rowOf(lane).y - 7 : MARKS_HEIGHT;
          return (
            <g key={index} data-tone={tone}>
              <path className="lane-line" d={`M${x(at)} ${top}V${rowOf(lane).y + rowOf(lane).height}`} />
              <path className="lane-solid" d={`M${x(at) - 5} ${top - 2}h10l-5 7Z`} />
              <Label x={x(at)} y={top - 12} text={formatPhrase(text)} />
            </g>
          );
        })}
      {grace && <Grace {...grace} isDraggable={options.dragGrace !== undefined} />}
      {lanes.map(({ bars }, lane) => bars.map((bar, index) => <GrowingBar key={index} bar={bar} {...rowOf(lane)} />))}
      {harm && <Harm {...harm} rowOf={rowOf} />}
      {requests && <FallingRequests requests={requests} rowOf={rowOf} />}
      {arrows.map((arrow, index) => (
        <GrowingArrow key={index} arrow={arrow} rowOf={rowOf} />
      ))}
      {lanes.map(({ title, icon, bars }, lane) => (
        <g key={lane} pointerEvents="none">
          <Title text={options.rows?.[lane]?.label ?? formatPhrase(title)} icon={icon} {...rowOf(lane)} />
          {bars.map((bar, index) => (
            <BarSymbols key={index} bar={bar} hasGrip={isDraggable && handle?.to === bar.to} {...rowOf(lane)} />
          ))}
        </g>
      ))}
    </>
  );
}

function BarSymbols({ bar, hasGrip, y, height }: Row & { readonly bar: Bar; readonly hasGrip: boolean }): ReactNode {
  const { x, now } = useScale();
  const { from, to, endsWell, ending = [], hasPod = false } = bar;
  const middle = y + height / 2;
  const width = x(Math.min(to, now)) - x(from);
  if (hasPod && width > 0) return <Pod x={x(from) + width / 2} y={middle} radius={Math.min(14, width * 0.45)} />;
  if (endsWell === undefined || to > now) return null;
  return (
    <>
      <ResultBadge x={x(to) + (hasGrip ? BEYOND_GRIP : 0)} y={middle} isGood={endsWell} />
      {ending.map((line, index) => (
        <Label key={index} x={x(to) + 13} y={middle - 8 + index * 16} text={formatPhrase(line)} tone="bad" align={0} />
      ))}
    </>
  );
}

function Harm({ spans, text, rowOf }: NonNullable<LanesPicture["harm"]> & { readonly rowOf: RowOf }): ReactNode {
  const { x, now, bottom } = useScale();
  const shown = elapsed(spans, now).filter(({ from, to }) => x(to) > x(from));
  const top = rowOf(0).y + rowOf(0).height;
  return shown.map(({ from, to, lanes }, index) => (
    <g key={from} data-tone="bad">
      {lanes === undefined ? (
        <path className="lane-shade" d={`M${x(from)} ${top}H${x(to)}V${bottom - 24}H${x(from)}Z`} />
      ) : null}
      {lanes?.map((lane) => (
        <path
          key={lane}
          className="lane-shade"
          stroke="var(--bad)"
          d={`M${x(from)} ${rowOf(lane).y}H${x(to)}v${rowOf(lane).height}H${x(from)}Z`}
        />
      ))}
      <path className="lane-line lane-strong" d={`M${x(from)} ${bottom - 29}v5H${x(to)}v-5`} />
      {index === 0 ? <Label x={(x(from) + x(to)) / 2} y={bottom - 12} text={formatPhrase(text, to - from)} /> : null}
    </g>
  ));
}

/** The deadline is known from the deletion onward, so it appears at once. */
function Grace({ from, to, isDraggable }: Span & { readonly isDraggable: boolean }): ReactNode {
  const { x, now, window } = useScale();
  if (now < from && !isDraggable) return null;
  const text = isDraggable ? formatPhrase({ key: "graceOf" }, to - from) : timeLanesText.grace();
  return (
    <g data-tone="leave">
      <path className="lane-line" d={`M${x(from) + 6} ${MARKS_HEIGHT}H${x(to)}${to > window.to ? "" : "v8"}`} />
      <Label
        x={Math.max(x(to), x(from) + MARK_LABEL_REACH + widthOf(text, "bold", "large"))}
        y={10}
        text={text}
        align={1}
      />
    </g>
  );
}

function flightOf({ now, window }: Scale, at: number, flights = 1): number {
  return progress(now, at, Math.min(window.to, at + (window.to - window.from) * FLIGHT_SHARE * flights));
}

function FallingRequests({
  requests,
  rowOf,
}: {
  readonly requests: readonly Outcome[];
  readonly rowOf: RowOf;
}): ReactNode {
  const scale = useScale();
  const top = rowOf(0).y + rowOf(0).height;
  const lane = rowOf(1);
  const floor = lane.y + lane.height;
  const columnOf = (at: number): number => scale.left + Math.floor((scale.x(at) - scale.left) / 9) * 9 + 4.5;
  return requests
    .filter(({ at }) => at <= scale.now)
    .map(({ at, isOk }, index) => {
      const x = columnOf(at);
      const below = requests.slice(0, index).filter((other) => other.isOk === isOk && columnOf(other.at) === x).length;
      // On a phone, the lane's title is where the dots would rest.
      const surface = lane.y + (scale.isNarrow ? 2 : -5 - Math.min(below, 2) * 8);
      const flight = flightOf(scale, at, isOk ? 1 : 1.7);
      const y = mix(top, isOk ? surface : scale.bottom - 32 - Math.min(below, 3) * 10, flight ** 2);
      const outcome = isOk ? "good" : "bad";
      const tone = flight < 1 ? "act" : outcome;
      // The trail skips the lane, whose words it would cross.
      const trail = `M${x} ${top}V${Math.min(y, lane.y)}${y > floor ? `M${x} ${floor}V${y}` : ""}`;
      return (
        <g key={index}>
          {below === 0 ? <path className="lane-trail" data-tone={tone} d={trail} /> : null}
          <Request x={x} y={y} color={`var(--${tone})`} isLost={tone === "bad"} />
        </g>
      );
    });
}

function GrowingArrow({
  arrow: { at, from, to, tone, text = "", refusal },
  rowOf,
}: {
  readonly arrow: Arrow;
  readonly rowOf: RowOf;
}): ReactNode {
  const scale = useScale();
  if (scale.now < at) return null;
  const direction = Math.sign(to - from);
  const start = rowOf(from).y + (direction > 0 ? rowOf(from).height : 0);
  const end = rowOf(to).y + (direction > 0 ? -2 : rowOf(to).height + 2);
  const x = scale.x(at);
  const label = formatPhrase(text);
  const middle = (start + end) / 2 - (scale.isNarrow ? 6 : 0);
  const lines = refusal === undefined ? [label] : [refusal, label];
  const fitsRight = x + 8 + widthOf(label, "sans", "large") < scale.width;
  return (
    <g data-tone={tone}>
      <path
        className="lane-line lane-strong"
        d={`M${x} ${start}V${mix(start, end, ease(flightOf(scale, at, 0.5)))}m-5 ${-6 * direction}l5 ${6 * direction}l5 ${-6 * direction}`}
      />
      {refusal !== undefined && flightOf(scale, at, 0.5) === 1 ? <ResultBadge x={x} y={end} isGood={false} /> : null}
      {lines.map((line, index) => (
        <Label key={line} x={x + (fitsRight ? 7 : -7)} y={middle + index * 16} text={line} align={fitsRight ? 0 : 1} />
      ))}
    </g>
  );
}
