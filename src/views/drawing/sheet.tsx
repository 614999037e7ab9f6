import type { ReactNode } from "react";
import { Canvas } from "./canvas.tsx";
import { cylinderPaths } from "./shapes.tsx";
import "./sheet.css";

interface SheetProps {
  readonly height: number;
  readonly children: (width: number) => ReactNode;
}

/** A canvas on which the `sheet-` classes paint with the nearest `--name-color`. */
export function Sheet(props: SheetProps): ReactNode {
  return <Canvas className="drawing-sheet" widthMax={820} {...props} />;
}

export function DiskShape({ rx, ry }: Readonly<Record<"rx" | "ry", number>>): ReactNode {
  return cylinderPaths(rx, ry).map((path) => <path key={path} className="sheet-outline" d={path} />);
}
