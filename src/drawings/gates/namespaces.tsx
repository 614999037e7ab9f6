// Gates in the walls of namespaces.
import type { ReactNode } from "react";
import { gatesText } from "../../text/gates.ts";
import type { Box } from "../../views/geometry.ts";
import { during } from "../kit/motion.ts";
import { Badge, Pod } from "../kit/shapes.tsx";
import { fit } from "../kit/fit.ts";
import { arrivalOf, inkOf, Lane, Pavement, type Road, type Scene } from "./lane.tsx";
import { GrowingPod, Icon } from "./marks.tsx";
import { Room, Sign } from "./signs.tsx";
import type { Gate, Party, Trip } from "./trip.ts";

const FADE = { beats: 0.4, depth: 0.8 } as const;

function Namespace({
  party,
  ...room
}: Box & { readonly party: Party | undefined; readonly side: "start" | "end" }): ReactNode {
  const name = party?.namespace;
  return name === undefined ? null : <Room {...room} name={name} label={gatesText.namespace({ name })} />;
}

function policyText({ id, rule }: Gate): string {
  if (rule === undefined) return gatesText.noPolicy();
  if (rule.length === 0) return gatesText.allowsNothing();
  const peers = fit([rule.join(" + ")], 300, "sans", "large");
  return id === "egress" ? gatesText.onlyTo({ peers }) : gatesText.onlyFrom({ peers });
}

function lookupText(trip: Trip, now: number): string {
  const address = / A ([\d.]+)/.exec(trip.response ?? "")?.[1];
  return address !== undefined && arrivalOf(trip, now) > 0
    ? `${trip.subject} = ${address}`
    : gatesText.lookUp({ name: trip.subject });
}

/** A name lookup on the upper road, and the connection on the lower one. */
export function Connection(scene: Scene): ReactNode {
  const { trips, now, width, isNarrow } = scene;
  const connection = trips.at(-1);
  if (connection === undefined) return null;
  const hasLookup = trips.length > 1;
  const exit = width * 0.37;
  const entry = width * 0.7;
  const client = { x: isNarrow ? 32 : 56, y: 174 };
  const roadOf = (isLookup: boolean): Road => ({
    from: client,
    to: { x: width - client.x, y: isLookup ? 100 : 248 },
    gates: [exit, entry],
  });
  // A road that was never tried fades, so that its closed gates are not taken for the cause.
  const opacityOf = ({ isUnsent, start }: Trip): number =>
    isUnsent === true ? 1 - FADE.depth * during(now, start - FADE.beats, start) : 1;
  const roomTop = hasLookup ? 156 : 2;
  return (
    <>
      <Namespace party={connection.from} x={1} y={2} width={exit - 1} height={317} side="start" />
      <Namespace
        party={connection.to}
        x={entry}
        y={roomTop}
        width={width - entry - 1}
        height={319 - roomTop}
        side="end"
      />
      {trips.map((trip, index) => (
        <g key={index} opacity={opacityOf(trip)}>
          <Pavement road={roadOf(trip !== connection)} />
        </g>
      ))}
      {trips.map((trip, index) => {
        const isLookup = trip !== connection;
        const road = roadOf(isLookup);
        const { x, y } = road.to;
        const name = trip.to?.name ?? "DNS";
        return (
          <g key={index}>
            {trip.gates.slice(0, isLookup ? 1 : 2).map((gate, at) => (
              <Sign
                key={gate.id}
                scene={scene}
                gate={gate}
                x={at === 0 ? exit : entry}
                y={y}
                width={entry - exit + (isNarrow && at === 1 ? 14 : -6)}
                title={at === 0 ? gatesText.egress() : gatesText.ingress()}
              >
                {policyText(gate)}
              </Sign>
            ))}
            <g opacity={opacityOf(trip)}>
              <Lane
                scene={scene}
                trip={trip}
                road={road}
                label={isLookup ? lookupText(trip, now) : gatesText.connect({ port: trip.subject })}
              />
            </g>
            {isLookup || trip.to?.namespace !== undefined ? (
              <Pod x={x} y={y} name={name} radius={26} />
            ) : (
              <Icon name="host" x={x} y={y} scale={2.4} />
            )}
            <text className="drawing-bold" x={x} y={isLookup ? y - 36 : y + 42}>
              {fit([name], 2 * client.x - 6, "sans", "large")}
            </text>
            <Badge
              x={x + 18}
              y={y - 19}
              kind={trip.response === undefined ? "cross" : "check"}
              scale={1.15 * arrivalOf(trip, now)}
            />
          </g>
        );
      })}
      {connection.isUnsent === true && now >= connection.start ? (
        <text data-ink="bad" x={10} y={client.y + (isNarrow ? 113 : 63)} textAnchor="start">
          {gatesText.noAddress()}
        </text>
      ) : null}
      <Pod {...client} name={connection.from?.name ?? ""} radius={26} />
      <text className="drawing-bold" x={client.x - 4} y={client.y + 44}>
        {fit([connection.from?.name ?? ""], 2 * client.x - 10, "sans", "large")}
      </text>
    </>
  );
}

/** One user tries to delete an application in each of two namespaces. */
export function Deletions(scene: Scene): ReactNode {
  const { trips, now, width, isNarrow } = scene;
  const wall = width * 0.52;
  const user = { x: isNarrow ? 36 : 56, y: 179 };
  const name = trips[0]?.from?.name ?? "";
  const pitch = isNarrow ? 36 : 54;
  const firstPod = (wall + width) / 2 - pitch + 20;
  const roadOf = (index: number): Road => ({
    from: user,
    to: { x: firstPod - pitch + 4, y: 98 + 162 * index },
    gates: [wall],
  });
  return (
    <>
      {trips.map(({ to }, index) => (
        <g key={index}>
          <Namespace party={to} x={wall} y={2 + 162 * index} width={width - wall - 1} height={155} side="end" />
          <Pavement road={roadOf(index)} />
        </g>
      ))}
      {trips.map((trip, index) => {
        const { y } = roadOf(index).to;
        const { pods = [] } = trip;
        const arrival = arrivalOf(trip, now);
        const application = trip.to?.name ?? "";
        const isGone = arrival > 0 && pods.every(({ isDeleted }) => isDeleted);
        return (
          <g key={index}>
            {trip.gates.map((gate) => (
              <Sign key={gate.id} scene={scene} gate={gate} x={wall} y={y} width={170} title={gatesText.may({ name })}>
                <span data-ink={inkOf(gate, now) === "bad" ? "bad" : "plain"}>{permissionText(gate)}</span>
              </Sign>
            ))}
            <Lane scene={scene} trip={trip} road={roadOf(index)} label={`${trip.subject} ${application}`} />
            {pods.map((pod, at) => (
              <g key={pod.name}>
                <GrowingPod
                  x={firstPod + at * pitch}
                  y={y}
                  name={pod.name}
                  scale={pitch / 41}
                  level={pod.isDeleted === true ? 1 - arrival : 1}
                />
                <Badge
                  x={firstPod + at * pitch}
                  y={y}
                  kind="trash"
                  color="var(--bad)"
                  scale={pod.isDeleted === true ? arrival : 0}
                />
              </g>
            ))}
            <text
              className="drawing-bold"
              data-ink={isGone ? "bad" : "plain"}
              textDecoration={isGone ? "line-through" : undefined}
              x={firstPod + ((pods.length - 1) * pitch) / 2}
              y={y - pitch / 2 - 9}
            >
              {application}
            </text>
          </g>
        );
      })}
      <Pod {...user} name={name} radius={26} />
      <text className="drawing-bold" x={36} y={user.y + 46}>
        {name}
      </text>
    </>
  );
}

function permissionText({ rule = [] }: Gate): string {
  if (rule.includes("delete")) return gatesText.mayDelete();
  return rule.includes("get") ? gatesText.mayRead() : gatesText.mayNothing();
}
