// The stalls in which Pods run, and the street with their customers.
import type { CSSProperties, ReactNode } from "react";
import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import { Face } from "../../kit/cluster/face.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { glazeOf, Teapot } from "../raft/key-figures.tsx";
import { FACE_SIZE, type SwitchboardScene, type SwitchboardSeat } from "./layout.ts";
import { StallFront } from "./parts.tsx";

/** A flat picture has room for a sign above a stall that is this far down. */
const FLAT_SIGN_FROM = 130;
const OUTLINE_ROOM = 6;
const UNTESTED = ["waiting", "var(--sunken)", "var(--line)", INK.quiet] as const;
const FAILING = ["angry", "var(--bad-soft)", "var(--bad-line)", INK.bad] as const;
const MOTIONS = {
  served: "switchboard-walk",
  failing: "switchboard-stamp",
  noRoute: "switchboard-stamp",
  untested: undefined,
};

/** The stall shows what is true, and the sign above it what kubectl says. */
export function Stall(props: SwitchboardScene & { readonly seat: SwitchboardSeat }): ReactNode {
  const { seat, layout } = props;
  return (
    <>
      <StallFront {...seat} isOpen={seat.pod?.stage === "running"} />
      {layout.isFlat && (seat.y < FLAT_SIGN_FROM || layout.trays.length > 1) ? null : <Sign {...props} />}
    </>
  );
}

function Sign({
  seat: { pod, x, y, room },
  board,
  layout: { radius, runtime, seats, isFlat },
}: SwitchboardScene & { readonly seat: SwitchboardSeat }): ReactNode {
  const status = board.isKubectlFailing ? gatesText.error() : pod?.status;
  const sign = `kubectl: ${status}`;
  const isNamed = board.show === "workers" && board.pods.length > 1 && status === "Running";
  const isBesideRuntime = board.links.length > 0 && seats.length === 1 && !isFlat;
  return (
    <>
      {status !== undefined && (
        <Text
          x={
            isBesideRuntime
              ? Math.max(x, runtime.x + (widthOf(switchboardText.container(), "bold") + widthOf(sign, "bold")) / 2)
              : x
          }
          y={y - radius * 1.7 - 13}
          text={isNamed ? (pod?.name ?? "") : [sign, status]}
          room={room}
          font="bold"
          ink={status === "Running" ? INK.good : INK.bad}
        />
      )}
      {pod !== undefined && pod.restarts > 0 && !isFlat && (
        <Text
          x={x + radius * 1.5 + OUTLINE_ROOM}
          y={y - radius}
          anchor="start"
          text={[switchboardText.restarts({ count: pod.restarts }), ""]}
          room={room / 2 - radius * 1.5 - OUTLINE_ROOM}
        />
      )}
    </>
  );
}

/** Served customers walk past the stall and leave with a teapot. The others pile up before it. */
export function Customers({ board, layout, isInGoal }: SwitchboardScene & { readonly isInGoal: boolean }): ReactNode {
  const { service, routes = [] } = board;
  const { width, radius, roadY: y, street, seats, isFlat } = layout;
  const size = radius * FACE_SIZE;
  const isServed = service === "served";
  const isUntested = service === "untested";
  const [mood, soft, line, ink] = isUntested ? UNTESTED : FAILING;
  if (isFlat) return <Face x={2 * radius} y={y} radius={radius} mood={isServed ? "delighted" : mood} />;
  const routed = seats.find(({ pod }) => routes.some(({ ip }) => ip === pod?.ip));
  const stall = routed?.x ?? width / 2;
  const pitch = size * (isServed ? 4.6 : 2.4);
  const places = (room: number): readonly number[] =>
    Array.from({ length: Math.floor((room - size) / pitch) }, (_, index) => index);
  return (
    <g style={{ "--pitch": `${pitch}px` } as CSSProperties}>
      {isInGoal ? null : <rect {...street} rx={size} fill={isServed ? "var(--good-soft)" : soft} />}
      {routes.length > 0 && (
        <path
          d={`M${stall} ${y - size - 2}V${seats[0]?.y}`}
          stroke={isServed ? "var(--good-line)" : line}
          strokeWidth={radius}
          strokeLinecap="butt"
        />
      )}
      {places(stall).map((index) => (
        <g key={service + index} className={MOTIONS[service]}>
          <Face x={stall - (index + 1) * pitch} y={y} radius={size} mood={isServed ? "happy" : mood} />
        </g>
      ))}
      {isServed ? (
        places(width - stall - size).map((index) => (
          <g key={index} className="switchboard-walk">
            <Face x={stall + index * pitch} y={y} radius={size} mood="delighted" />
            <g transform={placeAt({ x: stall + index * pitch + size * 1.6, y: y + 3 }, size / 15)}>
              <Teapot ink={glazeOf(0)} />
            </g>
          </g>
        ))
      ) : (
        <Label x={stall} y={y} anchor="start" font="bold" ink={ink}>
          {switchboardText[service]()}
        </Label>
      )}
    </g>
  );
}
