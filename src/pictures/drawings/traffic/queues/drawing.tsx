// Requests keep flowing through a load balancer, and each Pod's queue grows and drains.
import type { ReactNode } from "react";
import { spreadText } from "../../../text/spread.ts";
import {
  type Curve,
  interpolate,
  pathOf,
  type Point,
  pointAlong,
  sCurve,
  straightCurve,
} from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { progress } from "../../kit/layout/motion.ts";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { Balancer, BalancerNote, Client, needleAngle, Pipe } from "../spread/balancer.tsx";
import type { SpreadOptions, SpreadRequest } from "../spread/spread.ts";
import { countConnections, pinnedServerOf } from "../spread/traffic.ts";
import { HEIGHT, landingY, Queue, ROWS } from "./queue.tsx";
import type { QueuesPicture } from "./reader.ts";

/** A request is drawn for this long on its way to its Pod, so the Pods are shown that much later than the client. */
export const TRAVEL_MILLIS = 760;
/** The shares of that way at which it passes the load balancer, and enters the queue. */
const WAY = { fork: 0.35, mouth: 0.85 };
const SWING_MILLIS = 70;
const NOTE = { y: 72.4, height: 48 };
const CONNECTIONS_LABEL = { offset: 20, y: 68.5 };
const RADII = { request: 5.5, connection: 10 };

interface Options extends SpreadOptions {
  /** From this length on, a queue is red. */
  readonly long?: number;
}

export function Drawing({ data, options, share }: DrawingProps<QueuesPicture, Options>): ReactNode {
  return (
    <Sheet isMuted height={HEIGHT}>
      {(width) => <Scene data={data} options={options} layout={layOut(options, width)} now={share * data.length} />}
    </Sheet>
  );
}

interface Layout {
  readonly client: Point;
  readonly fork: Point;
  readonly xOf: (server: string) => number;
  readonly branchTo: (server: string) => readonly Curve[];
}

function layOut({ servers }: Options, width: number): Layout {
  const x = width / 2;
  const column = width / servers.length;
  const xOf = (server: string): number => column * (servers.findIndex(({ name }) => name === server) + 0.5);
  return {
    client: { x, y: ROWS.client },
    fork: { x, y: ROWS.proxy },
    xOf,
    branchTo: (server) => [sCurve({ x, y: ROWS.outlet }, { x: xOf(server), y: ROWS.mouth })],
  };
}

interface SceneProps {
  readonly data: QueuesPicture;
  readonly options: Options;
  readonly layout: Layout;
  readonly now: number;
}

function Scene(props: SceneProps): ReactNode {
  const { data, options, layout, now } = props;
  const { requests, period } = data;
  const { servers, proxy = "", long = Infinity } = options;
  const { client, fork, xOf, branchTo } = layout;
  const trunk = straightCurve(client, fork);
  const hasOneConnection = countConnections(requests).client === 1;
  const pinned = pinnedServerOf(requests);
  const podTime = now - TRAVEL_MILLIS;
  const recent = requests.filter(({ at }) => at <= podTime && at > podTime - period);
  const busy = servers.filter(({ name }) => sentTo(name, recent).length > 0);
  const underway = requests.filter(({ at }) => at > podTime && at < now);
  const choices = requests.map(({ at, server }) => ({ at: at + WAY.fork * TRAVEL_MILLIS, podX: xOf(server) }));
  const labelAt = { x: client.x - CONNECTIONS_LABEL.offset, y: CONNECTIONS_LABEL.y };
  return (
    <>
      <path className="sheet-dashed" d={pathOf([trunk, ...servers.flatMap(({ name }) => branchTo(name))])} />
      {busy.map(({ name }) => (
        <path key={name} d={pathOf(branchTo(name))} stroke="var(--act-soft)" strokeWidth={15} />
      ))}
      {hasOneConnection && <Pipe curves={[trunk]} reach={1} />}
      {pinned && <Pipe curves={branchTo(pinned)} reach={1} />}
      {servers.map(({ name, note }, index) => (
        <g key={name} transform={`translate(${xOf(name)})`}>
          <Queue
            name={name}
            note={note}
            own={sentTo(name, requests)}
            portion={recent.length === 0 ? undefined : sentTo(name, recent).length / recent.length}
            now={podTime}
            hasLimitLabel={index === 0}
            long={long}
          />
        </g>
      ))}
      {underway.map((request) => {
        const { x, y } = positionOf(request, props);
        return (
          <g key={request.at}>
            {!hasOneConnection && <circle className="spread-capsule" cx={x} cy={y} r={RADII.connection} />}
            <circle cx={x} cy={y} r={RADII.request} fill="var(--act)" />
          </g>
        );
      })}
      <Client {...client} />
      <text className="sheet-label" data-color="blue" {...labelAt} textAnchor="end">
        {hasOneConnection ? spreadText.connections({ count: 1 }) : spreadText.ownConnections()}
      </text>
      <Balancer at={fork} name={proxy} kind="proxy" angle={needleAngle(choices, fork, now, SWING_MILLIS)} />
      <BalancerNote {...options} {...NOTE} x={fork.x} />
    </>
  );
}

function sentTo(name: string, requests: readonly SpreadRequest[]): readonly SpreadRequest[] {
  return requests.filter(({ server }) => server === name);
}

/** It goes to the load balancer, along its branch, and then falls onto the queue. */
function positionOf(request: SpreadRequest, { data, layout, now }: SceneProps): Point {
  const way = progress(now - request.at, 0, TRAVEL_MILLIS);
  if (way < WAY.fork) return interpolate(layout.client, layout.fork, way / WAY.fork);
  const { x, y } = pointAlong(layout.branchTo(request.server), progress(way, WAY.fork, WAY.mouth));
  const depth = landingY(sentTo(request.server, data.requests), request) - ROWS.mouth;
  return { x, y: y + progress(way, WAY.mouth, 1) * depth };
}
