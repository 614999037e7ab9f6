import type { ReactNode } from "react";
import { valueAt } from "../../session/series.ts";
import { type Curve, pointAlong } from "../../views/geometry.ts";
import { Request } from "../kit/shapes.tsx";
import type { ReplicaStory } from "./story.ts";

interface Props {
  readonly data: ReplicaStory;
  readonly toService: Curve;
  /** The line from the Service to each Pod, in the order of the Pods. */
  readonly toPods: readonly (readonly Curve[])[];
  readonly share: number;
}

/** The shares of the run that a dot takes for each of its two legs, and that a cross stays. */
const LEG = 0.03;
const BOUNCE = 0.04;
const DOTS_MAX = 160;

/** Requests in flight. Each arrives at the moment at which the engine counts it. */
export function Traffic({ data: { requests, pods }, toService, toPods, share }: Props): ReactNode {
  const stride = Math.ceil(requests.length / DOTS_MAX);
  return requests.map(([at, pod, outcome], index) => {
    const onward = toPods[pod];
    const legs = onward === undefined ? [[toService]] : [[toService], onward];
    const traveled = legs.length + (share - at) / LEG;
    if (index % stride !== 0 || traveled < 0 || share > at + BOUNCE) return null;
    if (share < at) {
      // A dot is slower than its request, and must not set out on a line that is not in use yet.
      if (traveled >= 1 && valueAt(pods[pod]?.endpoint ?? [], share) !== "ready") return null;
      const { x, y } = pointAlong(legs[Math.floor(traveled)] ?? [], traveled % 1);
      return <Request key={index} x={x} y={y} />;
    }
    if (outcome === "served") return null;
    const age = (share - at) / BOUNCE;
    const end = pointAlong(onward ?? [toService], 1);
    // Crosses scatter, so that they do not cover each other.
    const scatter = ((index * 7) % 11) / 5 - 1;
    const x = end.x + (onward === undefined ? -8 - age * (14 + 12 * scatter) : 34 * age * scatter);
    const y = end.y + (onward === undefined ? 40 * age : -6 - 24 * age);
    return (
      <path
        key={index}
        className="replicas-cross"
        strokeWidth={2.6}
        opacity={(1 - age ** 3).toFixed(2)}
        d={`M${x.toFixed(1)} ${y.toFixed(1)}m-4-4l8 8m0-8l-8 8`}
      />
    );
  });
}
