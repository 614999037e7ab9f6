import type { ReactNode } from "react";
import { Canvas } from "./canvas.tsx";
import { cylinderPaths } from "../shapes/shapes.tsx";
import "./sheet.css";

const WIDTH_MAX = 760;

interface SheetProps {
  readonly height: number;
  /** Its text is gray and centered, and its shapes have no fill, unless a class says otherwise. */
  readonly isMuted?: boolean;
  readonly controls?: (width: number) => ReactNode;
  readonly children: (width: number) => ReactNode;
}

/** The canvas for the shapes of this directory, and for the `sheet-` classes, which paint with the nearest `--name-color`. */
export function Sheet({ isMuted = false, ...props }: SheetProps): ReactNode {
  return <Canvas className={isMuted ? "drawing-sheet sheet-muted" : "drawing-sheet"} widthMax={WIDTH_MAX} {...props} />;
}

export function DiskShape({ rx, ry }: Readonly<Record<"rx" | "ry", number>>): ReactNode {
  return cylinderPaths(rx, ry).map((path) => <path key={path} className="sheet-outline" d={path} />);
}
