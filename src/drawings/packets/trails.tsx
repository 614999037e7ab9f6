// How far a lane's request and reply get, and what stops them.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { centerOf, type Point } from "../../views/geometry.ts";
import { LINE, widthOf, wrap } from "../kit/fit.ts";
import { Wall } from "../kit/icons.tsx";
import { Ring } from "../kit/marks.tsx";
import { progress } from "../kit/motion.ts";
import { inkOf, Pill } from "../kit/parts.tsx";
import { around } from "../kit/seats.ts";
import { Badge, ResultBadge } from "../kit/shapes.tsx";
import { INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { Trail } from "../kit/trail.tsx";
import { type LaneLayout, waysOf } from "./layout.ts";
import type { Fault, Lane } from "./model.ts";
import { resultLines } from "./words.ts";

interface Props {
  readonly lane: Lane;
  readonly layout: LaneLayout;
}

/** The share of the travel time that the request takes. */
const ARRIVAL = 0.5;
const WALL = { width: 12, height: 34 };
/** How far each direction's trail is from the middle of the road. */
const TRAIL_OFFSET = 6;

/** A packet that a node loses stops on that node's side of the gap, and one that a Pod loses stops beside it. */
function stopOf({ at, kind, leg }: Fault, { xs, radius, hasRouter }: LaneLayout): number {
  const isNear = at === "sender" || at === "senderNode" || (at === "router" && leg === "reply");
  if (kind === "astray" && hasRouter) return xs.router + (isNear ? -radius : radius) - 4 * Number(isNear);
  return xs[at] + (isNear ? 1 : -1) * (radius + (at === "sender" || at === "receiver" ? 10 : 22));
}

export function Trails({
  lane: { fault, label, hasRouter, via },
  layout,
  travel,
}: Props & { readonly travel: number }): ReactNode {
  const { xs, y, radius, gap, enis } = layout;
  const hasTitle = layout.isTall && enis.length === 0;
  const [start, end] = [xs.sender + radius + 2, xs.receiver - radius - 2];
  const line = (...stops: readonly number[]): readonly Point[] => stops.map((x) => ({ x, y }));
  const title =
    via !== undefined ? (
      <Text
        x={(start + xs.router - radius) / 2}
        y={y - 20}
        text={hasTitle ? [label, ""] : ""}
        room={xs.router - radius - start}
        ink={INK.act}
      />
    ) : (
      <Text x={centerOf(gap).x} y={y - 26} text={hasTitle && !hasRouter ? label : ""} room={gap.width} ink={INK.act} />
    );
  if (fault === "hidden")
    return (
      <>
        {title}
        {waysOf(layout, start, end).map((points, index) => (
          <Wire key={index} points={points} ink={INK.edge} isDashed />
        ))}
        <Pill x={enis.length === 0 ? centerOf(gap).x : gap.x} y={y} text="?" room={30} font="bold" ink={INK.quiet} />
      </>
    );
  const loss = fault?.kind === "rewritten" ? undefined : fault;
  const reach = (leg: Fault["leg"], goal: number): number => (loss?.leg === leg ? stopOf(loss, layout) : goal);
  const branch = enis.find(({ isUsed }) => isUsed)?.branch ?? [];
  const onward = loss?.kind === "wrongEni" ? branch.slice(0, -1) : [...branch, ...line(reach("request", end))];
  const back = [...line(end), ...branch.toReversed(), ...line(reach("reply", start))];
  return (
    <>
      {title}
      <Trail points={[...line(start), ...onward]} share={progress(travel, 0, ARRIVAL)} hasArrows={enis.length === 0} />
      {loss?.leg === "request" ? null : (
        <Trail points={back} share={progress(travel, ARRIVAL, 1)} hasArrows={enis.length === 0} isReply />
      )}
    </>
  );
}

/** While the way is hidden, so is the task's verdict on it. */
export function Result({ lane, layout, ring }: Props & { readonly ring: number }): ReactNode {
  const { fault, isGood } = lane;
  const { xs, y, radius, gap, resultY } = layout;
  const isHidden = fault === "hidden";
  const isBetweenHosts = lane.from.isHost === true && lane.to.isHost === true;
  const room = isBetweenHosts ? xs.receiverNode - xs.senderNode : gap.width + 4;
  const [verdict = "", ...details] = resultLines(lane);
  const font = isGood ? undefined : "bold";
  const isPolicy = typeof fault === "object" && fault.kind === "policy";
  const isCrowded = layout.lines === 1 && widthOf(verdict, font) > room;
  const heading = isPolicy && isCrowded ? ["NetworkPolicy"] : wrap(verdict, room, layout.lines, font);
  const lines = [...heading, ...details.flatMap((detail) => wrap(detail, room, layout.lines - heading.length))];
  return (
    <>
      {fault === undefined || isHidden ? null : <FaultMark fault={fault} layout={layout} isGood={isGood} ring={ring} />}
      {isHidden ? null : (
        <ResultBadge x={xs.sender - radius * 0.75} y={y - radius * 0.6} isGood={isGood} scale={0.85} />
      )}
      {lines.slice(0, layout.lines).map((line, index) => (
        <Text
          key={line}
          x={centerOf(gap).x}
          y={resultY + index * (LINE - 1)}
          text={line}
          room={room}
          font={index < heading.length ? font : undefined}
          ink={isHidden ? INK.wait : inkOf(isGood)}
        />
      ))}
    </>
  );
}

interface MarkProps {
  readonly fault: Fault;
  readonly layout: LaneLayout;
  readonly isGood: boolean;
  readonly ring: number;
}

function FaultMark({ fault, layout, isGood, ring }: MarkProps): ReactNode {
  const { xs, y, radius } = layout;
  const direction = fault.leg === "reply" ? -1 : 1;
  const eni = layout.enis.find(({ isUsed }) => isUsed);
  const stop = eni?.branch.at(-2) ?? { x: stopOf(fault, layout), y: y - direction * TRAIL_OFFSET };
  const isWalled = fault.kind === "filtered" || fault.kind === "policy";
  return (
    <>
      {isWalled ? (
        <Wall
          {...around(
            { x: stop.x + direction * (WALL.width + 6), y: y - 4 },
            WALL.width,
            Math.min(WALL.height, 2 * radius),
          )}
        />
      ) : null}
      {fault.kind === "rewritten" ? (
        <>
          <Wire
            points={[xs[fault.at] + radius, xs.receiverNode - radius].map((x) => ({ x, y: stop.y }))}
            ink={INK.bad}
            width={4}
          />
          <Pill
            x={xs.router}
            y={stop.y - 2}
            text={labClusterText.seenAs({ address: fault.detail })}
            room={layout.gap.width}
            ink={INK.bad}
          />
        </>
      ) : (
        <Badge kind="cross" {...stop} color={isGood ? INK.quiet : INK.bad} />
      )}
      <Ring {...(eni?.box ?? around({ x: xs[fault.at], y }, 2 * radius + 8, 2 * radius + 2))} share={ring} />
    </>
  );
}
