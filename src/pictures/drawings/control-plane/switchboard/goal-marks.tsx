// The goals' labels and check marks, and the budget of turns.
import type { ReactNode } from "react";
import { switchboardText } from "../../../text/switchboard.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { around } from "../../kit/layout/seats.ts";
import { GoalBadge, GoalLabel, GoalOutline } from "../../kit/shapes/goal.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Robot } from "./robot.tsx";
import type { SwitchboardGoal } from "./goals.ts";
import { CLIENT_WIDTH, type SwitchboardScene } from "./layout.ts";

const BADGE_RADIUS = 9;
const SLOT = { size: 18, pitch: 21, top: 46, inRow: 3 };

export function GoalLabels({
  goals,
  width,
}: {
  readonly goals: readonly SwitchboardGoal[];
  readonly width: number;
}): ReactNode {
  // A label also speaks for the outlines that have none.
  const areOthersMet = goals.every(({ label, isMet }) => label !== undefined || isMet);
  return goals.map(({ box, label, isMet, badgeY = box.y - 2 }) => (
    <g key={`${box.x} ${box.y}`}>
      {label?.lines.map((line, index) => (
        <GoalLabel
          key={line}
          x={label.x}
          y={label.y + index * LINE}
          text={line}
          isMet={isMet && areOthersMet}
          isContinued={index > 0}
        />
      ))}
      <GoalBadge x={Math.min(box.x + box.width, width - BADGE_RADIUS)} y={badgeY} isMet={isMet} />
    </g>
  ));
}

/** A slot for each turn, with the component that has used it. */
export function Turns({
  board: { turns },
  isMet,
}: Pick<SwitchboardScene, "board"> & { readonly isMet: boolean }): ReactNode {
  if (turns === undefined) return null;
  const { taken, limit } = turns;
  const x = CLIENT_WIDTH / 2 - 1;
  const height = SLOT.top + (Math.ceil(limit / SLOT.inRow) - 0.4) * SLOT.pitch;
  return (
    <>
      <GoalOutline box={{ x: 2, y: 2, width: CLIENT_WIDTH - 6, height }} isMet={isMet} />
      <GoalLabel x={x} y={13} text={switchboardText.turnsTitle()} isMet={isMet} />
      <Label x={x} y={13 + LINE} font="bold" ink={taken.length > limit ? INK.bad : INK.plain}>
        {`${taken.length} / ${limit}`}
      </Label>
      {Array.from({ length: limit }, (_, index) => {
        const name = taken[index];
        const middle = {
          x: x + ((index % SLOT.inRow) - 1) * SLOT.pitch,
          y: SLOT.top + Math.floor(index / SLOT.inRow) * SLOT.pitch,
        };
        return name === undefined ? (
          <rect key={index} {...around(middle, SLOT.size, SLOT.size)} rx={5} fill={INK.paper} stroke={INK.edge} />
        ) : (
          <Robot key={index} name={name} {...middle} radius={SLOT.size / 2} mood="happy" />
        );
      })}
    </>
  );
}
