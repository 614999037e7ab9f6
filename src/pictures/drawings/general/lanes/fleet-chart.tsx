// Stacks of Pods on a time axis, between the fewest that must be ready and the most that may exist.
import type { KeyboardEvent, ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import type { Point } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas.tsx";
import { Expression, Face, type Mood } from "../../kit/face.tsx";
import { Grip, Knob } from "../../kit/grip.tsx";
import { during } from "../../kit/motion.ts";
import { Pod } from "../../kit/shapes.tsx";
import type { Slider } from "../../kit/slider.ts";
import { Chart, useScale } from "./chart.tsx";
import { Confetti } from "./confetti.tsx";
import { type Fleet, FLEET_STATES, type FleetColumn, type FleetState, type LanesPicture } from "./model.ts";
import { Label, LINE_PITCH } from "./parts.tsx";

/** A low chart has no legend, and half of the crowd. */
const ROWS = {
  full: { result: 56, crowd: 68, crowdRows: 2, stacks: 114 },
  low: { result: 10, crowd: 22, crowdRows: 1, stacks: 46 },
};
const LOW_BELOW = 230;
const LEGEND = { states: 12, columns: 34 };
const CROWD = { columns: 2, pitch: 21 };
/** For the labels to the right of the columns. */
const MARGIN = 84;
const GUTTER = { plain: 14, knobs: 104, namedKnobs: 162 };
const KNOB_OFFSET = 13;
/** From a limit's line to its name: beyond the knob, or across the line where the axis is nearer than `room`. */
const NAME_OFFSET = { beyond: 34, across: -10, room: 20 };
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
    <Chart
      window={data.window}
      now={now}
      height={size.height}
      gutter={grips ? knobs : GUTTER.plain}
      margin={MARGIN}
      controls={grips}
    >
      <Legend fleet={fleet} />
      {fleet.columns.map((column) => (
        <g key={column.from}>
          <Moment {...props} column={column} />
          <Stack {...props} column={column} />
        </g>
      ))}
      <Bounds {...props} />
      <Result {...props} />
    </Chart>
  );
}

function useRows(): typeof ROWS.full {
  return useScale().bottom < LOW_BELOW ? ROWS.low : ROWS.full;
}

/** `y` is the top of a stack of so many Pods. */
function useHeights({ replicas, columns }: Fleet): { readonly pitch: number; readonly y: (count: number) => number } {
  const { bottom } = useScale();
  const pitch = (bottom - useRows().stacks) / Math.max(2, 2 * replicas, ...columns.map(({ pods }) => pods.length));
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
  const { left, bottom } = useScale();
  const { pitch, y } = useHeights(fleet);
  const level = y(fleet.replicas + sign * slider.value);
  const isNarrow = left < GUTTER.namedKnobs;
  const nameOffset = bottom - level < NAME_OFFSET.room ? NAME_OFFSET.across : NAME_OFFSET.beyond;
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
      <Grip slider={slider} axis="y" x={2} y={level} valueAt={valueAt}>
        <path d={`M0 0H${left}`} stroke="var(--act)" strokeWidth={2} />
        <Knob x={0} y={-sign * KNOB_OFFSET} axis="y" text={isNarrow ? String(slider.value) : name} />
        {isNarrow && (
          <text className="lane-label" data-tone="act" y={-sign * nameOffset}>
            {name}
          </text>
        )}
      </Grip>
    </g>
  );
}

function Legend({ fleet }: Pick<Props, "fleet">): ReactNode {
  const { width } = useScale();
  if (useRows() === ROWS.low) return null;
  return (
    <>
      {FLEET_STATES.map((state, index) => (
        <g key={state} transform={`translate(${(index * width) / FLEET_STATES.length} ${LEGEND.states})`}>
          <Member x={10} y={0} radius={10} state={state} mood="happy" />
          <text x={22}>{timeLanesText[state]()}</text>
        </g>
      ))}
      {fleet.lost === 0 ? null : (
        <g transform={`translate(0 ${ROWS.full.result - 2})`}>
          <Member x={10} y={0} radius={10} state="newPod" mood="dead" />
          <text x={22}>{timeLanesText.losing()}</text>
        </g>
      )}
      <text className="lane-tick" y={LEGEND.columns}>
        {timeLanesText.eachColumn({ value: (fleet.columns[1]?.to ?? 0) / 1000 })}
      </text>
    </>
  );
}

/** The frame of one column, and a few faces that stand for its customers. */
function Moment({ data, now, column: { from, to, lostShare } }: Props & { readonly column: FleetColumn }): ReactNode {
  const { x, bottom } = useScale();
  const { crowd, crowdRows } = useRows();
  const width = x(to) - x(from) - 4;
  const pitch = Math.min(CROWD.pitch, width / CROWD.columns);
  const count = lostShare === undefined || now <= from ? 0 : CROWD.columns * crowdRows;
  const served = data.isMet === true ? "delighted" : "happy";
  return (
    <g transform={`translate(${x((from + to) / 2)} ${crowd})`}>
      <rect x={-width / 2} width={width} height={bottom - crowd} rx={6} fill="var(--sunken)" />
      {Array.from({ length: count }, (_, index) => (
        <Face
          key={index}
          x={((index % CROWD.columns) - 0.5) * pitch}
          y={(Math.floor(index / CROWD.columns) + 0.6) * pitch}
          radius={pitch * 0.44}
          mood={index < (lostShare ?? 0) * count ? "angry" : served}
        />
      ))}
    </g>
  );
}

interface MemberProps extends Point {
  readonly radius: number;
  readonly state: FleetState;
  readonly mood: Mood;
}

function Member({ state, mood, ...shape }: MemberProps): ReactNode {
  const { isReady } = LOOKS[state];
  const color = mood === "dead" ? "var(--bad)" : LOOKS[state].color;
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
  const radius = (Math.min(pitch, 0.85 * (x(to) - x(from))) / 2) * during(now, from, to);
  const middle = x((from + to) / 2);
  const total = pods.filter(({ state }) => state !== "deleted").length;
  const calm = data.isMet === true ? "delighted" : "happy";
  const shade = (low: number, high: number): ReactNode =>
    low < high && <path d={`M${x(from)} ${y(low)}H${x(to)}V${y(high)}H${x(from)}Z`} fill="var(--bad)" opacity={0.35} />;
  return (
    <>
      {shade(ready, fleet.endpoints)}
      {shade(fleet.podsMax ?? total, total)}
      {pods.map(({ state, isLosing }, row) => (
        <g key={row} transform={`translate(${middle} ${y(row + 0.5)})`}>
          <Member x={0} y={0} radius={radius} state={state} mood={isLosing ? "dead" : calm} />
        </g>
      ))}
    </>
  );
}

function Bounds({ fleet }: Props): ReactNode {
  const { endpoints, podsMax, withinSeconds } = fleet;
  const { x, left, right, bottom } = useScale();
  const { y } = useHeights(fleet);
  const rows = useRows();
  const line = (path: string): ReactNode => <path className="lane-line lane-strong" d={path} strokeDasharray="6 5" />;
  const bound = (count: number, key: "readyMin" | "maximum"): ReactNode => {
    const lines = timeLanesText[key]({ value: count }).split(/(?<=\d) /);
    return (
      <>
        {line(`M${left} ${y(count)}H${right}`)}
        {lines.map((text, index) => (
          <Label key={text} x={right + 4} y={y(count) + index * LINE_PITCH} text={text} align={0} />
        ))}
      </>
    );
  };
  return (
    <>
      {bound(endpoints, "readyMin")}
      {podsMax === undefined ? null : bound(podsMax, "maximum")}
      {withinSeconds === undefined ? null : (
        <g data-tone="act">
          {line(`M${x(withinSeconds * 1000)} ${rows.crowd}V${bottom}`)}
          <Label x={x(withinSeconds * 1000)} y={rows.result} text={timeLanesText.goalReplaced()} />
        </g>
      )}
    </>
  );
}

function Result({ data, fleet, now }: Props): ReactNode {
  const { lost, doneAt = Infinity, replicas } = fleet;
  const { right, width } = useScale();
  const { result, crowd } = useRows();
  const { pitch, y } = useHeights(fleet);
  const customers = lost > 0 ? timeLanesText.lost({ value: lost }) : timeLanesText.customers();
  const text = timeLanesText.replacedIn({ value: Math.ceil(doneAt / 100) / 10 });
  const isDone = lost === 0 && now >= doneAt;
  const isMet = isDone && data.isMet === true;
  return (
    <>
      <Label x={right + 4} y={crowd + CROWD.pitch / 2} text={customers} tone={lost > 0 ? "bad" : undefined} align={0} />
      {isDone ? <Label x={width} y={result} text={text} tone={isMet ? "good" : undefined} align={1} /> : null}
      {isMet ? (
        <Confetti
          x={right - 2 * pitch}
          y={y(replicas + 0.5)}
          radius={2 * pitch * during(now, doneAt, data.window.to)}
        />
      ) : null}
    </>
  );
}
