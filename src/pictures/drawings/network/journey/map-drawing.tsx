import type { ReactNode } from "react";
import { journeyText } from "../../../text/journey.ts";
import { pathOf, type Point } from "../../../views/geometry.ts";
import { Svg, useWidth } from "../../kit/canvas/canvas.tsx";
import { during } from "../../kit/layout/motion.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Carrier, Envelope } from "./envelope.tsx";
import { type Extent, Ground } from "./ground.tsx";
import type { JourneyOptions, SignOptions } from "./journey.ts";
import { BASELINE, curveUntil, ICON_RADIUS, type JourneyLayout, layOut } from "./layout.ts";
import { Firewall, GatewayAttempt, strandedGateway } from "./obstacles.tsx";
import { EndBadge, Tracks } from "./packet-marks.tsx";
import { PlaceMark } from "./place.tsx";
import type { AnnotatedJourney } from "./annotations.ts";
import { clashOf, hasEnded, isInTunnel, type TripLeg, type Packet, packetsAt } from "./scene.ts";
import { FAILURE_SCALE, Letter, Pill } from "./shapes.tsx";
import { placeTables, TableMark } from "./tables.tsx";
import { type PlaceTag, Tags } from "./tags.tsx";
import { unsentShare } from "./timing.ts";
import "./journey.css";

/** What a level adds to the map. */
export interface MapMarks {
  /** They lie on the ground, below the places and the packets. */
  readonly shapes: ReactNode;
  readonly extents: readonly Extent[];
  readonly placeTag: PlaceTag;
  /** The ids of the places that lie outside the goals of a won level. */
  readonly faded: readonly string[];
}

interface Props {
  readonly journey: AnnotatedJourney;
  readonly options: JourneyOptions;
  readonly share: number;
  /** Highlights the point where the packet is at this share. */
  readonly marked?: number | undefined;
  readonly marks?: MapMarks | undefined;
  /** Shapes on top of the places, and below the packets. */
  readonly children?: ReactNode;
}

/** `turn` is the share of the run that each test's badge takes to appear. */
const TEST = { turn: 0.08, radius: 7, scale: 0.9, indent: 14 };
const METER = { width: 160, height: 8, drop: 13 };
const MARK = { r: 17, fill: "var(--act)", fillOpacity: 0.18, stroke: "var(--act)" };
const NO_MARKS = { shapes: null, extents: [], placeTag: undefined, faded: [] as readonly string[] };
const ATTEMPT_START = 0.15;
const EARLIER_OPACITY = 0.45;
const UNSENT_RISE = 11;

/** A packet and its reply cross a map, each with an envelope that shows its addresses. */
export function JourneyDrawing({ journey, options, share, marked, marks, children }: Props): ReactNode {
  const [frame, width] = useWidth();
  const layout = layOut(journey.places, options, width);
  const closed = layout.spots.filter(({ inside }) => inside === undefined);
  const opened = layout.spots.filter(({ inside }) => inside !== undefined);
  const packets = packetsAt(journey.trips, layout, share);
  // Only the latest request has an envelope, and its reply once that is on its way.
  const request = packets.findLast(({ isReturn }) => !isReturn);
  const reply = packets.slice(-1).find(({ isReturn }) => isReturn);
  const current = [request, reply].filter((packet) => packet !== undefined);
  const failsAt = unsentShare(journey.subnet !== undefined);
  const isUnsent = share >= failsAt && hasSentNothing(journey, request);
  const gateway = strandedGateway(journey, layout);
  const atFault = [...packets.map((packet) => clashOf(packet, layout)), isUnsent ? gateway : undefined];
  const tables = placeTables(layout, journey.tables, options.tables);
  const replyPlaces = tables.filter(({ by }) => by === "reply").map(({ place }) => place);
  const failsTest = tables.some(({ passed }) => passed === false) || journey.trips.some(({ isUnwanted }) => isUnwanted);
  const walls = options.walls?.filter((_, index) => journey.standing?.[index] === true) ?? [];
  const { earlier, later, tunnels } = trailsOf(journey, packets, layout);
  const mark = positionAt(marked, journey, layout);
  const { shapes, extents, placeTag, faded } = marks ?? NO_MARKS;
  return (
    <div ref={frame} className="journey">
      <Svg width={width} height={layout.height}>
        <Ground journey={journey} routesTo={options.routesTo} layout={layout} extents={[...tables, ...extents]}>
          {shapes}
        </Ground>
        {tables.map((table) => (
          <TableMark key={table.of + table.label} table={table} packets={packets} layout={layout} />
        ))}
        {mark && <circle cx={mark.x} cy={mark.y} {...MARK} />}
        <path className="journey-tunnel" d={pathOf(tunnels.map(({ curve, done }) => curveUntil(curve, done)))} />
        {earlier.map((packet, index) => (
          <g key={index} opacity={journey.trips.length === 0 ? 1 : EARLIER_OPACITY}>
            <Tracks packet={packet} layout={layout} wires={journey.wires} isCurrent={false} />
          </g>
        ))}
        {[...packets, ...later].map((packet, index) => (
          <Tracks
            key={index}
            packet={packet}
            layout={layout}
            wires={journey.wires}
            isCurrent={current.includes(packet)}
          />
        ))}
        {closed.map((spot) => (
          <PlaceMark
            key={spot.id}
            spot={spot}
            layout={layout}
            isAtFault={atFault.includes(spot)}
            isFaded={faded.includes(spot.id)}
          />
        ))}
        {options.signs?.map((sign) => (
          <Sign key={sign.at.join()} {...sign} layout={layout} />
        ))}
        <Tests journey={journey} options={options} share={share} layout={layout} />
        <Tags packets={packets} layout={layout} placeTag={placeTag} replyPlaces={replyPlaces} />
        {walls.map((wall) => (
          <Firewall key={wall.label} wall={wall} packets={packets} layout={layout} />
        ))}
        {children}
        {[...current, ...later.filter(({ isReturn }) => !isReturn)].map((packet, index) => (
          <g key={index} data-lane={packet.lane} pointerEvents="none">
            {hasEnded(packet) ? null : <Letter {...packet.position} isWrapped={isInTunnel(packet)} />}
            <EndBadge packet={packet} layout={layout} failsTest={failsTest} walls={walls} />
          </g>
        ))}
        {/* A letter passes behind the programs of an opened Pod, so that their names stay legible. */}
        {opened.map((spot) => (
          <PlaceMark key={spot.id} spot={spot} layout={layout} />
        ))}
        {gateway === undefined ? null : (
          <GatewayAttempt
            members={journey.subnet?.members ?? []}
            gateway={gateway}
            layout={layout}
            done={during(share, ATTEMPT_START, failsAt)}
          />
        )}
        {isUnsent && gateway === undefined ? <UnsentMark layout={layout} /> : null}
      </Svg>
      {current.map((packet, index) => (
        <Envelope key={index} packet={packet} layout={layout} />
      ))}
      {isUnsent ? <UnsentEnvelope error={journey.unsent} /> : null}
    </div>
  );
}

function positionAt(share: number | undefined, { trips }: AnnotatedJourney, layout: JourneyLayout): Point | undefined {
  return share === undefined ? undefined : packetsAt(trips, layout, share).at(-1)?.position;
}

/** A connection that is still unexplained has no packets of its own, although its call has sent some. */
function hasSentNothing({ earlier = [] }: AnnotatedJourney, request: Packet | undefined): boolean {
  return request === undefined && earlier.length === 0;
}

interface Trails {
  readonly earlier: readonly Packet[];
  readonly later: readonly Packet[];
  readonly tunnels: readonly TripLeg[];
}

/** Only a map that keeps its names clear of its wires has room for the lanes and tunnels of other connections. */
function trailsOf(journey: AnnotatedJourney, packets: readonly Packet[], layout: JourneyLayout): Trails {
  const hasRoom = layout.spots.some(({ nameAbove }) => nameAbove !== undefined);
  const finished = (others: AnnotatedJourney["later"] = []): readonly Packet[] =>
    others.flatMap((trip, index) =>
      packetsAt([trip], layout, 1, hasRoom ? [...journey.trips, ...others.slice(0, index)] : []),
    );
  const earlier = finished(journey.earlier);
  const later = finished(journey.later);
  const legs = (hasRoom ? [...earlier, ...packets, ...later] : packets).flatMap((packet) => packet.legs);
  return { earlier, later, tunnels: legs.filter((leg) => leg.isWrapped) };
}

function Sign({ label, at, meter, layout }: SignOptions & { readonly layout: JourneyLayout }): ReactNode {
  const { x, y } = layout.pointOf(at);
  const pill = <Pill x={x} y={y} text={label} kind="sign" limit={layout.width} />;
  if (meter === undefined) return pill;
  const [value, limit] = meter;
  const bar = { x: x - METER.width / 2, y: y + METER.drop, height: METER.height, rx: 4 };
  return (
    <>
      {pill}
      <rect {...bar} width={METER.width} fill="var(--line)" />
      <rect {...bar} width={METER.width * Math.min(1, value / limit)} fill="var(--bad)" />
    </>
  );
}

function Tests({ journey, options, share, layout }: Props & { readonly layout: JourneyLayout }): ReactNode {
  return options.tests?.map(({ label, at }, index) => {
    const { x, y } = layout.pointOf(at);
    const shown = during(share, TEST.turn * index, TEST.turn * (index + 1));
    return (
      <g key={label}>
        <circle cx={x} cy={y} r={TEST.radius} fill="none" stroke="var(--edge)" />
        <ResultBadge x={x} y={y} isGood={journey.passed?.[index] === true} scale={TEST.scale * shown} />
        <text x={x + TEST.indent} y={y + BASELINE} textAnchor="start">
          {label}
        </text>
      </g>
    );
  });
}

function UnsentEnvelope({ error }: { readonly error: string | undefined }): ReactNode {
  return (
    <Carrier across={0} lane="error" isReturn={false}>
      <div className="journey-envelope">
        <b>{journeyText.unsent()}</b>
        <span>{error}</span>
      </div>
    </Carrier>
  );
}

/** The cross on a sender that sent nothing. The sender is the first place of the map. */
function UnsentMark({ layout }: { readonly layout: JourneyLayout }): ReactNode {
  const [sender] = layout.spots;
  if (sender === undefined) return null;
  return <ResultBadge x={sender.x + ICON_RADIUS} y={sender.y - UNSENT_RISE} isGood={false} scale={FAILURE_SCALE} />;
}
