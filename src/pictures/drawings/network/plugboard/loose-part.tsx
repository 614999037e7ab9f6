// A part that the reader drags from a shelf into its place, or back. A tap or a key moves it too.
import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { pressable } from "../../kit/controls/pressable.ts";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { useDrag } from "../../kit/controls/use-drag.ts";

/** A pointer that moves less than this has tapped. */
const TAP_DISTANCE = 6;

type Places = Readonly<Record<"loose" | "fitted", Point>>;

interface Props {
  readonly label: string;
  readonly places: Places;
  readonly isFitted: boolean;
  readonly onFit: (isFitted: boolean) => void;
  /** Marks its place while it is held. */
  readonly glow: ReactNode;
  readonly children: ReactNode;
}

/** A part that is dropped goes to the nearer of its two places. */
export function isFittedAfter({ loose, fitted }: Places, isFitted: boolean, shift: Point): boolean {
  if (Math.hypot(shift.x, shift.y) < TAP_DISTANCE) return !isFitted;
  const from = isFitted ? fitted : loose;
  const distanceTo = ({ x, y }: Point): number => Math.hypot(from.x + shift.x - x, from.y + shift.y - y);
  return distanceTo(fitted) < distanceTo(loose);
}

export function LoosePart({ label, places, isFitted, onFit, glow, children }: Props): ReactNode {
  const { shift, handlers } = useDrag({ onDrop: (moved) => onFit(isFittedAfter(places, isFitted, moved)) });
  const { x, y } = isFitted ? places.fitted : places.loose;
  return (
    <>
      {shift && <g transform={placeAt(places.fitted)}>{glow}</g>}
      <g
        transform={placeAt({ x: x + (shift?.x ?? 0), y: y + (shift?.y ?? 0) })}
        cursor={shift === undefined ? "grab" : "grabbing"}
        {...pressable(label, isFitted, () => onFit(!isFitted))}
        {...handlers}
      >
        {children}
      </g>
    </>
  );
}
