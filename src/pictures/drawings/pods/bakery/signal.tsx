// A signal flies to the process that its sender names, among those in its PID namespace.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { during } from "../../kit/layout/motion.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { placeAt, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label, leadingPart, Wire } from "../../kit/shapes/strokes.tsx";
import { MoveButton } from "./buttons.tsx";
import { DELIVERY, type BakeryPartProps } from "./layout.ts";
import { CONTAINER_NAMES } from "./model.ts";

const BOLT = "M4-14-9 3h7l-2 11L9-3H2Z";
const LIGHTNING = "#f2b91f";
/** Between a namespace's edge and its container's, and its process. */
const INSET = 5;

export function PidNamespaces({ data, stage, share }: BakeryPartProps): ReactNode {
  if (data.signal === undefined) return null;
  const { heads, headRadius, middle, floor, room, noteY } = stage;
  const { isShared, receiver } = data.signal;
  const y = heads.shop.y - headRadius - INSET;
  const spans = isShared ? [[heads.shop.x, heads.baker.x]] : CONTAINER_NAMES.map((side) => [heads[side].x]);
  const isPauseKilled = receiver === "pause" && data.shop.restarts > 0;
  return (
    <g color={INK.cable}>
      {spans.map(([from = 0, to = from]) => {
        const box = { x: from - room / 2 + INSET, y, width: to - from + room - 2 * INSET, height: noteY + 11 - y };
        return <rect key={from} className="sheet-tint" {...box} rx={10} stroke="currentColor" strokeWidth={2} />;
      })}
      {isShared ? (
        <g opacity={during(share, 0, 0.2)} color={isPauseKilled ? INK.bad : undefined}>
          <Icon kind="process" x={middle} y={noteY - 21} scale={0.75} look={isPauseKilled ? "dashed" : "solid"} />
          <Label x={middle} y={noteY} font="bold">
            PID 1: pause
          </Label>
        </g>
      ) : null}
      {data.show.includes("ports") ? null : (
        <Label x={middle} y={floor + 13} font="bold">
          {isShared ? bakeryText.sharedPids() : bakeryText.ownPids()}
        </Label>
      )}
    </g>
  );
}

export function Signal({ data, stage, share, handles }: BakeryPartProps): ReactNode {
  if (data.signal === undefined) return null;
  const { isShared, receiver } = data.signal;
  const { heads, headRadius, middle, room, shelfY } = stage;
  const { x, y } = heads.baker;
  const hand = { x: x - headRadius, y: y - headRadius + 8 };
  const edge = { x: x - room / 2 + 3 * INSET, y: hand.y };
  const ways = {
    baker: [edge, { ...edge, y: y + 10 }, { x: hand.x - 10, y: y + 10 }],
    shop: [{ x: heads.shop.x + headRadius + 6, y: hand.y }],
    pause: [
      { x: middle + 30, y: hand.y },
      { x: middle + 14, y },
    ],
    nobody: [edge],
  };
  const way = [hand, ...ways[receiver ?? "nobody"]];
  const flown = during(share, 0.2, DELIVERY);
  const bolt = leadingPart(way, flown).at(-1) ?? hand;
  const target = { kind: "Wall", name: "processes", isUp: !isShared };
  const text = isShared ? bakeryText.separate() : bakeryText.share();
  return (
    <>
      <Wire points={way} share={flown} ink={LIGHTNING} width={4} />
      <path d={BOLT} transform={placeAt(bolt)} fill={LIGHTNING} stroke={INK.wait} />
      {data.hasGoals || flown < 1 ? null : <ResultBadge x={bolt.x + 14} y={bolt.y + 16} isGood={receiver === "shop"} />}
      <MoveButton x={x} y={shelfY + 8} text={text} target={target} handles={handles} />
    </>
  );
}
