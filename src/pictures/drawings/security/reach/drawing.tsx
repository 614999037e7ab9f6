// A Pod between the places that it might reach. Each attempt spreads until it arrives, or until a wall stops it.
import type { ReactNode } from "react";
import { interpolate, type Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Icon, Named, Wall } from "../../kit/shapes/icons.tsx";
import { LabeledPod } from "../../kit/cluster/labeled-pod.tsx";
import { during, mix } from "../../kit/layout/motion.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { Laptop, Pod, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Trail } from "../../kit/shapes/trail.tsx";
import type { ReachOptions, ReachPicture, ReachTarget } from "./reader.ts";

/** The shares of the run in which each thing happens. */
const TIMES = { request: [0.58, 0.72], reply: [0.72, 0.86], result: [0.84, 0.9] } as const;
/** The attempts sweep across one row, and then the other. */
const ATTEMPT = { first: 0.05, sweep: 0.2, length: 0.18 } as const;
/** Its rows count from its top. */
const TRAY = { height: 92, gap: 6, iconY: 26, nameY: 56, labelY: 80 };
const POD = { radius: 32, roomBelow: 42 };
/** The client and the backend, at the left and right edges. */
const ENDS = { inset: 36, nameDrop: 29 };
const CLIENT = { scale: 0.9, clearance: 28, badge: { x: 16, y: -17 } };
const BACKEND = { radius: 18, clearance: 24 };
/** The distance between the Pod's center and the trays. */
const GAP = 82;
const MIDDLE = TRAY.height + GAP + 1;
const WALL_HEIGHT = 18;
/** The share of the way at which a wall stands. */
const WALL_AT = 0.62;

export function Drawing({ data, options, share }: DrawingProps<ReachPicture, ReachOptions>): ReactNode {
  const places = options.places.map(({ label, targets }, place) => ({
    label,
    attempts: targets.map((target, index) => ({ ...target, isReached: data.reached[place]?.[index] === true })),
  }));
  const half = Math.ceil(places.length / 2);
  const draw = (width: number): ReactNode => (
    <>
      <Side places={places.slice(0, half)} width={width} side="above" share={share} />
      <Side places={places.slice(half)} width={width} side="below" share={share} />
      <OwnWork options={options} width={width} isServing={data.isServing} share={share} />
      <Named name={options.deployment}>
        <LabeledPod x={width / 2} y={MIDDLE} name={options.deployment} radius={POD.radius} />
      </Named>
    </>
  );
  return <Sheet height={places.length > 1 ? 2 * MIDDLE : MIDDLE + POD.roomBelow}>{draw}</Sheet>;
}

interface Attempt extends ReachTarget {
  readonly isReached: boolean;
}

interface SideProps {
  readonly places: readonly { readonly label: string; readonly attempts: readonly Attempt[] }[];
  readonly width: number;
  readonly side: "above" | "below";
  readonly share: number;
}

function Side({ places, width, side, share }: SideProps): ReactNode {
  const pod = { x: width / 2, y: MIDDLE };
  const column = width / places.flatMap(({ attempts }) => attempts).length;
  const edge = side === "above" ? MIDDLE - GAP : MIDDLE + GAP;
  const top = side === "above" ? edge - TRAY.height : edge;
  const sweepStart = side === "above" ? ATTEMPT.first : ATTEMPT.first + ATTEMPT.sweep;
  return places.map(({ label, attempts }, place) => {
    const left = column * places.slice(0, place).flatMap((earlier) => earlier.attempts).length;
    const span = column * attempts.length;
    return (
      <g key={label}>
        <NodeTray x={left + TRAY.gap / 2} y={top} width={span - TRAY.gap} height={TRAY.height} hasNameplate />
        <Label x={left + span / 2} y={top + TRAY.labelY} font="bold">
          {label}
        </Label>
        {attempts.map((attempt, index) => {
          const x = left + (index + 0.5) * column;
          const start = sweepStart + (ATTEMPT.sweep * x) / width;
          const step = during(share, start, start + ATTEMPT.length);
          return (
            <g key={attempt.label}>
              <Spread from={pod} to={{ x, y: edge }} width={column} step={step} isReached={attempt.isReached} />
              <Target {...attempt} x={x} y={top} isHit={attempt.isReached && step === 1} />
            </g>
          );
        })}
      </g>
    );
  });
}

function Target({ label, icon, x, y, isHit }: ReachTarget & Point & { readonly isHit: boolean }): ReactNode {
  const ink = isHit ? INK.bad : INK.quiet;
  return (
    <>
      <Icon kind={icon} x={x} y={y + TRAY.iconY} look={isHit ? "solid" : "outline"} ink={ink} />
      <Label x={x} y={y + TRAY.nameY} ink={ink}>
        {label}
      </Label>
    </>
  );
}

interface SpreadProps {
  readonly from: Point;
  readonly to: Point;
  /** The width at the target. */
  readonly width: number;
  readonly step: number;
  readonly isReached: boolean;
}

function Spread({ from, to, width, step, isReached }: SpreadProps): ReactNode {
  const way = step * (isReached ? 1 : WALL_AT);
  const front = interpolate(from, to, way);
  const span = (width - TRAY.gap) * way;
  const wallWidth = width * WALL_AT;
  return (
    <>
      <path d={`M${from.x} ${from.y}L${front.x - span / 2} ${front.y}h${span}Z`} fill={INK.bad} opacity={0.3} />
      {isReached ? null : (
        <Wall
          x={mix(from.x, to.x, WALL_AT) - wallWidth / 2}
          y={mix(from.y, to.y, WALL_AT) - (to.y < from.y ? WALL_HEIGHT : 0)}
          width={wallWidth}
          height={WALL_HEIGHT}
        />
      )}
    </>
  );
}

interface OwnWorkProps {
  readonly options: ReachOptions;
  readonly width: number;
  readonly isServing: boolean;
  readonly share: number;
}

/** The application's own work, which no wall may stop. */
function OwnWork({ options: { client, backend = "" }, width, isServing, share }: OwnWorkProps): ReactNode {
  if (client === undefined) return null;
  const y = MIDDLE;
  const left = ENDS.inset;
  const right = width - ENDS.inset;
  const points = [left + CLIENT.clearance, width / 2, right - BACKEND.clearance].map((x) => ({ x, y }));
  return (
    <>
      <Trail points={isServing ? points : points.slice(0, 2)} share={during(share, ...TIMES.request)} />
      {isServing ? <Trail points={points.toReversed()} share={during(share, ...TIMES.reply)} isReply /> : null}
      <Laptop x={left} y={y} scale={CLIENT.scale} />
      <Label x={left} y={y + ENDS.nameDrop}>
        {client.label}
      </Label>
      <ResultBadge
        x={left + CLIENT.badge.x}
        y={y + CLIENT.badge.y}
        isGood={isServing}
        scale={during(share, ...TIMES.result)}
      />
      <Named name={backend}>
        <Pod x={right} y={y} radius={BACKEND.radius} color="currentColor" />
        <Label x={right} y={y + ENDS.nameDrop}>
          {backend}
        </Label>
      </Named>
    </>
  );
}
