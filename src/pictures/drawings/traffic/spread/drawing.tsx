import type { ReactNode } from "react";
import { spreadText } from "../../../text/spread.ts";
import { pathOf, type Point, straightCurve } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { during, progress } from "../../kit/layout/motion.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { Badge, placeAt, Pod } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { shortName } from "../../general/linked/shapes.tsx";
import { Balancer, BalancerNote, Client, needleAngle, Pipe } from "./balancer.tsx";
import { type SpreadLayout, layOut } from "./layout.ts";
import { Requests } from "./requests.tsx";
import type { SpreadOptions, SpreadPicture, SpreadServer } from "./spread.ts";
import {
  countConnections,
  doneAt,
  DROP_MILLIS,
  findPipes,
  FORK_MILLIS,
  hasFailed,
  isKeptAlive,
  isLopsided,
  pinnedServerOf,
  TRAVEL_MILLIS,
} from "./traffic.ts";

interface PartProps {
  readonly data: SpreadPicture;
  readonly options: SpreadOptions;
  readonly layout: SpreadLayout;
  readonly now: number;
}

const POD = { radius: 22, nameMargin: 8, countedFromWidth: 90, shareOfColumn: 0.48 };
/** With more Pods, each has its count in place of its name. */
const NAMED_PODS_MAX = 6;
/** Relative to the middle of a Pod. */
const AROUND_POD = {
  name: { y: 37 },
  idle: { y: 58 },
  created: { y: -28 },
  cross: { x: 17, y: -17, scale: 0.85 },
  count: { x: 26, y: 8, fontSize: 20 },
};
const CONNECTIONS_OFFSET = { x: 20, y: 4 };
const FAILED_OFFSET = { x: -68, y: -16 };
const NOTE_HEIGHT = 40;
const SWING_MILLIS = 120;
/** A proxy is about halfway to the Service. */
const PROXY_MILLIS = FORK_MILLIS / 2;

/** Requests pass a load balancer, and pile up below the Pods that it chose. A kept connection is a pipe. */
export function Drawing({ data, options: given, share, size }: DrawingProps<SpreadPicture, SpreadOptions>): ReactNode {
  const options = data.skipsService ? { ...given, service: "" } : given;
  return (
    <Sheet isMuted height={layOut(data, options, size.width).height}>
      {(width) => (
        <Scene data={data} options={options} layout={layOut(data, options, width)} now={share * data.length} />
      )}
    </Sheet>
  );
}

function Scene(props: PartProps): ReactNode {
  const { data, layout, now } = props;
  const { client, entry, fork, hasTwoBalancers } = layout;
  const opened = countConnections(data.requests.filter(({ at }) => at < now)).client;
  const forwarded = countConnections(data.requests.filter(({ at }) => at + PROXY_MILLIS < now)).proxy;
  const failed = countFailed(props);
  const failedAt = { x: fork.x + FAILED_OFFSET.x, y: fork.y + FAILED_OFFSET.y };
  return (
    <>
      <Ways {...props} />
      <Requests {...props} />
      <Client {...client} />
      <Connections from={client} to={entry} count={opened} />
      {hasTwoBalancers && <Connections from={entry} to={fork} count={forwarded} />}
      <Balancers {...props} />
      <IdleLabels {...props} />
      {failed > 0 && (
        <text className="sheet-label sheet-bad" {...failedAt} textAnchor="end">
          {spreadText.failed({ count: failed })}
        </text>
      )}
      {data.servers.map((server) => (
        <Server key={server.name} {...props} server={server} />
      ))}
    </>
  );
}

function countFailed({ data, now }: PartProps): number {
  return data.requests.filter((request) => hasFailed(request) && doneAt(request) <= now).length;
}

/** A way is dashed until a request takes it. That to a new Pod appears only with its first request. */
function Ways(props: PartProps): ReactNode {
  const { data, layout, now } = props;
  const { client, entry, fork, branchTo } = layout;
  const pinned = pinnedServerOf(data.requests);
  const wasUsed = (name: string, time: number): boolean =>
    data.requests.some(({ server, at }) => server === name && at < time);
  const classOf = ({ name, isDeleted }: SpreadServer): string => {
    if (isDeleted && countFailed(props) > 0) return "sheet-line sheet-bad";
    return pinned === undefined && wasUsed(name, now - FORK_MILLIS) ? "sheet-line" : "sheet-dashed";
  };
  const known = data.servers.filter(({ name, isNew }) => !isNew || wasUsed(name, now));
  const trunk = straightCurve(client, fork);
  return (
    <>
      {known.map((server) => (
        <path key={server.name} className={classOf(server)} d={pathOf([trunk, ...branchTo(server.name)])} />
      ))}
      {isKeptAlive(data.requests) && (
        <Pipe curves={[straightCurve(client, entry)]} reach={progress(now, 0, FORK_MILLIS)} />
      )}
      {findPipes(data.requests)
        .filter(({ at }) => now > at + FORK_MILLIS)
        .map(({ at, server }) => (
          <Pipe key={at} curves={branchTo(server)} reach={progress(now - at, FORK_MILLIS, TRAVEL_MILLIS)} />
        ))}
    </>
  );
}

function Connections({ from, to, count }: Record<"from" | "to", Point> & { readonly count: number }): ReactNode {
  const at = { x: from.x + CONNECTIONS_OFFSET.x, y: (from.y + to.y) / 2 + CONNECTIONS_OFFSET.y };
  return (
    <text className="sheet-label" data-color="blue" {...at} textAnchor="start">
      {spreadText.connections({ count })}
    </text>
  );
}

function Balancers({ data, options, layout, now }: PartProps): ReactNode {
  const { entry, fork, hasTwoBalancers, podAt } = layout;
  const served = data.requests.filter((request) => !hasFailed(request));
  const choices = served.map(({ at, server }) => ({ at: at + FORK_MILLIS, podX: podAt(server).x }));
  const angle = needleAngle(choices, fork, now, SWING_MILLIS);
  return (
    <>
      {options.proxy && <Balancer at={entry} name={options.proxy} kind="proxy" angle={hasTwoBalancers ? 0 : angle} />}
      {options.service && <Balancer at={fork} name={options.service} kind="service" angle={angle} />}
      <BalancerNote {...options} x={fork.x} y={fork.y - NOTE_HEIGHT / 2} height={NOTE_HEIGHT} />
    </>
  );
}

function IdleLabels({ data, layout, now }: PartProps): ReactNode {
  const pinned = pinnedServerOf(data.requests);
  if (pinned === undefined || !isLopsided(data, now)) return null;
  const idle = data.servers.filter(({ name }) => name !== pinned).map(({ name }) => layout.podAt(name));
  return idle.map(({ x, y }) => (
    <text key={x} className="sheet-label sheet-wait" x={x} y={y + AROUND_POD.idle.y}>
      {spreadText.idle()}
    </text>
  ));
}

function isLeftOut(data: SpreadPicture, { name, isNew, isDeleted }: SpreadServer, now: number): boolean {
  return !isNew && !isDeleted && isLopsided(data, now) && data.requests.every(({ server }) => server !== name);
}

function Server({ data, layout, now, server }: PartProps & { readonly server: SpreadServer }): ReactNode {
  const named = useNames();
  const { name, isNew, isDeleted } = server;
  const replaced = during(now, data.replacedAt, data.replacedAt + DROP_MILLIS);
  if (isNew && replaced === 0) return null;
  const own = data.requests.filter((request) => request.server === name);
  const count = own.filter((request) => doneAt(request) <= now).length;
  const isCrowded = data.servers.length > NAMED_PODS_MAX;
  const isIdle = isCrowded ? count === 0 : isLeftOut(data, server, now);
  const radius = Math.min(POD.radius, layout.columnWidth * POD.shareOfColumn);
  const isGone = isDeleted && replaced > 0;
  return (
    <g transform={placeAt(layout.podAt(name), isNew ? replaced : 1)}>
      <g data-color="blue" {...named(name)} className={isGone ? "sheet-ghost" : undefined}>
        <Pod x={0} y={0} radius={radius} color={isIdle ? "var(--edge)" : undefined} />
        <text className="sheet-label drawing-code" {...AROUND_POD.name}>
          {isCrowded ? count : shortName(name, layout.columnWidth - POD.nameMargin)}
        </text>
      </g>
      {isGone ? <Badge kind="cross" {...AROUND_POD.cross} scale={AROUND_POD.cross.scale * replaced} /> : null}
      {isNew ? <text {...AROUND_POD.created}>{spreadText.created()}</text> : null}
      {isCrowded || layout.columnWidth < POD.countedFromWidth ? null : (
        <text className="sheet-label sheet-ink" {...AROUND_POD.count} textAnchor="start">
          {count}
        </text>
      )}
    </g>
  );
}
