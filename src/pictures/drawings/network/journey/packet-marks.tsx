// The marks that a packet leaves on the map.
import type { ReactNode } from "react";
import { journeyText } from "../../../text/journey.ts";
import { pathOf, pointAlong } from "../../../views/geometry.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import type { WallOptions, Wire } from "./journey.ts";
import { BASELINE, curveUntil, doorOf, ICON_RADIUS, type JourneyLayout, spotOf, wireBetween } from "./layout.ts";
import type { Packet } from "./scene.ts";
import { FAILURE_SCALE, Trail } from "./shapes.tsx";

const RIPPLE = { radius: 22, reach: 22, askReach: 30, askCount: 3, opacity: 0.3 };
const QUESTION = { wireShare: 0.8, radius: 10 };
const LOOPBACK_DROP = 4;
/** From the point where a packet ends to its badge. */
const BADGE_AT_ICON = { request: { x: ICON_RADIUS, y: -8 }, reply: { x: -ICON_RADIUS, y: -8 } };
const BADGE_AT_PROGRAM = { request: { x: 0, y: 23 }, reply: { x: 0, y: -22 } };

interface PacketProps {
  readonly packet: Packet;
  readonly layout: JourneyLayout;
}

interface TracksProps extends PacketProps {
  readonly wires: readonly Wire[];
  readonly isCurrent: boolean;
}

export function Tracks({ packet, layout, wires, isCurrent }: TracksProps): ReactNode {
  // An ARP exchange that is over leaves only the trails of a question that bystanders have heard too.
  const isErased = packet.lane === "arp" && !isCurrent && !packet.legs.some(({ isCopy }) => isCopy);
  const legs = isErased ? [] : packet.legs;
  return (
    <g data-lane={packet.lane}>
      {legs.map((leg, index) => (
        <Trail key={index} {...leg} />
      ))}
      <Loopback packet={packet} layout={layout} />
      <Ripples packet={packet} layout={layout} />
      <Question packet={packet} layout={layout} wires={wires} />
    </g>
  );
}

/** Names the loop inside an opened Pod. */
function Loopback({ packet, layout }: PacketProps): ReactNode {
  const { x, y, inside } = spotOf(layout, packet.start);
  if (inside === undefined || packet.isReturn || !packet.destination.startsWith("127.")) return null;
  return (
    <text x={x} y={y + LOOPBACK_DROP} className="drawing-code">
      {journeyText.localhost()}
    </text>
  );
}

/** Rings spread from a place while it changes the packet or calls for a neighbor. */
function Ripples({ packet, layout }: PacketProps): ReactNode {
  const beat = packet.beats.at(-1);
  if (beat === undefined || beat.kind === "move" || beat.kind === "read" || beat.kind === "end") return null;
  const { x, y } = spotOf(layout, beat.at);
  const spread = beat.kind === "ask" ? (beat.done * RIPPLE.askCount) % 1 : beat.done;
  const reach = beat.kind === "ask" ? RIPPLE.askReach : RIPPLE.reach;
  return <circle cx={x} cy={y} r={RIPPLE.radius + spread * reach} opacity={RIPPLE.opacity * (1 - spread)} />;
}

/** An ARP request without a reply fades out on the wire to that neighbor, or on each wire if none leads there. */
function Question({ packet, layout, wires }: Omit<TracksProps, "isCurrent">): ReactNode {
  const ask = packet.beats.find((beat) => beat.kind === "ask");
  if (ask === undefined) return null;
  const neighbors = layout.spots.filter(
    ({ id }) => id !== ask.at && wires.some((wire) => wire.includes(id) && wire.includes(ask.at)),
  );
  const wanted = neighbors.find(({ name }) => name === ask.neighbor);
  const unvisited = neighbors.filter(({ id }) => id !== packet.start && !packet.beats.some(({ at }) => at === id));
  return (wanted === undefined ? unvisited : [wanted]).map((spot) => {
    const curve = curveUntil(wireBetween(spotOf(layout, ask.at), spot), ask.done * QUESTION.wireShare);
    const { x, y } = pointAlong([curve], 1);
    return (
      <g key={spot.id} data-lane="arp">
        <path className="journey-trail" d={pathOf([curve])} />
        <circle cx={x} cy={y} r={QUESTION.radius} />
        <text x={x} y={y + BASELINE} fill="var(--surface)" fontWeight={700}>
          ?
        </text>
      </g>
    );
  });
}

/** The delivery of a refusal or an error gets no check, nor does any in a run that fails a table's test. */
export function EndBadge({
  packet: { beats, lane, isReturn, isUnwanted },
  layout,
  failsTest,
  walls,
}: PacketProps & { readonly failsTest: boolean; readonly walls: readonly WallOptions[] }): ReactNode {
  const end = beats.find((beat) => beat.kind === "end");
  if (end === undefined || lane === "arp") return null;
  const spot = spotOf(layout, end.at);
  const { x, y } = doorOf(spot, isReturn);
  const isGood = end.outcome === "arrived";
  if (lane === "error" && (isGood || isUnwanted !== true)) return null;
  const isAtWall = end.outcome === "filtered" && walls.some(({ between: [filtering] }) => filtering === spot.name);
  if (isAtWall || (isGood && failsTest)) return null;
  const offsets = spot.inside === undefined ? BADGE_AT_ICON : BADGE_AT_PROGRAM;
  const offset = isReturn ? offsets.reply : offsets.request;
  const scale = end.done * (isGood ? 1 : FAILURE_SCALE);
  return <ResultBadge x={x + offset.x} y={y + offset.y} isGood={isGood} scale={scale} />;
}
