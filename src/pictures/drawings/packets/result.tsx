// What became of a lane's packet: a mark where it went wrong, a badge on its sender, and a few words.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { centerOf } from "../../views/geometry.ts";
import { widthOf, wrap } from "../kit/fit.ts";
import { Wall } from "../kit/icons.tsx";
import { horizontal } from "../kit/lines.ts";
import { Ring } from "../kit/marks.tsx";
import { inkOf, Pill } from "../kit/parts.tsx";
import { around, grown } from "../kit/seats.ts";
import { Badge, ResultBadge } from "../kit/shapes.tsx";
import { INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { type LaneLayout, RESULT, stopOf } from "./layout.ts";
import type { Fault, Lane } from "./model.ts";
import { resultLines } from "./words.ts";

interface Props {
  readonly lane: Lane;
  readonly layout: LaneLayout;
}

/** Its position is measured in radii of the sender. */
const BADGE = { left: 0.75, up: 0.6, scale: 0.85 };
const WALL = { width: 12, heightMax: 34, behindStop: 18, rise: 4 };
const RING_MARGIN = { x: 4, y: 1 };
const WORDS_OVERHANG = 4;
const NEW_SOURCE_RISE = 2;

/** While the way is hidden, so is the task's verdict on it. */
export function Result({ lane, layout, ring }: Props & { readonly ring: number }): ReactNode {
  const { fault, isGood } = lane;
  const { xs, y, radius } = layout;
  if (fault === "hidden") return <Words lane={lane} layout={layout} ink={INK.wait} />;
  return (
    <>
      {fault && <FaultMark fault={fault} lane={lane} layout={layout} ring={ring} />}
      <ResultBadge x={xs.sender - radius * BADGE.left} y={y - radius * BADGE.up} isGood={isGood} scale={BADGE.scale} />
      <Words lane={lane} layout={layout} ink={inkOf(isGood)} />
    </>
  );
}

function Words({ lane, layout, ink }: Props & { readonly ink: string }): ReactNode {
  const { from, to, fault, isGood } = lane;
  const { xs, gap, resultY, lines: linesMax } = layout;
  const isBetweenHosts = from.isHost === true && to.isHost === true;
  const room = isBetweenHosts ? xs.receiverNode - xs.senderNode : gap.width + WORDS_OVERHANG;
  const [verdict = "", ...details] = resultLines(lane);
  const font = isGood ? undefined : "bold";
  const isCrowded = linesMax === 1 && widthOf(verdict, font) > room;
  const isPolicy = typeof fault === "object" && fault.kind === "policy";
  const heading = isPolicy && isCrowded ? ["NetworkPolicy"] : wrap(verdict, room, linesMax, font);
  const rest = details.flatMap((detail) => wrap(detail, room, linesMax - heading.length));
  const lines = [...heading, ...rest].slice(0, linesMax);
  return lines.map((line, index) => (
    <Text
      key={line}
      x={centerOf(gap).x}
      y={resultY + index * RESULT.line}
      text={line}
      room={room}
      font={index < heading.length ? font : undefined}
      ink={ink}
    />
  ));
}

function FaultMark({ fault, lane, layout, ring }: Props & { readonly fault: Fault; readonly ring: number }): ReactNode {
  const { xs, y, radius, gap, enis } = layout;
  const eni = enis.find(({ isUsed }) => isUsed);
  const stop = eni?.exit ?? stopOf(fault, layout);
  const wallX = stop.x + (fault.leg === "reply" ? -WALL.behindStop : WALL.behindStop);
  const wall = around({ x: wallX, y: y - WALL.rise }, WALL.width, Math.min(WALL.heightMax, 2 * radius));
  const station = around({ x: xs[fault.at], y }, 2 * radius, 2 * radius);
  return (
    <>
      {fault.kind === "filtered" || fault.kind === "policy" ? <Wall {...wall} /> : null}
      {fault.kind === "rewritten" ? (
        <>
          <Wire points={horizontal(stop.y, xs[fault.at] + radius, xs.receiverNode - radius)} ink={INK.bad} width={4} />
          <Pill
            x={xs.router}
            y={stop.y - NEW_SOURCE_RISE}
            text={labClusterText.seenAs({ address: fault.address })}
            room={gap.width}
            ink={INK.bad}
          />
        </>
      ) : (
        <Badge kind="cross" {...stop} color={lane.isGood ? INK.quiet : INK.bad} />
      )}
      <Ring {...(eni?.box ?? grown(station, RING_MARGIN.x, RING_MARGIN.y))} share={ring} />
    </>
  );
}
