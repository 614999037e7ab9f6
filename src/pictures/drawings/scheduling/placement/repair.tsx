import type { ReactNode } from "react";
import { replicasText } from "../../../text/replicas.ts";
import { during, mix, progress } from "../../kit/layout/motion.ts";
import { Badge, Pod } from "../../kit/shapes/shapes.tsx";
import type { Replica } from "../../workloads/replicas/pods.ts";
import { POD } from "./layout.ts";

/** The shares of a repair in which each thing happens. */
const TIMES = { strike: [0, 0.06], landing: 0.55, rise: [0.5, 0.95] } as const;
/** The part of its rise in which the new container turns toward the Pod. */
const DOCKING = [0.8, 1] as const;
/** The share of the crash after which the crashed container leaves its place. */
export const FALL = 0.35;
const BOLT_DROP = 20;
/** Where the crashed container comes to rest, and its text. */
const FALLEN = { x: -8, lift: 15, degrees: 30, radius: 16, textX: 12, textLift: 10 };
const RESTART = { x: -37, endY: 20, dockingShift: 8, scale: 1.15, textX: 4, lineHeight: 17 };

/** How far the Pod's first crash is toward its restart, from 0 to 1. Undefined before it crashes. */
export function repairOf({ states }: Replica, share: number): number | undefined {
  const index = states.findIndex(([, state]) => state === "crashed");
  const crashedAt = states[index]?.[0] ?? Infinity;
  return share < crashedAt ? undefined : progress(share, crashedAt, states[index + 1]?.[0] ?? Infinity);
}

interface Props {
  readonly repair: number;
  /** The distance from the Pod down to its node's nameplate. */
  readonly floor: number;
}

/** Lightning strikes the Pod, the crashed container falls to the floor, and the node sends up another. */
export function Repair({ repair, floor }: Props): ReactNode {
  const fall = during(repair, FALL, TIMES.landing);
  const rise = during(repair, ...TIMES.rise);
  const tip = mix(floor, RESTART.endY, rise);
  return (
    <>
      {repair < FALL ? (
        <path
          d="M-6-70H12L3-51H15L-5-20 0-42H-13Z"
          fill="var(--bad)"
          stroke="var(--surface)"
          strokeWidth={2}
          transform={`translate(0 ${mix(-BOLT_DROP, 0, during(repair, ...TIMES.strike))})`}
        />
      ) : (
        <g transform={`translate(${FALLEN.x * fall} ${(floor - FALLEN.lift) * fall}) rotate(${FALLEN.degrees * fall})`}>
          <Pod x={0} y={0} radius={mix(POD.radius, FALLEN.radius, fall)} look="failing" />
        </g>
      )}
      {fall === 1 ? (
        <text className="replicas-start drawing-bold" x={FALLEN.textX} y={floor - FALLEN.textLift} data-tone="bad">
          {replicasText["pod.crashed"]()}
        </text>
      ) : null}
      {rise === 0 ? null : (
        <>
          <path className="replicas-barrier" data-tone="good" d={`M${RESTART.x} ${floor}V${tip}`} />
          <Badge
            kind="restart"
            x={RESTART.x + RESTART.dockingShift * during(rise, ...DOCKING)}
            y={tip}
            scale={RESTART.scale}
          />
          <text className="drawing-bold" x={RESTART.textX} y={POD.stateY} data-tone="good">
            {repair < 1 ? replicasText.restarting() : replicasText.restarted()}
          </text>
          <text x={RESTART.textX} y={POD.stateY + RESTART.lineHeight} data-tone="good" opacity={repair < 1 ? 0 : 1}>
            {replicasText.byNode()}
          </text>
        </>
      )}
    </>
  );
}
