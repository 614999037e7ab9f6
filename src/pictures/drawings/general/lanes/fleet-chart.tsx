// Stacks of Pods on a time axis, between the fewest that must be ready and the most that may exist.
import type { KeyboardEvent, ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import type { Point } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas.tsx";
import { Expression, Face, type Mood } from "../../kit/face.tsx";
import { widthOf } from "../../kit/fit.ts";
import { Grip, Knob } from "../../kit/grip.tsx";
import { during } from "../../kit/motion.ts";
import { Pod } from "../../kit/shapes.tsx";
import type { Slider } from "../../kit/slider.ts";
import { Chart, useScale } from "./chart.tsx";
import { Confetti } from "./confetti.tsx";
import { type Fleet, FLEET_STATES, type FleetColumn, type FleetState, type LanesPicture } from "./model.ts";
import { Label } from "./parts.tsx";

const TOP = 54;
const ROWS = { legend: 12, result: 38 };
const GUTTER = { plain: 14, knobs: 34, namedKnobs: 162 };
const KNOB_OFFSET = 13;
const LOOKS: Readonly<Record<FleetState, { readonly color: string; readonly isReady: boolean }>> = {
  newPod: { color: "var(--good)", isReady: true },
  oldPod: { color: "var(--leave)", isReady: true },
  notReady: { color: "var(--wait)", isReady: false },
  deleted: { color: "var(--leave)", isReady: false },
};

interface Props {
  readonly data: LanesPicture;
  readonly fleet: Fleet;
  readonly now: number;
  readonly size: Readonly<Record<"width" | "height", number>>;
  readonly surge: Slider | undefined;
  readonly unavailable: Slider | undefined;
}

export function FleetChart(props: Props): ReactNode {
  const { data, fleet, now, size, surge, unavailable } = props;
  const knobs = size.width < NARROW ? GUTTER.knobs : GUTTER.namedKnobs;
  const grips = (surge ?? unavailable) && (
    <>
      {surge && <Limit fleet={fleet} slider={surge} name="maxSurge" sign={1} />}
      {unavailable && <Limit fleet={fleet} slider={unavailable} name="maxUnavailable" sign={-1} />}
    </>
  );
  return (
    <Chart window={data.window} now={now} height={size.height} gutter={grips ? knobs : GUTTER.plain} controls={grips}>
      <Legend />
      {fleet.columns.map((column) => (
        <Stack key={column.from} {...props} column={column} />
      ))}
      <Bounds {...props} />
      <Result {...props} />
    </Chart>
  );
}

/** `y` is the top of a stack of so many Pods. */
function useHeights({ replicas }: Fleet): { readonly pitch: number; readonly y: (count: number) => number } {
  const { bottom } = useScale();
  const pitch = (bottom - TOP) / (2 * Math.max(1, replicas));
  return { pitch, y: (count) => bottom - count * pitch };
}

interface LimitProps {
  readonly fleet: Fleet;
  readonly slider: Slider;
  readonly name: string;
  /** Whether its value counts up or down from the replicas. */
  readonly sign: 1 | -1;
}

function Limit({ fleet, slider, name, sign }: LimitProps): ReactNode {
  const { left } = useScale();
  const { pitch, y } = useHeights(fleet);
  const valueAt = (position: number): number => (sign * (y(fleet.replicas) - position)) / pitch;
  // The vertical arrows move the grip their own way, even where its value grows downward.
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
    event.preventDefault();
    event.stopPropagation();
    slider.set(slider.value + (event.key === "ArrowUp" ? sign : -sign));
  };
  return (
    <g onKeyDownCapture={onKey}>
      {" "}
      <Grip slider={slider} axis="y" x={2} y={y(fleet.replicas + sign * slider.value)} valueAt={valueAt}>
        <path d={`M0 0H${left}`} stroke="var(--act)" strokeWidth={2} />
        <Knob x={0} y={-sign * KNOB_OFFSET} axis="y" text={left < GUTTER.namedKnobs ? "" : name} />
      </Grip>
    </g>
  );
}

function Legend(): ReactNode {
  const pitch = useScale().width / FLEET_STATES.length;
  return FLEET_STATES.map((state, index) => (
    <g key={state} transform={`translate(${index * pitch} ${ROWS.legend})`}>
      <Member x={10} y={0} radius={10} state={state} mood="happy" />
      <text x={22}>{timeLanesText[state]()}</text>
    </g>
  ));
}

interface MemberProps extends Point {
  readonly radius: number;
  readonly state: FleetState;
  readonly mood: Mood;
}

function Member({ state, mood, ...shape }: MemberProps): ReactNode {
  const { color, isReady } = LOOKS[state];
  return (
    <>
      <Pod {...shape} color={color} look={isReady ? "solid" : "outline"} isLabeled />
      <Expression
        {...shape}
        radius={shape.radius * 0.8}
        mood={state === "notReady" ? "asleep" : mood}
        ink={isReady ? "var(--surface)" : color}
      />
    </>
  );
}

function Stack({ data, fleet, now, column }: Props & { readonly column: FleetColumn }): ReactNode {
  const { from, to, ready, pods } = column;
  const { x } = useScale();
  const { pitch, y } = useHeights(fleet);
  if (now <= from) return null;
  const radius = (Math.min(pitch, x(to) - x(from)) / 2) * during(now, from, to);
  const middle = x((from + to) / 2);
  const total = pods.filter(({ state }) => state !== "deleted").length;
  const calm = data.isMet === true ? "delighted" : "happy";
  const shade = (low: number, high: number): ReactNode =>
    low < high && <path d={`M${x(from)} ${y(low)}H${x(to)}V${y(high)}H${x(from)}Z`} fill="var(--bad)" opacity={0.6} />;
  return (
    <>
      {shade(ready, fleet.endpoints)}
      {shade(fleet.podsMax ?? total, total)}
      {pods.map(({ state, isLosing }, row) => (
        <g key={row} transform={`translate(${middle} ${y(row + 0.5)})`}>
          <Member
            x={0}
            y={0}
            radius={radius}
            state={state}
            mood={isLosing || ready < fleet.endpoints ? "angry" : calm}
          />
          {isLosing ? <Face x={radius * 0.75} y={-radius * 0.2} radius={radius * 0.7} mood="angry" /> : null}
        </g>
      ))}
    </>
  );
}

function Bounds({ fleet }: Props): ReactNode {
  const { endpoints, podsMax, withinSeconds } = fleet;
  const { x, left, right, bottom } = useScale();
  const { y } = useHeights(fleet);
  const line = (path: string): ReactNode => <path className="lane-line lane-strong" d={path} strokeDasharray="6 5" />;
  const bound = (count: number, key: "readyMin" | "maximum"): ReactNode => {
    const text = timeLanesText[key]({ value: count });
    const width = widthOf(text, "bold", "large") + 16;
    return (
      <>
        {line(`M${left} ${y(count)}H${right}`)}
        <rect
          x={right - width}
          y={y(count) - 10}
          width={width}
          height={20}
          rx={10}
          fill="var(--surface)"
          stroke="var(--ink)"
        />
        <Label x={right - width / 2} y={y(count)} text={text} />
      </>
    );
  };
  return (
    <>
      {bound(endpoints, "readyMin")}
      {podsMax === undefined ? null : bound(podsMax, "maximum")}
      {withinSeconds === undefined ? null : (
        <g data-tone="act">
          {line(`M${x(withinSeconds * 1000)} ${TOP - 6}V${bottom}`)}
          <Label x={x(withinSeconds * 1000)} y={ROWS.result} text={timeLanesText.goalReplaced()} />
        </g>
      )}
    </>
  );
}

function Result({ data, fleet, now }: Props): ReactNode {
  const { lost, doneAt = Infinity, replicas } = fleet;
  const { right } = useScale();
  const { pitch, y } = useHeights(fleet);
  if (lost > 0)
    return (
      <>
        <Face x={right - 11} y={ROWS.result} radius={11} mood="angry" />
        <Label x={right - 28} y={ROWS.result} text={timeLanesText.turnedAway({ value: lost })} tone="bad" align={1} />
      </>
    );
  if (now < doneAt) return null;
  const text = timeLanesText.replacedIn({ value: Math.ceil(doneAt / 100) / 10 });
  const radius = 2 * pitch * during(now, doneAt, data.window.to);
  return (
    <>
      <Label x={right} y={ROWS.result} text={text} tone={data.isMet === true ? "good" : undefined} align={1} />
      {data.isMet === true ? <Confetti x={right - 3 * pitch} y={y(replicas + 0.5)} radius={radius} /> : null}
    </>
  );
}
