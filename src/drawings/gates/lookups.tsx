// Searches that try one candidate after another.
import type { ReactNode } from "react";
import { gatesText } from "../../text/gates.ts";
import { during, mix, progress } from "../kit/motion.ts";
import { placeAt, Pod, ResultBadge } from "../kit/shapes.tsx";
import { widthOf } from "../kit/fit.ts";
import { checksAt } from "./checks.ts";
import { inkOf, Lane, Pavement, pointOn, type Road, type Scene } from "./lane.tsx";
import { Icon } from "./marks.tsx";
import { Room, Sign } from "./signs.tsx";

/** In beats from the start of a query or a connection. */
const QUERY = { arrives: 0.9, returns: 1.1 } as const;
const CONNECTION = { arrives: 1.3, lands: 1.6 } as const;
/** The note on the choice fades in for this many beats before a trip's end. */
const NOTE_BEATS = 0.3;

function orderText(name: string, ndots: number): string {
  if (name.endsWith(".")) return gatesText.finalDot();
  return dotsIn(name) < ndots ? gatesText.fewDots({ ndots }) : gatesText.enoughDots({ ndots });
}

function dotsIn(name: string): number {
  return name.split(".").length - 1;
}

/** A socket for each dot that `ndots` asks for, beside the name. The name's dots fill them. */
function DotCount({ name, ndots }: { readonly name: string; readonly ndots: number }): ReactNode {
  if (name.endsWith(".")) return null;
  const left = 76 + widthOf(name, "code", "large") * 1.08;
  const dots = dotsIn(name);
  return (
    <g data-ink="act">
      {Array.from({ length: ndots }, (_, index) => (
        <circle
          key={index}
          cx={left + index * 12}
          cy={14.5}
          r={4.5}
          stroke="currentColor"
          fill={index < dots ? undefined : "none"}
        />
      ))}
      <text x={left + ndots * 12} y={19}>
        {gatesText.dotCount({ count: dots })}
      </text>
    </g>
  );
}

/** A road to the DNS server for each candidate name. */
export function SearchList(scene: Scene): ReactNode {
  const { trips, now, width, isNarrow } = scene;
  const { reads: written = "", rule = [] } = trips[0]?.gates[0] ?? {};
  const stem = written.replace(/\.$/, "");
  const wall = width - (isNarrow ? 126 : 146);
  const pitch = 57;
  return (
    <>
      {isNarrow ? (
        <text className="drawing-bold" x={wall + 56} y={4 * pitch + 78}>
          {gatesText.dnsServer()}
        </text>
      ) : (
        <Room
          name="DNS"
          label={gatesText.dnsServer()}
          x={wall}
          y={54}
          width={width - wall - 1}
          height={4 * pitch + 34}
          side="end"
        />
      )}
      <path className="gates-road" d={`M24 24V${38 + trips.length * pitch}`} strokeWidth={23} />
      <g textAnchor="start">
        <text className="drawing-code drawing-bold" x={56} y={19}>
          {written.split(/(\.)/).map((part, index) =>
            part === "." ? (
              <tspan key={index} data-ink="act" stroke="currentColor" strokeWidth={2.5}>
                .
              </tspan>
            ) : (
              part
            ),
          )}
        </text>
        <DotCount name={written} ndots={Number(rule[0])} />
        <text x={56} y={39}>
          {orderText(written, Number(rule[0]))}
        </text>
        {trips.map((trip, index) => {
          const y = 38 + (index + 1) * pitch;
          const road = { from: { x: 24, y }, to: { x: wall + 20, y }, gates: [wall] };
          const isSent = trip.isUnsent !== true && now >= trip.start;
          const isFound = trip.refusedBy === undefined;
          const outward = during(now, trip.start, trip.start + QUERY.arrives);
          const back = during(now, trip.start + QUERY.returns, trip.end);
          const x = mix(road.from.x, road.to.x, outward - back);
          const isAnswered = isSent && outward === 1;
          const answerInk = isFound ? "good" : "bad";
          return (
            <g key={trip.subject}>
              <g opacity={isSent ? 1 : 0.3}>
                <Pavement road={road} scale={0.65} />
              </g>
              <text className="drawing-code" data-ink={isSent ? "plain" : "quiet"} x={isNarrow ? 40 : 56} y={y - 19}>
                <tspan fontWeight={isSent ? 700 : 400}>{stem}</tspan>
                <tspan data-ink={isSent ? "act" : "quiet"}>{trip.subject.slice(stem.length)}</tspan>
              </text>
              {isSent ? (
                <g className="gates-tag" data-ink={isAnswered ? answerInk : "act"}>
                  <path className="gates-trail" d={`M${isAnswered ? road.to.x : road.from.x} ${y}H${x}`} />
                  <circle className="gates-dot" cx={x} cy={y} r={13} />
                  <text x={x} y={y + 4.5} textAnchor="middle">
                    {index + 1}
                  </text>
                  {back > 0 ? <ResultBadge {...road.to} isGood={isFound} /> : null}
                </g>
              ) : null}
              {isAnswered ? (
                <text className="drawing-bold" data-ink={answerInk} x={road.to.x + 18} y={y + 5}>
                  {trip.response === "NXDOMAIN" ? gatesText.noSuchName() : trip.response}
                </text>
              ) : null}
            </g>
          );
        })}
      </g>
      <Pod x={24} y={25} name={trips[0]?.from?.name ?? ""} radius={22} />
    </>
  );
}

/** One connection is followed through the node's search. The others then pile up at their Pods. */
export function ServiceLookup(scene: Scene): ReactNode {
  const { trips, now, width, isNarrow } = scene;
  const [trip] = trips;
  if (trip === undefined) return null;
  const { gates, subject, pods = [] } = trip;
  const y = 190;
  const fork = { x: width - (isNarrow ? 88 : 140), y };
  const pitch = (fork.x - (isNarrow ? 80 : 100)) / gates.length;
  const road = { from: { x: 30, y }, to: fork, gates: gates.map((_, index) => 56 + (index + 0.5) * pitch) };
  const scale = Math.min(1, Math.max(0.45, pitch / 74));
  const branchOf = (index: number): Road => ({
    from: fork,
    to: { x: width - 32, y: 152 + (index - (pods.length - 1) / 2) * 102 },
    gates: [],
  });
  const dots = pods.flatMap(({ connections = 0 }, pod) =>
    Array.from({ length: connections }, (_, slot) => ({ pod, slot, turn: (slot + 0.5) / connections })),
  );
  const count = checksAt(trip, now);
  return (
    <>
      {pods.map(({ name }, index) => (
        <Pavement key={name} road={branchOf(index)} scale={0.5} />
      ))}
      <Pavement road={road} scale={scale} />
      {gates.map((gate, index) => {
        const x = road.gates[index] ?? 0;
        const { rule = [] } = gate;
        const ink = inkOf(gate, now);
        const isMiss = ink === "good" && !rule.includes(subject);
        const poleTop = y - 36 * scale - (gates.length - index) * Math.min(22, 160 / gates.length) - 6;
        return gate.id === "table" ? (
          <Sign key={index} scene={scene} gate={gate} x={x} y={y} width={230} title={gatesText.table()}>
            {rule.map((name) => (
              <code key={name} data-ink={name === subject ? ink : "quiet"}>
                {name}
              </code>
            ))}
          </Sign>
        ) : (
          <g key={index} data-ink={isMiss ? "wait" : ink}>
            <path className="gates-icon" d={`M${x} ${y - 28 * scale}V${poleTop}`} opacity={0.5} />
            <text
              className="drawing-code"
              textAnchor="start"
              textDecoration={isMiss && isNarrow ? "line-through" : undefined}
              x={x + 5}
              y={poleTop + 9}
            >
              {rule}
              {isMiss && !isNarrow ? ` ≠ ${subject}` : ""}
            </text>
          </g>
        );
      })}
      <Lane scene={scene} trip={trip} road={road} scale={scale} isMiss={({ rule = [] }) => !rule.includes(subject)} />
      <text className="gates-count" x={fork.x / 2 + 16} y={286}>
        {count}
      </text>
      <text data-ink="quiet" x={fork.x / 2 + 16} y={308}>
        {gatesText.checks({ count })}
      </text>
      {dots
        .toSorted((a, b) => a.turn - b.turn)
        .map(({ pod, slot }, index) => {
          const branch = branchOf(pod);
          const start = trip.end - 0.2 + (2.6 * index) / dots.length;
          if (now < start) return null;
          const point = pointOn(
            branch,
            mix(index === 0 ? fork.x : road.from.x, branch.to.x, progress(now, start, start + CONNECTION.arrives)),
          );
          const fall = during(now, start + CONNECTION.arrives, start + CONNECTION.lands);
          const checking = road.gates.find((x) => Math.abs(x - point.x) < 14);
          return (
            <g key={index}>
              {checking === undefined ? null : (
                <circle className="gates-trail" data-ink="act" cx={checking} cy={y - 28 * scale} r={14 * scale} />
              )}
              <circle
                className="gates-dot"
                data-ink="act"
                r={6}
                cx={point.x + fall * ((slot % 4) * 12 - 18)}
                cy={point.y + fall * (32 + Math.floor(slot / 4) * 12)}
              />
            </g>
          );
        })}
      <rect className="gates-paper" x={fork.x - 24} y={y - 14} width={48} height={28} rx={14} />
      <text className="drawing-bold" x={fork.x} y={y + 4.5}>
        {subject}
      </text>
      {pods.map(({ name }, index) => (
        <g key={name} transform={placeAt(branchOf(index).to)}>
          <Pod x={0} y={0} name={name} radius={21} />
          <text y={-29}>{name}</text>
        </g>
      ))}
      <circle className="gates-paper" cx={24} cy={y} r={22} />
      <text className="drawing-bold" x={24} y={y + 40}>
        {gatesText.client()}
      </text>
      <text
        className="drawing-bold"
        data-ink="act"
        x={fork.x + 14}
        y={y + 40}
        textAnchor="end"
        opacity={progress(now, trip.end - NOTE_BEATS, trip.end)}
      >
        {trip.isInTurn === true ? gatesText.inTurn() : gatesText.atRandom()}
      </text>
      <Icon name="host" x={24} y={y} scale={1.5} />
    </>
  );
}
