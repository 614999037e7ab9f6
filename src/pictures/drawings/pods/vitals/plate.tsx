import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { Label } from "../../general/lanes/parts.tsx";
import { LINE, widthOf } from "../../kit/layout/fit.ts";

/** A label that bolts and arrows pass behind. */
export function Plate({ x, y, text }: Point & { readonly text: string }): ReactNode {
  const width = widthOf(text, "bold", "large");
  return (
    <>
      <path d={`M${x - width / 2} ${y - LINE / 2}h${width}v${LINE}h${-width}Z`} fill="var(--surface)" />
      <Label x={x} y={y} text={text} />
    </>
  );
}
