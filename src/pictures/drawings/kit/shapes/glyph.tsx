import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { placeAt } from "./shapes.tsx";
import { ICONS } from "./symbols.ts";

/** One of the figures' symbols for a component or a machine, in the current color. */
export function Glyph({
  name,
  scale,
  ...point
}: Point & { readonly name: keyof typeof ICONS; readonly scale: number }): ReactNode {
  return <path className="sheet-stroke" d={ICONS[name]} transform={placeAt(point, scale)} strokeWidth={2 / scale} />;
}
