// The times that the task is about, each with the kit's goal mark.
import type { ReactNode } from "react";
import { type Box, clamp, type Point } from "../../../views/geometry.ts";
import type { Verdict } from "../../contract.ts";
import { type Scale, useScale } from "../../general/lanes/chart.tsx";
import { Expression } from "../../kit/cluster/face.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { GoalBadge, GoalLabel, GoalOutline, isGoalMet } from "../../kit/shapes/goal.tsx";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { goalTextOf } from "./goal-text.ts";
import { BAR_HEIGHT, KILL_HEIGHT, LABEL_LIFT, type VitalsPartProps } from "./layout.ts";
import { Backing } from "./plate.tsx";
import type { VitalsGoal } from "./model.ts";

const MARGIN = 4;
const WANTED_POD_RADIUS = 11;

type Placed = Pick<VitalsPartProps, "data" | "layout">;
type GoalProps = Placed & { readonly verdict: Verdict };

/** The goals of one kind, which share a row and a label. */
interface GoalRow {
  readonly kind: VitalsGoal["kind"];
  readonly goals: readonly (VitalsGoal & { readonly box: Box })[];
  readonly label: { readonly text: string; readonly left: number; readonly right: number; readonly y: number };
}

export function placeGoals(parts: Placed, scale: Scale): readonly GoalRow[] {
  const { x, width } = scale;
  return [...Map.groupBy(parts.data.goals, ({ kind }) => kind)].map(([kind, spans]) => {
    const { labelY, ...row } = rowOf(kind, parts);
    const text = goalTextOf(kind, spans, parts.data.length);
    const half = widthOf(text, "bold", "large") / 2;
    const times = spans.flatMap(({ from, to }) => [from, to]);
    const middle = clamp(x((Math.min(...times) + Math.max(...times)) / 2), half, width - half);
    return {
      kind,
      goals: spans.map((goal) => ({ ...goal, box: { ...row, x: x(goal.from), width: x(goal.to) - x(goal.from) } })),
      label: { text, left: middle - half, right: middle + half, y: labelY },
    };
  });
}

/** An outline surrounds what its goal is about: the customers, the container, its probe's results, or where a bolt lands. */
function rowOf(kind: VitalsGoal["kind"], { data, layout }: Placed): Pick<Box, "y" | "height"> & { labelY: number } {
  const { faces, body, captionY, isLow, probeY } = layout;
  if (kind === "serve") return { y: faces.y - MARGIN, height: faces.height + 2 * MARGIN, labelY: captionY };
  if (kind === "survive")
    return { y: body.y - MARGIN, height: body.height + 2 * MARGIN, labelY: body.y - LABEL_LIFT - MARGIN + 1 };
  const liveness = data.probes.findIndex(({ type }) => type === "liveness");
  if (kind === "pass" && liveness >= 0 && !isLow) {
    const y = probeY(liveness) - BAR_HEIGHT / 2 - 2;
    return { y, height: BAR_HEIGHT + MARGIN, labelY: y - LABEL_LIFT };
  }
  return { y: body.y, height: KILL_HEIGHT, labelY: body.y - LABEL_LIFT };
}

/** A goal fills once the run has played to its end. */
function isFilled(goal: VitalsGoal, verdict: Verdict, { now, window }: Scale): boolean {
  return isGoalMet(goal, verdict) && now >= Math.min(goal.to, window.to);
}

/** A kill that is wanted and missing is drawn dashed. */
export function GoalOutlines({
  kinds,
  ...parts
}: GoalProps & { readonly kinds: readonly VitalsGoal["kind"][] }): ReactNode {
  const scale = useScale();
  const goals = placeGoals(parts, scale).flatMap((row) => (kinds.includes(row.kind) ? row.goals : []));
  return goals.map((goal) => {
    const { kind, from, to, box } = goal;
    const lacksKill = kind === "kill" && !parts.data.kills.some((at) => from <= at && at <= Math.min(to, scale.now));
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2, radius: WANTED_POD_RADIUS };
    return (
      <g key={kind + from}>
        <GoalOutline box={box} isMet={isFilled(goal, parts.verdict, scale)} />
        {lacksKill ? <Pod {...middle} look="dashed" color="var(--act)" /> : null}
        {lacksKill ? <Expression {...middle} mood="dead" ink="var(--act)" /> : null}
      </g>
    );
  });
}

/** The corner of an outline that has room for its check mark. */
function cornerOf(kind: VitalsGoal["kind"], { x, y, width, height }: Box, { data, layout }: Placed): Point {
  if (kind === "survive") return { x, y };
  const isAboveLabel = kind === "serve" && (data.spare === undefined || layout.isLow);
  return { x: x + width, y: isAboveLabel ? y : y + height };
}

/** They lie on top, so that bolts pass behind them. */
export function GoalLabels(parts: GoalProps): ReactNode {
  const { verdict } = parts;
  const scale = useScale();
  return placeGoals(parts, scale).map(({ kind, goals, label: { text, left, right, y } }) => (
    <g key={kind}>
      <Backing x={(left + right) / 2} y={y} text={text} />
      <GoalLabel x={(left + right) / 2} y={y} text={text} isMet={goals.every((one) => isFilled(one, verdict, scale))} />
      {goals.map((goal) => (
        <GoalBadge key={goal.from} {...cornerOf(kind, goal.box, parts)} isMet={isFilled(goal, verdict, scale)} />
      ))}
    </g>
  ));
}
