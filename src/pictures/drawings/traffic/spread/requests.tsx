// A request travels to its Pod, and then appears on the pile below.
import type { ReactNode } from "react";
import { interpolate, pointAlong } from "../../../views/geometry.ts";
import { during, progress } from "../../kit/layout/motion.ts";
import { Badge, placeAt } from "../../kit/shapes/shapes.tsx";
import type { SpreadLayout } from "./layout.ts";
import type { SpreadPicture, SpreadRequest } from "./spread.ts";
import {
  countConnections,
  doneAt,
  DROP_MILLIS,
  evenShareOf,
  FORK_MILLIS,
  hasFailed,
  isKeptAlive,
  pinnedServerOf,
  TRAVEL_MILLIS,
} from "./traffic.ts";

const RADII = { request: 5.5, connection: 10.5 };
const BADGE = { diameter: 21, failedScale: 0.85 };

interface Props {
  readonly data: SpreadPicture;
  readonly layout: SpreadLayout;
  readonly now: number;
}

type RequestProps = Props & { readonly request: SpreadRequest };

export function Requests(props: Props): ReactNode {
  const sent = props.data.requests.filter(({ at }) => at < props.now);
  return sent.map((request, index) => {
    const Shape = props.now > doneAt(request) ? Finished : Underway;
    return <Shape key={index} {...props} request={request} />;
  });
}

/** Where no connection is kept alive, it travels in a small capsule, which is a connection of its own. */
function Underway({ data: { requests }, layout, now, request }: RequestProps): ReactNode {
  const age = now - request.at;
  const point =
    age < FORK_MILLIS || hasFailed(request)
      ? interpolate(layout.client, layout.fork, progress(age, 0, FORK_MILLIS))
      : pointAlong(layout.branchTo(request.server), progress(age, FORK_MILLIS, TRAVEL_MILLIS));
  const isPastProxy = layout.hasTwoBalancers && point.y > layout.entry.y;
  const proxyReconnects = countConnections(requests).proxy === requests.length;
  const hasOwnConnection = !isKeptAlive(requests) || (isPastProxy && proxyReconnects);
  return (
    <g transform={placeAt(point)} className="sheet-ink">
      {age < TRAVEL_MILLIS && hasOwnConnection && <circle className="spread-capsule" r={RADII.connection} />}
      <circle className="sheet-solid" r={RADII.request} />
    </g>
  );
}

function Finished({ data, layout, now, request }: RequestProps): ReactNode {
  const point = layout.pileAt(request);
  const growth = during(now - doneAt(request), 0, DROP_MILLIS);
  if (hasFailed(request)) return <Badge kind="cross" {...point} scale={growth * BADGE.failedScale} />;
  const isExcess = pinnedServerOf(data.requests) !== undefined && data.requests.indexOf(request) >= evenShareOf(data);
  const scale = (growth * layout.dotSize) / BADGE.diameter;
  return <Badge kind="check" {...point} color={isExcess ? "var(--wait)" : undefined} scale={scale} />;
}
