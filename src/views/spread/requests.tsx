import type { ReactNode } from "react";
import type { SpreadRequest } from "../../worker/explorable/spread/spread.ts";
import { ease, progress } from "../drawing/motion.ts";
import { useNames } from "../drawing/names.ts";
import { Badge, placeAt } from "../drawing/shapes.tsx";
import { interpolate, type Point, pointAlong } from "../geometry.ts";
import { DROP_MILLIS, type Layout, QUEUE_PITCH, TRAVEL_MILLIS } from "./layout.ts";

/** The share of a request's journey at which it passes the fork. */
export const FORK_SHARE = 0.42;

export function doneAt({ at, millis }: SpreadRequest): number {
  return at + TRAVEL_MILLIS + millis;
}

export function isWaiting(request: SpreadRequest, now: number): boolean {
  return request.millis > DROP_MILLIS && now >= request.at + TRAVEL_MILLIS && now < doneAt(request);
}

interface Props {
  readonly requests: readonly SpreadRequest[];
  readonly layout: Layout;
  readonly now: number;
  /** Below this height, each request travels in a short connection of its own. */
  readonly ownConnectionY: number;
  /** A Pod's requests beyond this number are marked as its excess. */
  readonly fairShare: number;
}

/** A request travels to its Pod, queues above it while it waits, and then appears on the pile below. */
export function Requests({ requests, layout, now, ownConnectionY, fairShare }: Props): ReactNode {
  const named = useNames();
  return requests.map((request, index) => {
    const { at, server, millis, path } = request;
    if (now <= at) return null;
    const earlier = requests.slice(0, index).filter((other) => other.server === server);
    const dropOf = (other: SpreadRequest): number => ease(progress(now, doneAt(other), doneAt(other) + DROP_MILLIS));
    const ahead = earlier.reduce((sum, other) => sum + 1 - dropOf(other), 0);
    const queueY = millis > DROP_MILLIS ? layout.podAt(server).y - 30 - ahead * QUEUE_PITCH : Infinity;
    const pointAt = (share: number): Point => {
      if (share < FORK_SHARE || server === "")
        return interpolate(layout.client, layout.fork, progress(share, 0, FORK_SHARE));
      const { x, y } = pointAlong(layout.routeTo(server).slice(1), progress(share, FORK_SHARE, 1));
      return { x, y: Math.min(y, queueY) };
    };
    const travel = progress(now, at, at + TRAVEL_MILLIS);
    const drop = dropOf(request);
    const point = drop > 0 ? layout.pileAt(server, earlier.length) : pointAt(travel);
    if (path !== undefined)
      return (
        <g key={index} transform={placeAt(point, drop > 0 ? drop : 1)} {...named(path)}>
          <circle className="sheet-solid" r={12} />
          <text className="sheet-inverse drawing-code" y={4}>
            {path}
          </text>
        </g>
      );
    if (drop > 0)
      return (
        <Badge
          key={index}
          kind={server === "" ? "cross" : "check"}
          color={earlier.length >= fairShare ? "var(--wait)" : undefined}
          {...point}
          scale={drop * (server === "" ? 0.85 : layout.dotSize / 21)}
        />
      );
    return (
      <g key={index} transform={placeAt(point)} className={isWaiting(request, now) ? "spread-waiting" : "sheet-ink"}>
        {travel < 1 && point.y > ownConnectionY ? <circle className="spread-capsule" r={10.5} /> : null}
        <circle className="sheet-solid" r={5.5} />
      </g>
    );
  });
}
