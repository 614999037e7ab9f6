import type { ReactNode } from "react";
import type { Point, Size } from "../../../views/geometry.ts";

interface Props extends Point, Size {
  readonly ink?: string;
  readonly fill?: string;
  readonly strokeWidth?: number;
}

/** A Service is a capsule, centered on its point. The drawing writes its name on it. */
export function ServiceCapsule(props: Props): ReactNode {
  const { x, y, width, height, ink = "var(--ink)", fill = "var(--surface)", strokeWidth = 1.5 } = props;
  const box = { x: x - width / 2, y: y - height / 2, width, height };
  return <rect {...box} rx={height / 2} fill={fill} stroke={ink} strokeWidth={strokeWidth} />;
}
