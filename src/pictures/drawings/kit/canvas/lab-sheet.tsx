import "./sheet.css";
import type { ReactNode } from "react";
import type { Size } from "../../../views/geometry.ts";
import { Svg } from "./canvas.tsx";

interface Props {
  /** The picture in words. */
  readonly description: string;
  readonly size: Size;
  readonly children: ReactNode;
}

/** The SVG of a lab's drawing, in which one unit is one pixel. */
export function LabSheet({ description, size, children }: Props): ReactNode {
  return (
    <div role="img" aria-label={description}>
      <Svg className="drawing-sheet" width={size.width} height={size.height} isNarrow aria-hidden>
        {children}
      </Svg>
    </div>
  );
}
