// A Pod between the places that it might reach. Each attempt spreads until it arrives, or until a wall stops it.
import type { ReactNode } from "react";
import type { Point } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Icon, Named, Wall } from "../kit/icons.tsx";
import { LabeledPod } from "../kit/labeled-pod.tsx";
import { during, mix } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { Laptop, Pod, ResultBadge } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { INK, Label } from "../kit/strokes.tsx";
import { Trail } from "../kit/trail.tsx";
import type { ReachOptions, ReachPicture, ReachTarget } from "./reader.ts";

/** The shares of the run in which each thing happens. */
const TIMES = { request: [0.58, 0.72], reply: [0.72, 0.86], result: [0.84, 0.9] } as const;
/** The attempts sweep across one row, and then the other. */
const ATTEMPT = { first: 0.05, sweep: 0.2, length: 0.18 } as const;
const TRAY_HEIGHT = 92;
/** The distance between the Pod's center and the trays. */
const GAP = 82;
const MIDDLE = TRAY_HEIGHT + GAP + 1;
const WALL_HEIGHT = 18;
/** The share of the way at which a wall stands. */
const WALL_AT = 0.62;

export function Drawing({ data, options, share }: DrawingProps<ReachPicture, ReachOptions>): ReactNode {
  const places = options.places.map(({ label, targets }, place) => ({
    label,
    attempts: targets.map((target, index) => ({ ...target, isReached: data.reached[place]?.[index] === true })),
  }));
  const half = Math.ceil(places.length / 2);
  const draw = (width: number): ReactNode => {
    const pod = { x: width / 2, y: MIDDLE };
    return (
      <>
        <Side places={places.slice(0, half)} pod={pod} direction={-1} share={share} />
        <Side places={places.slice(half)} pod={pod} direction={1} share={share} />
        <OwnWork options={options} pod={pod} isServing={data.isServing} share={share} />
        <Named name={options.deployment}>
          <LabeledPod {...pod} name={options.deployment} radius={32} />
        </Named>
      </>
    );
  };
  return <Sheet height={places.length > 1 ? 2 * MIDDLE : MIDDLE + 42}>{draw}</Sheet>;
}

interface Attempt extends ReachTarget {
  readonly isReached: boolean;
}

interface SideProps {
  readonly places: readonly { readonly label: string; readonly attempts: readonly Attempt[] }[];
  readonly pod: Point;
  /** -1 is above the Pod, and 1 below it. */
  readonly direction: number;
  readonly share: number;
}

function Side({ places, pod, direction, share }: SideProps): ReactNode {
  const all = places.flatMap(({ attempts }) => attempts);
  const column = (2 * pod.x) / all.length;
  const edge = pod.y + direction * GAP;
  const top = direction < 0 ? edge - TRAY_HEIGHT : edge;
  return places.map(({ label, attempts }) => {
    const left = column * all.findIndex((attempt) => attempt === attempts[0]);
    const width = column * attempts.length;
    return (
      <g key={label}>
        <NodeTray x={left + 3} y={top} width={width - 6} height={TRAY_HEIGHT} hasNameplate />
        <Label x={left + width / 2} y={top + TRAY_HEIGHT - 12} font="bold">
          {label}
        </Label>
        {attempts.map(({ label: name, icon, isReached }, index) => {
          const x = left + (index + 0.5) * column;
          const start = ATTEMPT.first + (direction < 0 ? 0 : ATTEMPT.sweep) + (ATTEMPT.sweep * x) / (2 * pod.x);
          const step = during(share, start, start + ATTEMPT.length);
          const isHit = isReached && step === 1;
          return (
            <g key={name}>
              <Spread from={pod} to={{ x, y: edge }} width={column} step={step} isReached={isReached} />
              <Icon
                kind={icon}
                x={x}
                y={top + 26}
                look={isHit ? "solid" : "outline"}
                ink={isHit ? INK.bad : INK.quiet}
              />
              <Label x={x} y={top + 56} ink={isHit ? INK.bad : INK.quiet}>
                {name}
              </Label>
            </g>
          );
        })}
      </g>
    );
  });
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
  const front = { x: mix(from.x, to.x, way), y: mix(from.y, to.y, way) };
  const span = (width - 6) * way;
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
  readonly pod: Point;
  readonly isServing: boolean;
  readonly share: number;
}

/** The application's own work, which no wall may stop. */
function OwnWork({ options: { client, backend = "" }, pod, isServing, share }: OwnWorkProps): ReactNode {
  if (client === undefined) return null;
  const { y } = pod;
  const left = 36;
  const right = 2 * pod.x - left;
  const points = [left + 28, pod.x, right - 24].map((x) => ({ x, y }));
  return (
    <>
      <Trail points={isServing ? points : points.slice(0, 2)} share={during(share, ...TIMES.request)} />
      {isServing ? <Trail points={points.toReversed()} share={during(share, ...TIMES.reply)} isReply /> : null}
      <Laptop x={left} y={y} scale={0.9} />
      <Label x={left} y={y + 29}>
        {client.label}
      </Label>
      <ResultBadge x={left + 16} y={y - 17} isGood={isServing} scale={during(share, ...TIMES.result)} />
      <Named name={backend}>
        <Pod x={right} y={y} radius={18} color="currentColor" />
        <Label x={right} y={y + 29}>
          {backend}
        </Label>
      </Named>
    </>
  );
}
