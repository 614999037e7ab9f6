// The handle pulls a request through its node's chains. Below it, a second request travels in step, for comparison.
import type { CSSProperties, ReactNode } from "react";
import { chainsText } from "../../../text/chains.ts";
import { journeyText } from "../../../text/journey.ts";
import { clamp } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { NAMEPLATE, NodeTray } from "../../kit/cluster/node-tray.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { placeAt, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { CallsPicture } from "./calls/model.ts";
import type { Place } from "./journey.ts";
import { type Passage, passagesOf } from "./passage.ts";
import { Icon, Letter } from "./shapes.tsx";

/** The handle's values. */
const STOP = { sender: 0, prerouting: 1, routing: 2, postrouting: 3, end: 4 };
const GATES = [STOP.prerouting, STOP.routing, STOP.postrouting];

/** `edges` are shares of the width: where the first gate begins, and where each ends. The rest is in pixels. */
const WIDE = { edges: [0.18, 0.385, 0.57, 0.775], gap: 22, place: 52, stop: 118, icon: 1, top: 2, card: 250 };
const PHONE = { edges: [0.14, 0.385, 0.58, 0.852], gap: 3, place: 19, stop: 41, icon: 0.68, top: 30, card: 226 };
const CARD = { height: 46, padding: 10, caption: 40, linePitch: 18, lineWidth: 122, lineHeight: 24, letter: 0.8 };
/** Measured down from the card's top. */
const DROP = { tray: 54, rail: 112 };
/** Measured up from the lower edge. */
const LIFT = { lane: 102, card: NAMEPLATE + 18 };
const GATE = { overhang: 11, heading: 22, entry: 41, lowerEntry: 24, lowerOverhang: 38 };
const PLACE = { radius: 22, nameGap: 11, linePitch: 17 };
const VERDICT = { gap: 16, scale: 1.25, badge: 24, phoneY: 13 };

interface Stage {
  readonly width: number;
  readonly sizes: typeof WIDE;
  /** The heights of the two paths. */
  readonly upper: number;
  readonly lower: number;
  /** The stop at which both requests are. */
  readonly stop: number;
  readonly xOf: (stop: number) => number;
}

type PassageProps = Stage & { readonly passage: Passage };

export function ChainsScene(props: HandleProps<CallsPicture>): ReactNode {
  const { data, size, handle, snapshot } = props;
  const [first, second] = passagesOf(data);
  if (first === undefined || second === undefined) throw new Error("the journey needs two calls for a handle");
  const stage = stageOf(size, Number(snapshot.values[handle.name]));
  const { width, sizes, upper, lower, stop, xOf } = stage;
  const isWide = sizes === WIDE;
  const names = [first.sender.name, "PREROUTING", chainsText.routing(), "POSTROUTING", first.end.name];
  const rail = { y: upper, xOf, names, text: "", stemTo: sizes.top + CARD.height };
  const cardLeft = clamp(xOf(stop) - sizes.card / 2, 1, width - sizes.card - 1);
  const verdictWidth = VERDICT.scale * widthOf(handle.result.text, "bold") + VERDICT.badge;
  const beside = stop > STOP.routing ? cardLeft - verdictWidth - VERDICT.gap : cardLeft + sizes.card + VERDICT.gap;
  const verdict = isWide ? { x: beside, y: sizes.top + CARD.height / 2 } : { x: 2, y: VERDICT.phoneY };
  return (
    <HandleSheet {...props} rail={rail}>
      <Trays {...stage} passage={first} height={size.height} />
      {GATES.map((gate) => (
        <Gate key={gate} {...stage} gate={gate} name={names[gate] ?? ""} passages={[first, second]} />
      ))}
      <Paths {...stage} />
      <PlaceAt {...stage} place={first.sender} x={sizes.place} y={upper} />
      <End {...stage} passage={first} y={upper} />
      <End {...stage} passage={second} y={lower} />
      <g className="handle-glide" transform={placeAt({ x: cardLeft, y: sizes.top })}>
        <Card {...stage} passage={first} />
      </g>
      <g className="handle-glide" transform={placeAt({ x: xOf(stop), y: lower })} style={laneOf(INK.bad)}>
        <Letter x={0} y={0} scale={sizes.icon} />
      </g>
      <LowerCard {...stage} passage={second} y={size.height - LIFT.card} />
      <HandleVerdict handle={handle} {...verdict} room={width - verdict.x} />
    </HandleSheet>
  );
}

/** The color of a `Letter`. */
function laneOf(ink: string): CSSProperties {
  return { "--lane": ink } as CSSProperties;
}

function stageOf({ width, height }: HandleProps<unknown>["size"], stop: number): Stage {
  const sizes = width < NARROW ? PHONE : WIDE;
  const xOf = (at: number): number => {
    if (at === STOP.sender) return sizes.stop;
    if (at === STOP.end) return width - sizes.stop;
    const [left = 0, right = 0] = sizes.edges.slice(at - 1);
    return (width * (left + right)) / 2;
  };
  return { width, sizes, upper: sizes.top + DROP.rail, lower: height - LIFT.lane, stop, xOf };
}

/** The sender's node, and if there is room, the node at the upper path's end. */
function Trays({ passage, width, height, sizes, upper }: PassageProps & { readonly height: number }): ReactNode {
  const y = sizes.top + DROP.tray;
  const right = width * Math.max(...sizes.edges) + sizes.gap / 2;
  const left = right + sizes.gap;
  const bottom = upper + PLACE.radius + 2 * PLACE.linePitch + PLACE.nameGap / 2 + NAMEPLATE;
  return (
    <>
      <NodeTray x={1} y={y} width={right} height={height - y - 1} name={passage.sender.node} />
      {sizes === WIDE && (
        <NodeTray x={left} y={y} width={width - left - 1} height={bottom - y} name={passage.end.node} />
      )}
    </>
  );
}

/** Both paths, in color as far as the requests have come. */
function Paths({ width, sizes, upper, lower, stop, xOf }: Stage): ReactNode {
  const end = width - sizes.place;
  const reached = stop === STOP.end ? end : xOf(stop);
  const fork = xOf(STOP.sender);
  const upperUntil = (x: number): string => `M${sizes.place} ${upper}H${x}`;
  const lowerUntil = (x: number): string => `M${fork} ${upper}V${lower}H${x}`;
  return (
    <g fill="none" strokeWidth={3}>
      <path d={upperUntil(end) + lowerUntil(end)} stroke="var(--line)" />
      <path d={upperUntil(reached)} stroke={INK.act} />
      <path d={lowerUntil(reached)} stroke={INK.bad} />
    </g>
  );
}

interface GateProps extends Stage {
  readonly gate: number;
  readonly name: string;
  readonly passages: readonly [upper: Passage, lower: Passage];
}

/** Both paths cross it. It says what it does with each request once they have come. */
function Gate({ gate, name, passages, width, sizes, upper, lower, stop, xOf }: GateProps): ReactNode {
  const x = xOf(gate);
  const room = 2 * (x - width * (sizes.edges[gate - 1] ?? 0)) - sizes.gap;
  const y = upper - GATE.overhang;
  const entries = [
    { ...entryOf(passages[0], gate), y: upper + GATE.entry },
    { ...entryOf(passages[1], gate), y: lower + GATE.lowerEntry },
  ];
  return (
    <>
      <rect
        x={x - room / 2}
        y={y}
        width={room}
        height={lower + GATE.lowerOverhang - y}
        rx={5}
        fill={INK.paper}
        stroke={gate === stop ? INK.act : INK.edge}
      />
      <Text x={x} y={upper + GATE.heading} text={name} room={room} ink={INK.quiet} />
      {stop >= gate && entries.map((entry) => <Text key={entry.y} x={x} {...entry} room={room} font="bold" />)}
    </>
  );
}

function entryOf(passage: Passage, gate: number): { readonly text: readonly string[]; readonly ink: string } {
  if (gate === STOP.postrouting) return { text: [chainsText.noChange()], ink: INK.quiet };
  if (gate === STOP.routing) {
    const name = passage.nextHop.label ?? passage.nextHop.name;
    return { text: [chainsText.via({ name }), name], ink: INK.plain };
  }
  if (passage.newDestination === undefined) return { text: [chainsText.noRule()], ink: INK.bad };
  return { text: [journeyText["tag.destination"](), journeyText["shortTag.destination"]()], ink: INK.act };
}

interface PlaceProps extends Stage {
  readonly place: Place;
  readonly x: number;
  readonly y: number;
}

function PlaceAt({ place: { name, label, icon, address }, x, y, sizes }: PlaceProps): ReactNode {
  const nameY = y + PLACE.radius * sizes.icon + PLACE.nameGap;
  return (
    <g {...useNames()(name)}>
      <g transform={placeAt({ x, y }, sizes.icon)}>
        <Icon icon={icon} x={0} y={0} />
      </g>
      <Label x={x} y={nameY} font="bold" ink="var(--name-color, var(--ink))">
        {label ?? name}
      </Label>
      {sizes === WIDE && (
        <Label x={x} y={nameY + PLACE.linePitch} font="code" ink="var(--name-color, var(--ink))">
          {address}
        </Label>
      )}
    </g>
  );
}

function End({ passage, y, ...stage }: PassageProps & { readonly y: number }): ReactNode {
  const { width, sizes, stop } = stage;
  const x = width - sizes.place;
  const offset = PLACE.radius * sizes.icon * 0.8;
  return (
    <>
      <PlaceAt {...stage} place={passage.end} x={x} y={y} />
      {stop === STOP.end && (
        <ResultBadge x={x + offset} y={y - offset} scale={sizes.icon} isGood={passage.hasArrived} />
      )}
    </>
  );
}

/** The addresses on the upper request. */
function Card({ passage: { request, sender, end, newDestination }, sizes, stop }: PassageProps): ReactNode {
  const nameOf = useNames();
  const replacement = stop >= STOP.prerouting ? newDestination : undefined;
  const [above, below] = [(CARD.height - CARD.linePitch) / 2, (CARD.height + CARD.linePitch) / 2];
  const x = CARD.padding + CARD.caption;
  const address = { anchor: "start", font: "code" } as const;
  return (
    <>
      <rect width={sizes.card} height={CARD.height} rx={5} fill={INK.paper} stroke={INK.act} strokeWidth={2} />
      <g style={laneOf(INK.act)}>
        <Letter x={sizes.card - 2 * CARD.padding} y={above} scale={CARD.letter} />
      </g>
      <Label x={CARD.padding} y={above} anchor="start" ink={INK.quiet}>
        {journeyText.source()}
      </Label>
      <g {...nameOf(sender.name)}>
        <Label x={x} y={above} {...address} ink="var(--name-color, var(--ink))">
          {request.source}
        </Label>
      </g>
      <Label x={CARD.padding} y={below} anchor="start" ink={INK.quiet}>
        {journeyText.destination()}
      </Label>
      <Label x={x} y={below} {...address} isStruck={replacement !== undefined} ink={replacement && INK.quiet}>
        {request.destination}
      </Label>
      <g {...nameOf(end.name)} fontWeight={700}>
        <Label x={sizes.card - CARD.padding} y={below} anchor="end" font="code" ink="var(--name-color, var(--ink))">
          {replacement}
        </Label>
      </g>
    </>
  );
}

/** The destination on the lower request, and at its end, its loss. */
function LowerCard({ passage, y, width, stop, xOf }: PassageProps & { readonly y: number }): ReactNode {
  const { request, newDestination = request.destination, hasArrived } = passage;
  const destination = stop >= STOP.prerouting ? newDestination : request.destination;
  const half = CARD.lineWidth / 2;
  const x = clamp(stop === STOP.end ? width : xOf(stop), half + CARD.padding / 2, width - half - 1);
  return (
    <g className="handle-glide" transform={placeAt({ x, y })}>
      <rect
        x={-half}
        y={-CARD.lineHeight / 2}
        width={CARD.lineWidth}
        height={CARD.lineHeight}
        rx={5}
        fill={INK.paper}
        stroke={INK.bad}
      />
      <Label x={CARD.padding - half} y={0} anchor="start" ink={INK.quiet}>
        {journeyText.destination()}
      </Label>
      <Label x={half - CARD.padding} y={0} anchor="end" font="code">
        {destination}
      </Label>
      {stop === STOP.end && !hasArrived && (
        <Label x={half - CARD.padding} y={CARD.lineHeight + 2} anchor="end" font="bold" ink={INK.bad}>
          {chainsText.lost()}
        </Label>
      )}
    </g>
  );
}
