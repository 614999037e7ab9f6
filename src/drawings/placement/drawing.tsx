import type { ReactNode } from "react";
import { firstAt, valueAt } from "../../session/series.ts";
import { replicasText } from "../../text/replicas.ts";
import { pathOf, type Point, pointAlong, sCurve } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Canvas } from "../kit/canvas.tsx";
import { during, mix } from "../kit/motion.ts";
import { NAMEPLATE } from "../kit/node-tray.tsx";
import { Badge, Request } from "../kit/shapes.tsx";
import type { Replica } from "../replicas/pods.ts";
import { type TrayLayout, traysOf, workloadOf } from "../replicas/seats.ts";
import { colorOf, Hexagon, isBroken, ReplicaNode } from "../replicas/shapes.tsx";
import type { ReplicaStory } from "../replicas/story.ts";
import { paced } from "./pace.ts";
import { FALL, Repair, repairOf } from "./repair.tsx";

/** The shares of the run, counted from a node's joining, in which the line to it grows. */
const REACH = [0.03, 0.2] as const;

interface Options {
  /** Either the commands that ask for the Pods, or the Pod network that they wait for. */
  readonly show?: "commands" | "network";
}

const HEIGHT = 336;
const TRAY_Y = 150;
/** From the top of a tray to its Pods. */
const SEAT_Y = 44;
const RADIUS = 28;
const WHEEL_Y = 88;
/** The share of the run that a Pod takes to reach its node. */
const FLIGHT = 0.07;

/** Pods travel to the nodes that Kubernetes chooses, or wait above the nodes that cannot take them. */
export function Drawing({ data: story, options, share }: DrawingProps<ReplicaStory, Options>): ReactNode {
  const showsNetwork = options.show === "network";
  const trayHeight = showsNetwork ? 126 : 176;
  const data = paced(story);
  const hasCrashed = data.pods.some((pod) => repairOf(pod, share) !== undefined);
  const isWaiting = data.pods.some(({ states }) => valueAt(states, share) === "waiting");
  const draw = (width: number): ReactNode => {
    const trays = traysOf(data, width);
    const seats = trays.flatMap((tray) => tray.seats);
    return (
      <>
        {trays.map((tray) => (
          <g key={tray.node.name}>
            <ReplicaNode tray={tray} y={TRAY_Y} height={trayHeight} share={share} />
            {tray.node.isReserved ? <Reserved x={tray.x + tray.width / 2} y={TRAY_Y + SEAT_Y} /> : null}
            {showsNetwork && isWaiting ? <Refusal tray={tray} x={width / 2} share={share} /> : null}
          </g>
        ))}
        {showsNetwork ? <Network trays={trays} y={TRAY_Y + trayHeight} width={width} share={share} /> : null}
        {data.pods.map((pod, index) => {
          const queueX = width / 2 + (index - (data.pods.length - 1) / 2) * 84;
          const from = showsNetwork ? { x: queueX, y: 36 } : { x: width / 2, y: WHEEL_Y };
          const to = { x: seats.find(({ pods }) => pods.includes(pod))?.x ?? 0, y: TRAY_Y + SEAT_Y };
          return (
            <PlacedPod
              key={pod.name}
              pod={pod}
              from={from}
              to={to}
              floor={trayHeight - SEAT_Y - NAMEPLATE}
              share={share}
            />
          );
        })}
        {showsNetwork ? null : <Prompt commands={data.commands} isIdle={hasCrashed} x={width / 2} share={share} />}
      </>
    );
  };
  return (
    <Canvas className="replicas" height={HEIGHT}>
      {draw}
    </Canvas>
  );
}

interface PodProps {
  readonly pod: Replica;
  readonly from: Point;
  readonly to: Point;
  readonly floor: number;
  readonly share: number;
}

function PlacedPod({ pod, from, to, floor, share }: PodProps): ReactNode {
  const state = valueAt(pod.states, share);
  if (state === undefined) return null;
  const boundAt = firstAt(pod.states, (value) => value !== "waiting");
  const flown = during(share, boundAt, boundAt + FLIGHT);
  const curve = sCurve(from, to);
  const { x, y } = pointAlong([curve], flown);
  const hasWaited = pod.states[0]?.[1] === "waiting";
  const repair = repairOf(pod, share);
  const hasFallen = repair !== undefined && repair >= FALL;
  const shown = hasFallen && state === "crashed" ? "starting" : state;
  const calmTone = state === "ready" ? "good" : "wait";
  return (
    <g data-color={colorOf(pod.group)}>
      <path className="replicas-wire" d={pathOf([curve])} strokeDasharray="0 6" opacity={hasWaited ? 0 : flown} />
      <g transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`}>
        <Hexagon
          state={shown}
          label={workloadOf(pod)}
          radius={hasWaited ? RADIUS : mix(20, RADIUS, flown)}
          share={share}
        />
        {isBroken(shown) ? <Badge kind="cross" x={22} y={-18} /> : null}
        {state === "ready" ? <Badge kind="check" x={22} y={-18} /> : null}
        {repair === undefined ? null : <Repair repair={repair} radius={RADIUS} floor={floor} />}
        {hasFallen ? null : (
          <text y={RADIUS + 18} opacity={flown > 0 && flown < 1 ? 0 : 1} data-tone={isBroken(state) ? "bad" : calmTone}>
            {replicasText[`pod.${state}`]()}
          </text>
        )}
      </g>
    </g>
  );
}

const SPOKES = [0, 1, 2, 3, 4, 5, 6];

/** The latest command, and a ship's wheel that turns for each. */
function Prompt({
  commands,
  isIdle,
  x,
  share,
}: Pick<ReplicaStory, "commands"> & {
  readonly isIdle: boolean;
  readonly x: number;
  readonly share: number;
}): ReactNode {
  const turns = commands.reduce((sum, [at]) => sum + during(share, at, at + FLIGHT), 0);
  const line = isIdle ? "" : (valueAt(commands, share) ?? "").replace(/ --.*/, " …");
  return (
    <g transform={`translate(${x})`}>
      <text className="replicas-end drawing-bold" x={-112} y={24}>
        {replicasText.you()}
      </text>
      <g className="replicas-prompt">
        <rect x={-102} y={2} width={204} height={34} rx={6} />
        <text className="replicas-start" x={-90} y={24}>{`$ ${line}`}</text>
      </g>
      <path className="replicas-wire" d="M0 38v18m-4-5 4 5 4-5" />
      <text className="replicas-start drawing-bold" x={38} y={WHEEL_Y + 4}>
        Kubernetes
      </text>
      <g stroke="var(--surface)" strokeWidth={1.8} fill="none" transform={`translate(0 ${WHEEL_Y})`}>
        <circle r={28} fill="var(--act)" />
        <path d="M-13 0a13 13 0 1 0 26 0a13 13 0 1 0-26 0" />
        {SPOKES.map((spoke) => (
          <path
            key={spoke}
            d="M0-3V-19"
            transform={`rotate(${Math.round(((spoke + 2 * turns) * 360) / SPOKES.length)})`}
          />
        ))}
      </g>
    </g>
  );
}

/** The waiting Pods try a node once it has joined, and are turned away. */
function Refusal({
  tray,
  x,
  share,
}: {
  readonly tray: TrayLayout;
  readonly x: number;
  readonly share: number;
}): ReactNode {
  const joinedAt = firstAt(tray.node.states, (state) => state !== "absent");
  if (share < joinedAt) return null;
  const reach = during(share - joinedAt, ...REACH);
  const curve = sCurve({ x, y: 92 }, { x: tray.x + tray.width / 2, y: TRAY_Y });
  const tip = pointAlong([curve], reach);
  return (
    <>
      <path className="replicas-wire" d={pathOf([curve])} strokeDasharray="0 6" />
      {reach < 1 ? <Request {...tip} radius={6} /> : <Badge kind="cross" {...tip} />}
    </>
  );
}

function Reserved({ x, y }: Point): ReactNode {
  return (
    <g transform={`translate(${x} ${y})`}>
      <g transform="scale(2)">
        <Badge kind="lock" color="var(--quiet)" x={0} y={0} />
      </g>
      <text className="replicas-quiet" y={42}>
        {replicasText.reserved()}
      </text>
    </g>
  );
}

interface NetworkProps {
  readonly trays: readonly TrayLayout[];
  readonly y: number;
  readonly width: number;
  readonly share: number;
}

/** A cable below the nodes. A node's plug hangs loose while its kubelet reports no network. */
function Network({ trays, y, width, share }: NetworkProps): ReactNode {
  const plugs = trays
    .map((tray) => ({ x: tray.x + tray.width / 2, state: valueAt(tray.node.states, share) }))
    .filter(({ state }) => state === "ready" || state === "noNetwork");
  const isInstalled = plugs.some(({ state }) => state === "ready");
  const tone = isInstalled ? "good" : "bad";
  return (
    <g transform={`translate(0 ${y})`}>
      <path
        className="replicas-barrier"
        data-tone={tone}
        d={`M12 34H${width - 12}`}
        strokeDasharray={isInstalled ? undefined : "0 10"}
      />
      <text className="drawing-bold" x={width / 2} y={53} data-tone={tone}>
        {isInstalled ? replicasText.network() : replicasText.noNetwork()}
      </text>
      {plugs.map(({ x, state }) => (
        <path
          key={x}
          className="replicas-barrier"
          data-tone={state === "ready" ? "good" : "bad"}
          d={`M${x} 2v${state === "ready" ? 21 : 8}m-7 0h14v4h-14zm3 4v6m8-6v6`}
        />
      ))}
    </g>
  );
}
