// The Pod's sandbox, which both containers have joined, with the process that holds it and its IP address.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { around } from "../../kit/layout/seats.ts";
import { GoalBadge, GoalLabel, GoalOutline, isGoalMet } from "../../kit/shapes/goal.tsx";
import { Icon } from "../../kit/shapes/icons.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { DELIVERY, type BakeryPartProps } from "./layout.ts";
import { type Sandbox as SandboxData, CONTAINER_NAMES } from "./model.ts";

const MARGIN = 12;
/** Each row's distance from the containers, and its height. */
const HOLDER = { drop: 29, height: 38 };
const ADDRESS = { drop: 67, height: 26 };
/** From the middle of the row to its three texts. */
const COLUMNS = { lost: -124, address: -48, goal: 76 };
const GEAR_INSET = 24;

export function Sandbox(props: BakeryPartProps): ReactNode {
  const { data, stage, share, verdict } = props;
  const { sandbox } = data;
  if (sandbox === undefined || data.shop.pod === undefined) return null;
  const { middle, floor, width, heads } = stage;
  const y = floor + HOLDER.drop;
  const strip = around({ x: middle, y }, width - 2 * MARGIN, HOLDER.height);
  const line = { x: middle, room: strip.width - 4 * GEAR_INSET };
  const isFound = isGoalMet({ check: "holder" }, verdict);
  const name = share >= DELIVERY && sandbox.isRecreated ? bakeryText.newPause() : bakeryText.pause();
  return (
    <g color={INK.cable}>
      {CONTAINER_NAMES.map((side) => (
        <Wire key={side} points={[floor, strip.y].map((end) => ({ x: heads[side].x, y: end }))} width={5} />
      ))}
      {sandbox.isPauseSeen ? (
        <>
          {isFound ? (
            <GoalOutline box={strip} isMet />
          ) : (
            <rect className="sheet-tint" {...strip} rx={10} stroke="currentColor" strokeWidth={2} />
          )}
          <GoalBadge x={strip.x + strip.width - 4} y={y} isMet={isFound} />
          <Icon kind="process" x={strip.x + GEAR_INSET} y={y} scale={0.85} />
          <Text {...line} y={y - 8} text={name} font="bold" />
          <Text {...line} y={y + 8} text={data.hasGoals ? bakeryText.held() : `IP ${sandbox.address ?? ""}`} />
        </>
      ) : (
        <>
          <GoalOutline box={strip} isMet={false} />
          <Icon kind="process" x={strip.x + GEAR_INSET} y={y} scale={0.85} look="dashed" ink={INK.act} />
          <GoalLabel x={middle} y={y} text={bakeryText.holderGoal()} isMet={false} />
        </>
      )}
      {data.hasGoals ? (
        <Address {...props} sandbox={sandbox} />
      ) : (
        <Label x={middle} y={floor + ADDRESS.drop} font="bold">
          {bakeryText.held()}
        </Label>
      )}
    </g>
  );
}

function Address({ stage, share, verdict, sandbox }: BakeryPartProps & { readonly sandbox: SandboxData }): ReactNode {
  const { middle, floor, width } = stage;
  const { address = "", lostAddress } = sandbox;
  const y = floor + ADDRESS.drop;
  const box = around({ x: middle, y }, width - 2 * MARGIN, ADDRESS.height);
  const isOver = share >= DELIVERY;
  return (
    <>
      <GoalOutline box={box} isMet={verdict.isSolved} />
      {isOver && lostAddress !== undefined ? (
        <Label x={middle + COLUMNS.lost} y={y} ink={INK.quiet} isStruck>
          {lostAddress}
        </Label>
      ) : null}
      <Label x={middle + COLUMNS.address} y={y} font="bold" ink={INK.plain}>
        {isOver ? address : (lostAddress ?? address)}
      </Label>
      <GoalLabel x={middle + COLUMNS.goal} y={y} text={bakeryText.addressGoal()} isMet={verdict.isSolved} />
      <GoalBadge x={box.x + box.width - 4} y={y} isMet={verdict.isSolved} />
    </>
  );
}
