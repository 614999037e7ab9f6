import { type CSSProperties, lazy, type ReactNode } from "react";
import { formatPhrase, timeLanesText } from "../../../text/time-lanes.ts";
import type { DrawingProps, Verdict } from "../../contract.ts";
import { mix } from "../../kit/layout/motion.ts";
import { WANTED_STYLE } from "../../kit/shapes/goal.tsx";
import { Pod, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { type Slider, sliderOf } from "../../kit/controls/slider.ts";
import { widthOf } from "../../kit/layout/fit.ts";
import type { Span } from "../../sketch/model.ts";
import { Chart, elapsed, useScale } from "./chart.tsx";
import { FallingRequests, GrowingArrow } from "./crossings.tsx";
import { EndHandle, Handle } from "./handle.tsx";
import { goalLabelOf, layOutLanes, type RowOf } from "./layout.ts";
import type { LaneBar, LanesPicture, LaneMark } from "./model.ts";
import { bottomOf, GrowingBar, Label, LINE_PITCH, type LaneRow } from "./parts.tsx";
import { Title } from "./title.tsx";
import { ServiceScene } from "./service-scene.tsx";

// Only `handover`, `exit` and `status` need these.
const PodScene = lazy(async () => ({ default: (await import("./pod-scene.tsx")).PodScene }));
const GoalFrame = lazy(async () => ({ default: (await import("./goal.tsx")).GoalFrame }));
const LookupFrame = lazy(async () => ({ default: (await import("./goal.tsx")).LookupFrame }));
const KillLine = lazy(async () => ({ default: (await import("./goal.tsx")).KillLine }));
const SignalHandles = lazy(async () => ({ default: (await import("./goal.tsx")).SignalHandles }));
const ExitScene = lazy(async () => ({ default: (await import("./exit-scene.tsx")).ExitScene }));
const RolloutChart = lazy(async () => ({ default: (await import("./rollout-chart.tsx")).RolloutChart }));

interface Options {
  readonly show?: string;
  /** The height of the chart, without the scene above it. With 0, only the scene is drawn. */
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

/** A mark's line begins at `top`, or just above its lane. */
const MARK = { top: 22, localLift: 7, labelLift: 12, labelHalfWidth: 46 };
const GRACE = { inset: 6, hook: 8, knobY: 32 };
/** The bracket of the harm and its label, measured up from the axis. */
const HARM = { lift: 24, hook: 5, labelLift: 12 };
/** From the end of a bar to its text, and to a badge that moves aside for a grip. */
const AFTER_BAR = { text: 13, badge: 41 };
/** After a quick exit, this keeps the badge clear of the signal's line. */
const BADGE_AFTER_SIGTERM = 16;
/** A lab's box loses the scene before its chart gets lower than this. */
const CHART_HEIGHT_MIN = { oneLane: 174, more: 222 };
const SCENE_HEIGHT = { min: 52, max: 136 };
const POD = { radiusMax: 14, shareOfBar: 0.45 };

export function Drawing(props: DrawingProps<LanesPicture, Options>): ReactNode {
  const { data, options, share, size, handle } = props;
  if (data.exit !== undefined) return handle && <ExitScene {...props} data={data.exit} handle={handle} />;
  const now = mix(data.window.from, data.window.to, share);
  if (data.service !== undefined && options.chartHeight === 0) return <ServiceScene service={data.service} now={now} />;
  if (data.rollout === undefined) return <Lanes {...props} />;
  return <RolloutChart data={data} rollout={data.rollout} now={now} size={size} />;
}

/** Bars on a fixed time axis, with the harmful gap or overlap in red. */
function Lanes(props: DrawingProps<LanesPicture, Options>): ReactNode {
  const { data, options, share, size } = props;
  const { axisSeconds, chartHeight = options.height } = options;
  const fillsBox = options.show === "handover" || options.show === "status";
  const sceneHeight = sceneHeightOf(data, size.height);
  const story = sceneHeight >= SCENE_HEIGHT.min ? data.story : undefined;
  const room = size.height - (story ? sceneHeight : 0);
  const slider = sliderOf(props, options.drag);
  const window = axisSeconds === undefined || fillsBox ? data.window : { from: 0, to: axisSeconds * 1000 };
  const now = mix(data.window.from, data.window.to, share);
  const handle = <LaneHandle data={data} slider={slider} />;
  const graceSlider = sliderOf(props, options.dragGrace);
  const figureGrips = (
    <>
      {handle}
      {data.grace && graceSlider && <EndHandle span={data.grace} slider={graceSlider} y={GRACE.knobY} />}
    </>
  );
  const grips = slider && (fillsBox ? <SignalHandles data={data} pause={slider} grace={graceSlider} /> : figureGrips);
  return (
    <div className="drawing-stack" style={styleOf(data)}>
      {story && <PodScene story={story} height={sceneHeight} now={now} isMet={data.isMet === true} />}
      {data.service && <ServiceScene service={data.service} now={now} />}
      <Chart window={window} now={now} height={fillsBox ? room : chartHeight} controls={grips}>
        <Content
          data={story ? withoutCount(data) : data}
          options={options}
          verdict={props.verdict}
          isDraggable={slider !== undefined}
          hasGraceGrip={graceSlider !== undefined}
        />
        {slider === undefined ? handle : null}
      </Chart>
    </div>
  );
}

function sceneHeightOf({ lanes }: LanesPicture, height: number): number {
  return Math.min(SCENE_HEIGHT.max, height - (lanes.length === 1 ? CHART_HEIGHT_MIN.oneLane : CHART_HEIGHT_MIN.more));
}

function styleOf({ goal }: LanesPicture): CSSProperties | undefined {
  return goal?.isHarm === true && goal.isMet ? WANTED_STYLE : undefined;
}

/** The scene shows the count. */
function withoutCount(data: LanesPicture): LanesPicture {
  return { ...data, harm: { spans: data.harm?.spans ?? [], text: "" } };
}

function LaneHandle({ data, slider }: { readonly data: LanesPicture; readonly slider: Slider | undefined }): ReactNode {
  const rowOf = layOutLanes(data, useScale());
  const { handle } = data;
  return (
    handle && (
      <Handle
        span={handle}
        text={formatPhrase(handle.text ?? "")}
        slider={slider}
        goal={data.goal}
        {...rowOf(handle.lane)}
      />
    )
  );
}

interface ContentProps {
  readonly data: LanesPicture;
  readonly options: Options;
  readonly verdict: Verdict | undefined;
  readonly isDraggable: boolean;
  readonly hasGraceGrip: boolean;
}

function Content({ data, options, verdict, isDraggable, hasGraceGrip }: ContentProps): ReactNode {
  const scale = useScale();
  const { now, left, right } = scale;
  const { lanes, marks = [], arrows = [], harm, requests, grace, handle, goal, lookups = [], kill } = data;
  const rowOf = layOutLanes(data, scale);
  const badgeMin = options.show === "handover" && handle !== undefined ? scale.x(handle.to) + BADGE_AFTER_SIGTERM : 0;
  return (
    <>
      {goal && <GoalFrame goal={goal} row={rowOf(goal.lane)} />}
      {lookups.map((one) => (
        <LookupFrame key={one.lane} lookup={one} verdict={verdict} row={rowOf(one.lane)} />
      ))}
      {lanes.map((_, lane) => (
        <rect key={lane} className="lane-track" x={left} width={right - left} rx={5} {...rowOf(lane)} />
      ))}
      {marks
        .filter(({ at }) => at <= now && at >= data.window.from)
        .map((mark, index) => (
          <MarkLine key={index} {...mark} row={rowOf(mark.lane ?? lanes.length - 1)} />
        ))}
      {grace && <Grace {...grace} isMeasured={options.dragGrace !== undefined || kill !== undefined} />}
      {kill && <KillLine {...kill} row={rowOf(lanes.length - 1)} hasGrip={isDraggable && hasGraceGrip} />}
      {lanes.map(({ bars }, lane) =>
        bars.map((bar, index) => (
          <GrowingBar key={index} bar={bar} isBlank={goal !== undefined && bar.isHollow === true} {...rowOf(lane)} />
        )),
      )}
      {harm && <Harm {...harm} rowOf={rowOf} labelEnd={goal && goalLabelOf(goal, scale).left} />}
      {requests && (
        <FallingRequests
          requests={requests}
          isFlat={options.show === "handover" && handle !== undefined}
          rowOf={rowOf}
        />
      )}
      {arrows.map((arrow, index) => (
        <GrowingArrow key={index} {...arrow} rowOf={rowOf} />
      ))}
      {lanes.map(({ title, icon, bars }, lane) => (
        <g key={lane} pointerEvents="none">
          <Title
            text={options.rows?.[lane]?.label ?? formatPhrase(title)}
            icon={icon}
            isBacked={options.show === "handover"}
            {...rowOf(lane)}
          />
          {bars.map((bar, index) => (
            <BarSymbols
              key={index}
              bar={bar}
              badgeMin={badgeMin}
              hasGrip={isDraggable && handle?.to === bar.to}
              {...rowOf(lane)}
            />
          ))}
        </g>
      ))}
    </>
  );
}

function MarkLine({ at, text, tone, isLocal = false, row }: LaneMark & { readonly row: LaneRow }): ReactNode {
  const x = useScale().x(at);
  const top = isLocal ? row.y - MARK.localLift : MARK.top;
  return (
    <g data-tone={tone}>
      <path className="lane-line" d={`M${x} ${top}V${bottomOf(row)}`} />
      <path className="lane-solid" d={`M${x - 5} ${top - 2}h10l-5 7Z`} />
      <Label x={x} y={top - MARK.labelLift} text={formatPhrase(text)} />
    </g>
  );
}

interface SymbolsProps extends LaneRow {
  readonly bar: LaneBar;
  /** The leftmost position of the badge. */
  readonly badgeMin: number;
  readonly hasGrip: boolean;
}

function BarSymbols({ bar, badgeMin, hasGrip, y, height }: SymbolsProps): ReactNode {
  const { x, now } = useScale();
  const { from, to, endsWell, ending = [], hasPod = false } = bar;
  const middle = y + height / 2;
  const width = x(Math.min(to, now)) - x(from);
  if (hasPod && width > 0)
    return <Pod x={x(from) + width / 2} y={middle} radius={Math.min(POD.radiusMax, width * POD.shareOfBar)} />;
  if (endsWell === undefined || to > now) return null;
  return (
    <>
      <ResultBadge x={Math.max(badgeMin, x(to) + (hasGrip ? AFTER_BAR.badge : 0))} y={middle} isGood={endsWell} />
      {ending.map((line, index) => (
        <Label
          key={index}
          x={x(to) + AFTER_BAR.text}
          y={middle + (index - 0.5) * LINE_PITCH}
          text={formatPhrase(line)}
          tone="bad"
          align={0}
        />
      ))}
    </>
  );
}

interface HarmProps extends NonNullable<LanesPicture["harm"]> {
  readonly rowOf: RowOf;
  /** The label stays to the left of this. */
  readonly labelEnd: number | undefined;
}

function Harm({ spans, text, rowOf, labelEnd = Infinity }: HarmProps): ReactNode {
  const { x, now, bottom } = useScale();
  const shown = elapsed(spans, now).filter(({ from, to }) => x(to) > x(from));
  const top = bottomOf(rowOf(0));
  const floor = bottom - HARM.lift;
  const labelMax = labelEnd - HARM.hook - widthOf(formatPhrase(text), "bold", "large") / 2;
  return shown.map(({ from, to, lanes }, index) => (
    <g key={from} data-tone="bad">
      {lanes === undefined ? (
        <path className="lane-shade" d={`M${x(from)} ${top}H${x(to)}V${floor}H${x(from)}Z`} />
      ) : null}
      {lanes?.map((lane) => (
        <path
          key={lane}
          className="lane-shade"
          stroke="var(--bad)"
          d={`M${x(from)} ${rowOf(lane).y}H${x(to)}v${rowOf(lane).height}H${x(from)}Z`}
        />
      ))}
      <path
        className="lane-line lane-strong"
        d={`M${x(from)} ${floor - HARM.hook}v${HARM.hook}H${x(to)}v${-HARM.hook}`}
      />
      {index === 0 ? (
        <Label
          x={Math.min(labelMax, (x(from) + x(to)) / 2)}
          y={bottom - HARM.labelLift}
          text={formatPhrase(text, to - from)}
        />
      ) : null}
    </g>
  ));
}

/** The deadline is known from the deletion onward, so it appears at once. */
function Grace({ from, to, isMeasured }: Span & { readonly isMeasured: boolean }): ReactNode {
  const { x, now, window } = useScale();
  if (now < from && !isMeasured) return null;
  const text = isMeasured ? formatPhrase({ key: "graceOf" }, to - from) : timeLanesText.grace();
  const hook = to > window.to ? "" : `v${GRACE.hook}`;
  // The label stays clear of that of the deletion.
  const labelEnd = Math.max(x(to), x(from) + MARK.labelHalfWidth + widthOf(text, "bold", "large"));
  return (
    <g data-tone="leave">
      <path className="lane-line" d={`M${x(from) + GRACE.inset} ${MARK.top}H${x(to)}${hook}`} />
      <Label x={labelEnd} y={MARK.top - MARK.labelLift} text={text} align={1} />
    </g>
  );
}
