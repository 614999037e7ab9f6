// A road for each packet, from its Pod through the nodes to another Pod. The request is blue, and the reply green.
import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import { type Box, clamp, type Size } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { LINE } from "../kit/fit.ts";
import { Glyph } from "../kit/glyph.tsx";
import { Icon } from "../kit/icons.tsx";
import { PodInState, Tint } from "../kit/parts.tsx";
import { around, rowsOf } from "../kit/seats.ts";
import { type Frame, Stage } from "../kit/stage.tsx";
import { Cable, INK } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Film } from "../reading/film.ts";
import { Enis } from "./enis.tsx";
import { type LaneLayout, layOutLane, waysOf } from "./layout.ts";
import type { End, Lane, Packets as State, Station } from "./model.ts";
import { Result, Trails } from "./trails.tsx";
import { Tunnel } from "./tunnel.tsx";
import { describeLane } from "./words.ts";

export function Drawing(props: DrawingProps<Film<State>>): ReactNode {
  return <Stage {...props} describe={({ lanes }) => lanes.map(describeLane)} Scene={Scene} />;
}

const LANE_HEIGHT = { min: 47, max: 330, forEnis: 56 };

function Scene({ state: { lanes }, width, height, travel, ring }: Frame<State>): ReactNode {
  // A low picture keeps the lanes that go wrong.
  const kept = lanes
    .toSorted((a, b) => Number(a.isGood) - Number(b.isGood))
    .slice(0, Math.floor(height / LANE_HEIGHT.min));
  const shown = lanes.filter((lane) => kept.includes(lane));
  const rows = boxesOf(shown, { width, height });
  const culprit = shown.find(({ isGood }) => !isGood);
  return shown.map((lane, index) => {
    const box = rows[index];
    return box && <LaneRoad key={index} lane={lane} box={box} travel={travel} ring={lane === culprit ? ring : 0} />;
  });
}

/** The first lane is taller if it has ENIs, so that all of them fit. */
function boxesOf(lanes: readonly Lane[], { width, height }: Size): readonly Box[] {
  const gap = lanes.length > 3 ? 4 : 8;
  const used = Math.min(height, lanes.length * LANE_HEIGHT.max);
  const spare = used - lanes.length * (LANE_HEIGHT.min + gap);
  const extra = lanes[0]?.enis === undefined ? 0 : clamp(spare, 0, LANE_HEIGHT.forEnis);
  return rowsOf({ x: 0, y: (height - used) / 2, width, height: used - extra }, lanes.length, gap).map((row, index) =>
    index === 0 ? { ...row, height: row.height + extra } : { ...row, y: row.y + extra },
  );
}

interface LaneProps {
  readonly lane: Lane;
  readonly box: Box;
  readonly travel: number;
  readonly ring: number;
}

function LaneRoad({ lane, box, travel, ring }: LaneProps): ReactNode {
  const { from, to, hasRouter, via } = lane;
  const layout = layOutLane(lane, box);
  const { y, xs, trays } = layout;
  const hasBadMouth = [from, to].some(({ mouth }) => mouth?.isGood === false);
  return (
    <>
      {trays.map((tray) => (
        <rect key={tray.x} {...tray} rx={10} fill="var(--sunken)" stroke="var(--line)" />
      ))}
      {waysOf(layout, xs.sender, xs.receiver).map((points, index) => (
        <Cable key={index} points={points} width={22} ink="var(--line)" />
      ))}
      <Tunnel lane={lane} layout={layout} ring={ring} />
      <Trails lane={lane} layout={layout} travel={travel} />
      <Enis enis={layout.enis} sender={from.name} />
      {hasRouter ? <Place layout={layout} at="router" name={via === undefined ? labClusterText.router() : ""} /> : null}
      <Text
        x={xs.router + layout.radius + 6}
        y={y - 18}
        text={y - 24 < box.y ? "" : (via ?? "")}
        anchor="start"
        room={layout.room}
        font="bold"
      />
      {from.node === undefined ? null : <Place layout={layout} at="senderNode" name={from.node} />}
      {to.node === undefined || to.node === (from.node ?? from.name) ? null : (
        <Place layout={layout} at="receiverNode" name={to.node} />
      )}
      <PodEnd layout={layout} at="sender" end={from} />
      <PodEnd layout={layout} at="receiver" end={to} />
      {travel < 1 ? null : <Result lane={lane} layout={layout} ring={hasBadMouth ? 0 : ring} />}
    </>
  );
}

interface PlaceProps {
  readonly layout: LaneLayout;
  readonly at: Station;
}

function Place({
  layout: { xs, y, radius, nameY, room, gap },
  at,
  name,
}: PlaceProps & { readonly name: string }): ReactNode {
  const x = xs[at];
  const half = radius * 0.85;
  return (
    <>
      {at === "router" ? (
        <Icon kind="router" x={x} y={y} scale={half / 16} look="outline" ink={INK.plain} />
      ) : (
        <>
          <rect
            {...around({ x, y }, 2 * half, 2 * half)}
            rx={6}
            fill={INK.paper}
            stroke="currentColor"
            strokeWidth={1.5}
          />
          <Glyph name="host" x={x} y={y} scale={half / 11.5} />
        </>
      )}
      <Text
        x={x}
        y={at === "router" ? y - radius - 24 : nameY}
        text={at === "router" && y - radius - 30 < gap.y ? "" : [name, name.replace(/^(\w)[a-z]+-/, "$1-")]}
        room={room}
        font="bold"
      />
    </>
  );
}

function PodEnd({ layout, at, end }: PlaceProps & { readonly end: End }): ReactNode {
  const { xs, y, radius, nameY, room, isTall } = layout;
  const x = xs[at];
  const address = isTall ? <Text x={x} y={nameY + LINE} text={[end.address, ""]} room={room + 6} /> : null;
  if (end.isHost === true)
    return (
      <>
        <Place layout={layout} at={at} name={end.name} />
        {address}
      </>
    );
  return (
    <Tint color={at === "sender" ? 0 : 1}>
      {end.node === undefined && at === "receiver" ? (
        <Icon kind="process" x={x} y={y} scale={radius / 16} />
      ) : (
        <PodInState x={x} y={y} radius={radius} state={end.address === "" ? "missing" : "ready"} />
      )}
      <Text x={x} y={nameY} text={end.name} room={room} font="bold" />
      {address}
    </Tint>
  );
}
