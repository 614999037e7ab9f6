// The Pods, each where it waits or runs.
import type { CSSProperties, ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { Expression, type Mood } from "../../kit/cluster/face.tsx";
import { Pod, type PodLook } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { SwitchboardPod, SwitchboardScene } from "./layout.ts";

const LOOKS: Readonly<Record<SwitchboardPod["stage"], readonly [PodLook, Mood, ink: string]>> = {
  unscheduled: ["outline", "waiting", INK.act],
  bound: ["outline", "waiting", INK.act],
  running: ["solid", "delighted", INK.paper],
  dead: ["failing", "dead", INK.bad],
  terminating: ["dashed", "waiting", INK.act],
};
const NOTE_ROOM = 90;
/** In radii. With it, each waiting Pod and its name are between the lines of two components. */
const QUEUE_SHIFT = 1.1;

export function BoardPods({ board, layout: { queues, seats, radius, isFlat } }: SwitchboardScene): ReactNode {
  const unscheduled = board.pods.filter(({ node }) => node === undefined).slice(0, board.show === "workers" ? 2 : 1);
  const elsewhere = board.pods.find(
    ({ node }) => node !== undefined && board.workers.every(({ name }) => name !== node),
  );
  const toScheduler = [queues.created, queues.unscheduled];
  const slot = radius * 0.56;
  // A Pod that waits for a disguised scheduler is at the picture's right edge.
  const side = queues.unscheduled.x > queues.created.x ? -1 : 1;
  const queueX = queues.unscheduled.x + (board.show === "workers" ? QUEUE_SHIFT * radius : 0);
  const noteY = board.show === "workers" ? -slot * 0.6 : 0;
  const traveller = (pod: SwitchboardPod | undefined, way: readonly Point[], note?: string, size = radius): ReactNode =>
    pod && (
      <g
        key={pod.name}
        className="switchboard-pod"
        data-new={board.desired > 0 && !board.firstPods.includes(pod.name)}
        style={travelAlong(way)}
      >
        <PodFigure stage={pod.stage} radius={size * (note === undefined ? 0.92 : 0.78)} />
        {note !== undefined && !isFlat && (
          <Text
            x={side * radius}
            y={noteY}
            anchor={side < 0 ? "end" : "start"}
            font="bold"
            text={note}
            room={NOTE_ROOM}
          />
        )}
        {board.show === "workers" && pod.stage !== "running" && !isFlat && (
          <CpuSlots
            {...(note === undefined ? { x: -slot, y: radius * 1.5 } : { x: radius, y: slot * 0.6 })}
            size={slot}
            total={pod.cpus}
            taken={0}
            own={pod.cpus}
          />
        )}
      </g>
    );
  // With the keys in one list, a Pod slides from each place to the next.
  return [
    ...seats.map(({ pod, door, x, y, radius: size }) =>
      traveller(pod, [...toScheduler, door, pod?.stage === "bound" ? door : { x, y }], undefined, size),
    ),
    ...unscheduled.map((pod, index) =>
      traveller(
        pod,
        [queues.created, { ...queues.unscheduled, x: queueX + index * (queues.created.x - queues.unscheduled.x) }],
        board.show === "workers" ? pod.name : pod.status,
      ),
    ),
    traveller(elsewhere, [queues.elsewhere], elsewhere?.node),
  ];
}

/** The components need only milliseconds, so a new Pod retraces its way once it has appeared. */
function travelAlong(way: readonly Point[]): CSSProperties {
  const stops = way.map(({ x, y }) => `${x}px ${y}px`);
  const legs = [0, 1, 2].map((index) => [`--stop-${index}`, stops[index] ?? stops.at(-1)] as const);
  return { ...Object.fromEntries(legs), translate: stops.at(-1) };
}

export function PodFigure({ stage, radius }: Pick<SwitchboardPod, "stage"> & { readonly radius: number }): ReactNode {
  const [look, mood, ink] = LOOKS[stage];
  return (
    <>
      <Pod x={0} y={0} radius={radius} look={look} isLabeled />
      <Expression x={0} y={0} radius={radius * 0.8} mood={mood} ink={ink} />
    </>
  );
}

interface SlotProps extends Point {
  readonly size: number;
  readonly total: number;
  readonly taken: number;
  /** Those of the application's Pod. */
  readonly own: number;
}

const SLOTS_MAX = 4;

/** A square for each CPU, which is filled if it is requested. */
export function CpuSlots({ x, y, size, total, taken, own }: SlotProps): ReactNode {
  const inkOf = (index: number): string => (index < taken ? INK.quiet : INK.act);
  return Array.from({ length: Math.min(SLOTS_MAX, Math.ceil(total)) }, (_, index) => (
    <rect
      key={index}
      x={x + index * (size + 2)}
      y={y - size / 2}
      width={size}
      height={size}
      rx={2}
      fill={index < taken + own ? inkOf(index) : INK.paper}
      stroke={INK.quiet}
    />
  ));
}
