// One connection is followed through a node's search for its Service. The others then pile up at their Pods.
import type { ReactNode } from "react";
import { gatesText } from "../../../text/gates.ts";
import { clamp } from "../../../views/geometry.ts";
import { during, mix, progress } from "../../kit/layout/motion.ts";
import { around } from "../../kit/layout/seats.ts";
import { placeAt, Pod } from "../../kit/shapes/shapes.tsx";
import { HINGE, Lane, Pavement, type GateScene, VERDICT_INKS } from "./lane.tsx";
import { BASELINE, Icon } from "./marks.tsx";
import { BEATS, checksAt, gatesOn, type PlacedGate, pointOn, type GateRoad, spreadGates, verdictAt } from "./road.ts";
import { Sign } from "./signs.tsx";
import type { Gate, GateTrip } from "./trip.ts";

const NARROW = { serviceInset: 88, afterGates: 40 };
const WIDE = { serviceInset: 140, afterGates: 56 };
/** It shrinks when its gates are closer than `fullPitch`. */
const ROAD = { x: 30, y: 190, gatesFrom: 56, fullPitch: 74, scaleMin: 0.45, captionY: 230 };
const CLIENT = { x: 24, radius: 22, iconScale: 1.5 };
const SERVICE = { width: 48, height: 28, captionShift: 14 };
const PODS = { inset: 32, middleY: 152, pitch: 102, radius: 21, nameRise: 29, roadScale: 0.5 };
const COUNTER = { shift: 16, y: 286, captionY: 308 };
const TABLE_WIDTH = 230;
/** Each rule's pole is one step shorter than the one before, so that their texts do not overlap. */
const POLE = { barrier: 36, gap: 6, stepMax: 22, stepsHeight: 160, textInset: 5, baseline: 9 };
/** In beats. All connections start within `spread`, and the other two count from a connection's start. */
const CONNECTION = { spread: 2.6, arrives: 1.3, lands: 1.6 };
const PILE = { columns: 4, pitch: 12, drop: 32 };
/** A gate has a ring while a connection passes it. */
const RING_RADIUS = 14;

interface Layout {
  readonly scene: GateScene;
  readonly trip: GateTrip;
  /** From the client to the Service. */
  readonly road: GateRoad;
  readonly scale: number;
  readonly pods: readonly { readonly name: string; readonly connections: number; readonly branch: GateRoad }[];
}

export function ServiceLookup(scene: GateScene): ReactNode {
  const { trips, now } = scene;
  const [trip] = trips;
  if (trip === undefined) return null;
  const layout = layOut(scene, trip);
  const { road, scale, pods } = layout;
  const service = road.to;
  const count = checksAt(trip, now);
  const counterX = service.x / 2 + COUNTER.shift;
  return (
    <>
      {pods.map(({ name, branch }) => (
        <Pavement key={name} road={branch} scale={PODS.roadScale} />
      ))}
      <Pavement road={road} scale={scale} />
      {gatesOn(road, trip).map((gate, index) =>
        gate.id === "table" ? (
          <Table key={index} {...layout} gate={gate} />
        ) : (
          <Rule key={index} {...layout} gate={gate} index={index} />
        ),
      )}
      <Lane scene={scene} trip={trip} road={road} scale={scale} isMiss={(gate) => !matches(gate, trip)} />
      <text className="gates-count" x={counterX} y={COUNTER.y}>
        {count}
      </text>
      <text data-ink="quiet" x={counterX} y={COUNTER.captionY}>
        {gatesText.checks({ count })}
      </text>
      <Connections {...layout} />
      <rect className="gates-paper" {...around(service, SERVICE.width, SERVICE.height)} rx={SERVICE.height / 2} />
      <text className="drawing-bold" x={service.x} y={service.y + BASELINE}>
        {trip.subject}
      </text>
      {pods.map(({ name, branch }) => (
        <g key={name} transform={placeAt(branch.to)}>
          <Pod x={0} y={0} name={name} radius={PODS.radius} />
          <text y={-PODS.nameRise}>{name}</text>
        </g>
      ))}
      <circle className="gates-paper" cx={CLIENT.x} cy={ROAD.y} r={CLIENT.radius} />
      <text className="drawing-bold" x={CLIENT.x} y={ROAD.captionY}>
        {gatesText.client()}
      </text>
      <text
        className="drawing-bold"
        data-ink="act"
        x={service.x + SERVICE.captionShift}
        y={ROAD.captionY}
        textAnchor="end"
        opacity={progress(now, trip.end - BEATS.arrival, trip.end)}
      >
        {trip.isInTurn === true ? gatesText.inTurn() : gatesText.atRandom()}
      </text>
      <Icon name="host" x={CLIENT.x} y={ROAD.y} scale={CLIENT.iconScale} />
    </>
  );
}

function layOut(scene: GateScene, trip: GateTrip): Layout {
  const { serviceInset, afterGates } = scene.isNarrow ? NARROW : WIDE;
  const service = { x: scene.width - serviceInset, y: ROAD.y };
  const gatesEnd = service.x - afterGates;
  const pitch = (gatesEnd - ROAD.gatesFrom) / trip.gates.length;
  const road = { from: { x: ROAD.x, y: ROAD.y }, to: service, gates: spreadGates(trip, ROAD.gatesFrom, gatesEnd) };
  const pods = (trip.pods ?? []).map(({ name, connections = 0 }, index, { length }) => {
    const to = { x: scene.width - PODS.inset, y: PODS.middleY + (index - (length - 1) / 2) * PODS.pitch };
    return { name, connections, branch: { from: service, to, gates: [] } };
  });
  return { scene, trip, road, pods, scale: clamp(pitch / ROAD.fullPitch, ROAD.scaleMin, 1) };
}

function matches({ rule = [] }: Gate, { subject }: GateTrip): boolean {
  return rule.includes(subject);
}

interface GateProps extends Layout {
  readonly gate: PlacedGate;
}

function Table({ scene, trip, gate }: GateProps): ReactNode {
  const ink = VERDICT_INKS[verdictAt(gate, scene.now)];
  return (
    <Sign scene={scene} gate={gate} y={ROAD.y} width={TABLE_WIDTH} title={gatesText.table()}>
      {gate.rule?.map((name) => (
        <code key={name} data-ink={name === trip.subject ? ink : "quiet"}>
          {name}
        </code>
      ))}
    </Sign>
  );
}

function Rule({ scene, trip, gate, scale, index }: GateProps & { readonly index: number }): ReactNode {
  const verdict = verdictAt(gate, scene.now);
  const isMiss = verdict === "passed" && !matches(gate, trip);
  const step = Math.min(POLE.stepMax, POLE.stepsHeight / trip.gates.length);
  const top = ROAD.y - POLE.barrier * scale - (trip.gates.length - index) * step - POLE.gap;
  return (
    <g data-ink={isMiss ? "wait" : VERDICT_INKS[verdict]}>
      <path className="gates-icon" d={`M${gate.x} ${ROAD.y - HINGE.rise * scale}V${top}`} opacity={0.5} />
      <text
        className="drawing-code"
        textAnchor="start"
        textDecoration={isMiss && scene.isNarrow ? "line-through" : undefined}
        x={gate.x + POLE.textInset}
        y={top + POLE.baseline}
      >
        {gate.rule}
        {isMiss && !scene.isNarrow ? ` ≠ ${trip.subject}` : ""}
      </text>
    </g>
  );
}

function Connections({ scene: { now }, trip, road, scale, pods }: Layout): ReactNode {
  // Each Pod's connections are spread evenly over the time, so that all piles grow together.
  const dots = pods
    .flatMap(({ connections, branch }) =>
      Array.from({ length: connections }, (_, slot) => ({ branch, slot, turn: (slot + 0.5) / connections })),
    )
    .toSorted((a, b) => a.turn - b.turn);
  const ring = { cy: ROAD.y - HINGE.rise * scale, r: RING_RADIUS * scale };
  return dots.map(({ branch, slot }, index) => {
    const start = trip.end - BEATS.rest + (CONNECTION.spread * index) / dots.length;
    if (now < start) return null;
    // The first connection is the one that has already reached the Service.
    const origin = index === 0 ? road.to : road.from;
    const { x, y } = pointOn(branch, mix(origin.x, branch.to.x, progress(now, start, start + CONNECTION.arrives)));
    const fall = during(now, start + CONNECTION.arrives, start + CONNECTION.lands);
    const pileX = ((slot % PILE.columns) - (PILE.columns - 1) / 2) * PILE.pitch;
    const pileY = PILE.drop + Math.floor(slot / PILE.columns) * PILE.pitch;
    const ringX = road.gates.find((gateX) => Math.abs(gateX - x) < RING_RADIUS);
    return (
      <g key={index}>
        {ringX === undefined ? null : <circle className="gates-trail" data-ink="act" cx={ringX} {...ring} />}
        <circle className="gates-dot" data-ink="act" r={PILE.pitch / 2} cx={x + fall * pileX} cy={y + fall * pileY} />
      </g>
    );
  });
}
