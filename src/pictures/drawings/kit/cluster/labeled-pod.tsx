import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { Pod, type PodLook } from "../shapes/shapes.tsx";
import { INK, Label } from "../shapes/strokes.tsx";

interface Props extends Point {
  readonly name: string;
  readonly radius: number;
  readonly look?: PodLook;
  /** How far it has appeared, from 0 to 1. */
  readonly presence?: number;
}

/** A Pod in the current color, with its name inside. */
export function LabeledPod({ name, radius, look = "solid", presence = 1, ...point }: Props): ReactNode {
  return (
    <>
      <Pod {...point} radius={radius * presence} look={look} color="currentColor" isLabeled />
      <Label {...point} font="bold" ink={look === "solid" ? INK.paper : undefined} opacity={presence}>
        {name}
      </Label>
    </>
  );
}
