import type { ReactNode } from "react";
import { valueAt } from "../../../../runtime/protocol/series.ts";
import { type Curve, type Point, pointAlong } from "../../../views/geometry.ts";
import { Request } from "../../kit/shapes/shapes.tsx";
import { receiverOf } from "./condition.ts";
import type { Replica } from "./pods.ts";
import type { ReplicaStory } from "./story.ts";

interface Props {
  readonly data: ReplicaStory;
  readonly toService: readonly Curve[];
  readonly toPod: (pod: Replica) => readonly Curve[];
  readonly share: number;
}

/** The shares of the run that a dot takes for each of its two legs, and that a cross stays. */
const LEG = 0.03;
const BOUNCE = 0.04;
const DOTS_MAX = 160;
/** A cross bounces up from a Pod, and drops back from a Service that has no endpoint. */
const BOUNCES = {
  pod: { start: { x: 0, y: -6 }, travel: { x: 0, y: -24 }, spread: 34 },
  service: { start: { x: -8, y: 0 }, travel: { x: -14, y: 40 }, spread: -12 },
};
/** Successive crosses take these shares of the spread, so that they do not cover each other. */
const SCATTER = [-1, 0.4, -0.4, 1, 0.2, -0.6, 0.8, 0, -0.8, 0.6, -0.2];

/** Requests in flight. Each arrives at the moment at which the engine counts it. */
export function Traffic({ data, toService, toPod, share }: Props): ReactNode {
  const stride = Math.ceil(data.requests.length / DOTS_MAX);
  return data.requests.map((request, index) => {
    const { at, outcome } = request;
    if (index % stride !== 0 || share > at + BOUNCE) return null;
    const pod = receiverOf(data, request);
    const legs = pod === undefined ? [toService] : [toService, toPod(pod)];
    if (share >= at) {
      if (outcome === "served") return null;
      const end = pointAlong(legs.flat(), 1);
      return <Cross key={index} end={end} off={pod ? "pod" : "service"} age={(share - at) / BOUNCE} index={index} />;
    }
    const legsDone = legs.length - (at - share) / LEG;
    const leg = legs[Math.floor(legsDone)];
    // A dot is slower than its request, and must not set out on a line that is not in use yet.
    const isInUse = leg === toService || valueAt(pod?.endpoint ?? [], share) === "ready";
    return leg !== undefined && isInUse ? <Request key={index} {...pointAlong(leg, legsDone % 1)} /> : null;
  });
}

interface CrossProps {
  readonly end: Point;
  readonly off: keyof typeof BOUNCES;
  /** From 0 to 1, when it has faded. */
  readonly age: number;
  readonly index: number;
}

function Cross({ end, off, age, index }: CrossProps): ReactNode {
  const { start, travel, spread } = BOUNCES[off];
  const x = end.x + start.x + age * (travel.x + spread * (SCATTER[index % SCATTER.length] ?? 0));
  const y = end.y + start.y + age * travel.y;
  const path = `M${x.toFixed(1)} ${y.toFixed(1)}m-4-4l8 8m0-8l-8 8`;
  return <path className="replicas-cross" strokeWidth={2.6} opacity={(1 - age ** 3).toFixed(2)} d={path} />;
}
