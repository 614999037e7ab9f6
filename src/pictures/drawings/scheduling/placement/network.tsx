// The Pod network, without which a node takes no Pods.
import type { ReactNode } from "react";
import { firstAt, valueAt } from "../../../../runtime/protocol/series.ts";
import { replicasText } from "../../../text/replicas.ts";
import { pathOf, pointAlong, sCurve } from "../../../views/geometry.ts";
import { during } from "../../kit/layout/motion.ts";
import { Badge, Request } from "../../kit/shapes/shapes.tsx";
import type { TrayLayout } from "../../workloads/replicas/seats.ts";
import { ROWS } from "./layout.ts";

const CABLE = { y: 34, inset: 12, labelY: 53 };
const CORD_LENGTH = { plugged: 21, loose: 8 };
/** The shares of the run, counted from a node's joining, in which a request travels to it. */
const REACH = [0.03, 0.2] as const;
const REQUEST_RADIUS = 6;

interface NetworkProps {
  readonly trays: readonly TrayLayout[];
  readonly y: number;
  readonly width: number;
  readonly share: number;
}

/** A cable below the nodes. A node's plug hangs loose while its kubelet reports no network. */
export function Network({ trays, y, width, share }: NetworkProps): ReactNode {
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
        d={`M${CABLE.inset} ${CABLE.y}H${width - CABLE.inset}`}
        strokeDasharray={isInstalled ? undefined : "0 10"}
      />
      <text className="drawing-bold" x={width / 2} y={CABLE.labelY} data-tone={tone}>
        {isInstalled ? replicasText.network() : replicasText.noNetwork()}
      </text>
      {plugs.map(({ x, state }) => (
        <path
          key={x}
          className="replicas-barrier"
          data-tone={state === "ready" ? "good" : "bad"}
          d={`M${x} 2v${state === "ready" ? CORD_LENGTH.plugged : CORD_LENGTH.loose}m-7 0h14v4h-14zm3 4v6m8-6v6`}
        />
      ))}
    </g>
  );
}

/** The waiting Pods try a node once it has joined, and are turned away. */
export function Refusal({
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
  const curve = sCurve({ x, y: ROWS.belowQueue }, { x: tray.x + tray.width / 2, y: ROWS.tray });
  const tip = pointAlong([curve], reach);
  return (
    <>
      <path className="replicas-wire" d={pathOf([curve])} strokeDasharray="0 6" />
      {reach < 1 ? <Request {...tip} radius={REQUEST_RADIUS} /> : <Badge kind="cross" {...tip} />}
    </>
  );
}
