import type { ReactNode } from "react";
import type { FigureHandle } from "../../contract.ts";
import { widthOf } from "../layout/fit.ts";
import { INK, Label } from "../shapes/strokes.tsx";

interface Props {
  readonly handle: FigureHandle;
  readonly xOf: (value: number) => number;
  readonly y: number;
  /** Of the picture. */
  readonly width: number;
}

/** For a rail with one good stop and no bracket: writes that stop's result, for readers who leave the handle alone. */
export function GoodStop({ handle, xOf, y, width }: Props): ReactNode {
  const stop = handle.stops.find(({ tone }) => tone === "good");
  if (stop === undefined) return null;
  const x = Math.min(xOf(stop.value), width - widthOf(stop.text, "bold", "large") / 2);
  return (
    <Label x={x} y={y} font="bold" ink={INK.good}>
      {stop.text}
    </Label>
  );
}
