// Stacks of Pods on a time axis, between the fewest that must be ready and the most that may exist.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { forPresentGoal } from "../../contract.ts";
import { Face } from "../../kit/cluster/face.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { during } from "../../kit/layout/motion.ts";
import { GoalBadge, GoalLabel, GoalOutline } from "../../kit/shapes/goal.tsx";
import { Chart, useScale } from "./chart.tsx";
import { Confetti } from "./confetti.tsx";
import { Bands, Breach, Killed, Legend, Member } from "./rollout-pod.tsx";
import { type RolloutGoal, rolloutGoal } from "./present-goal.ts";
import type { RolloutPicture, RolloutColumn, LanesPicture } from "./model.ts";
import { Label, LINE_PITCH } from "./parts.tsx";

/** The top of the columns. A low chart has no legend above them. */
const TOP = { full: 70, low: 22 };
const LOW_BELOW = 230;
/** From the top of the columns to the middle of the labels above them. */
const LABEL_LIFT = 12;
const CROWD = { size: 2, pitch: 21, height: 28 };
/** For the labels to the right of the columns. */
const MARGIN = 84;
const GUTTER = 2;
const COLUMN_GAP = 4;
/** The least height of a row that has room for a Pod's shape. */
const ROW_PITCH_MIN = 4;

interface Props {
  readonly data: LanesPicture;
  readonly rollout: RolloutPicture;
  readonly now: number;
  readonly size: Readonly<Record<"width" | "height", number>>;
}

type ColumnProps = Props & { readonly column: RolloutColumn };

export function RolloutChart(whole: Props): ReactNode {
  const { data, now, size } = whole;
  const { goal, content: rollout } =
    data.isMet === true ? { goal: undefined, content: whole.rollout } : forPresentGoal(rolloutGoal, whole.rollout);
  const props = { ...whole, rollout };
  const ticks = rollout.columns.map(({ at }) => at);
  return (
    <Chart window={data.window} now={now} height={size.height} gutter={GUTTER} margin={MARGIN} ticks={ticks}>
      <Key {...props} />
      <Columns {...props} />
      {goal === undefined || goal === "deadline" ? <Deadline {...props} /> : <GoalRows {...props} goal={goal} />}
      {rollout.columns.map((column) => (
        <g key={column.at}>
          <Crowd {...props} column={column} />
          <Stack {...props} column={column} />
        </g>
      ))}
      {goal === undefined || goal === "ready" || rollout.podsMax !== undefined ? <Bounds {...props} /> : null}
      <Result {...props} />
    </Chart>
  );
}

interface Grid {
  readonly top: number;
  /** Of a column. */
  readonly width: number;
  readonly pitch: number;
  readonly hasCrowd: boolean;
  /** The top of a stack of so many Pods. */
  readonly y: (count: number) => number;
}

function useGrid({ replicas, columns, step }: RolloutPicture): Grid {
  const { x, bottom } = useScale();
  const top = bottom < LOW_BELOW ? TOP.low : TOP.full;
  const hasCrowd = columns.some(({ lostShare }) => lostShare !== undefined);
  const rows = Math.max(2, 2 * replicas, ...columns.map(({ pods }) => pods.length));
  const pitch = (bottom - top - (hasCrowd ? CROWD.height : 0)) / rows;
  return { top, width: x(step) - x(0) - COLUMN_GAP, pitch, hasCrowd, y: (count) => bottom - count * pitch };
}

function Key({ rollout }: Props): ReactNode {
  return useGrid(rollout).top === TOP.full && <Legend rollout={rollout} />;
}

function Columns({ rollout }: Props): ReactNode {
  const { x, bottom } = useScale();
  const { top, width } = useGrid(rollout);
  return rollout.columns.map(({ at }) => (
    <rect key={at} x={x(at) - width / 2} y={top} width={width} height={bottom - top} rx={6} fill="var(--sunken)" />
  ));
}

/** A few faces that stand for the customers of one column. */
function Crowd({ data, rollout, now, column: { at, lostShare } }: ColumnProps): ReactNode {
  const { x } = useScale();
  const { top, width } = useGrid(rollout);
  const pitch = Math.min(CROWD.pitch, width / CROWD.size);
  const count = lostShare === undefined || now <= at - rollout.step / 2 ? 0 : CROWD.size;
  const served = data.isMet === true ? "delighted" : "happy";
  return (
    <g transform={`translate(${x(at)} ${top})`}>
      {Array.from({ length: count }, (_, index) => (
        <Face
          key={index}
          x={(index - 0.5) * pitch}
          y={CROWD.height / 2}
          radius={pitch * 0.44}
          mood={index < (lostShare ?? 0) * count ? "angry" : served}
        />
      ))}
    </g>
  );
}

function Stack(props: ColumnProps): ReactNode {
  const { rollout, now, column } = props;
  const { at, ready, total, pods } = column;
  const { x } = useScale();
  const { pitch, width, y } = useGrid(rollout);
  if (now <= at - rollout.step / 2) return null;
  const breach = (low: number, high: number): ReactNode => (
    <Breach x={x(at) - width / 2} y={y(high)} width={width} height={(high - low) * pitch} />
  );
  return (
    <>
      {breach(ready, rollout.endpoints)}
      {breach(rollout.podsMax ?? total, total)}
      {pitch >= ROW_PITCH_MIN ? (
        <Shapes {...props} />
      ) : (
        <Bands pods={pods} x={x(at) - width / 4} width={width / 2} y={y} />
      )}
    </>
  );
}

/** Each Pod of a stack, which grows to its size as the column's moment nears. */
function Shapes({ data, rollout, now, column: { at, pods } }: ColumnProps): ReactNode {
  const { x } = useScale();
  const { pitch, width, y } = useGrid(rollout);
  const radius = (Math.min(pitch, 0.9 * width) / 2) * during(now, at - rollout.step / 2, at);
  const calm = data.isMet === true ? "delighted" : "happy";
  return pods.map(({ state, isLosing, isKilled }, row) => (
    <g key={row} transform={`translate(${x(at)} ${y(row + 0.5)})`}>
      {isKilled && !isLosing ? (
        <Killed radius={radius} />
      ) : (
        <Member radius={radius} state={state} mood={isLosing ? "dead" : calm} />
      )}
    </g>
  ));
}

function Bounds({ rollout }: Props): ReactNode {
  const { endpoints, podsMax, columns } = rollout;
  const { left, right } = useScale();
  const { y } = useGrid(rollout);
  const bound = (count: number, key: "readyMin" | "maximum", isBroken: boolean): ReactNode => {
    const lines = timeLanesText[key]({ value: count }).split(/(?<=\d) /);
    return (
      <g data-tone={isBroken ? "bad" : "leave"}>
        <path className="lane-line" d={`M${left} ${y(count)}H${right}`} />
        {lines.map((text, index) => (
          <Label key={text} x={right + 4} y={y(count) + index * LINE_PITCH} text={text} align={0} />
        ))}
      </g>
    );
  };
  const isShort = columns.some(({ ready }) => ready < endpoints);
  const isCrowded = columns.some(({ total }) => total > (podsMax ?? total));
  return (
    <>
      {bound(endpoints, "readyMin", isShort)}
      {podsMax === undefined ? null : bound(podsMax, "maximum", isCrowded)}
    </>
  );
}

/** The outline of the rows that a goal is about: the Pods that must be ready, the faces, or the Pods that leave. */
function GoalRows({ rollout, goal }: Props & { readonly goal: Exclude<RolloutGoal, "deadline"> }): ReactNode {
  const { left, right, bottom } = useScale();
  const { top, y } = useGrid(rollout);
  const { from, to, text } = {
    ready: { from: y(rollout.endpoints), to: bottom, text: timeLanesText.goalReady({ value: rollout.endpoints }) },
    requests: { from: top, to: top + CROWD.height, text: timeLanesText.goalServe() },
    shutdown: { from: top, to: y(rollout.replicas), text: timeLanesText.goalNoKill() },
  }[goal];
  return (
    <>
      <GoalOutline box={{ x: left, y: from, width: right - left, height: to - from }} isMet={false} />
      <GoalLabel x={(left + right) / 2} y={top - LABEL_LIFT} text={text} isMet={false} />
    </>
  );
}

/** The outline of the column that must be all new. */
function Deadline({ data, rollout, now }: Props): ReactNode {
  const { withinSeconds = Infinity } = rollout;
  const { x, bottom, window } = useScale();
  const { top, width, hasCrowd } = useGrid(rollout);
  const at = withinSeconds * 1000;
  if (at > window.to) return null;
  const isMet = data.isMet === true && now >= at;
  const right = x(at) + width / 2;
  const text = timeLanesText[hasCrowd ? "goalReleased" : "goalReplaced"]({ value: withinSeconds });
  const half = widthOf(text, "bold", "large") / 2;
  return (
    <>
      <GoalOutline box={{ x: right - width, y: top, width, height: bottom - top }} isMet={isMet} />
      <GoalLabel x={Math.max(half, right - half)} y={top - LABEL_LIFT} text={text} isMet={isMet} />
      <GoalBadge x={right} y={top + CROWD.height + LABEL_LIFT} isMet={isMet} />
    </>
  );
}

function Result({ data, rollout, now }: Props): ReactNode {
  const { lost, doneAt = Infinity, replicas } = rollout;
  const { right, width } = useScale();
  const { top, pitch, hasCrowd, y } = useGrid(rollout);
  const customers = lost > 0 ? timeLanesText.lost({ value: lost }) : timeLanesText.requests();
  const text = timeLanesText.replacedIn({ value: Math.ceil(doneAt / 100) / 10 });
  const isDone = lost === 0 && now >= doneAt;
  const isMet = isDone && data.isMet === true;
  return (
    <>
      {hasCrowd ? (
        <Label
          x={right + 4}
          y={top + CROWD.height / 2}
          text={customers}
          tone={lost > 0 ? "bad" : undefined}
          align={0}
        />
      ) : null}
      {isDone && top === TOP.full ? (
        <Label
          x={width - 4}
          y={top - LABEL_LIFT - LINE_PITCH}
          text={timeLanesText.rollout()}
          tone={isMet ? "good" : undefined}
          align={1}
        />
      ) : null}
      {isDone ? (
        <Label x={width - 4} y={top - LABEL_LIFT} text={text} tone={isMet ? "good" : undefined} align={1} />
      ) : null}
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
