import type { ReactNode } from "react";
import type { Target } from "../../contract.ts";
import { Clickable, type Clicks } from "../../kit/controls/clickable.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";

interface Props {
  readonly target: Target;
  readonly clicks: Clicks;
  readonly text: string;
  readonly y: number;
  readonly fill?: string;
}

export function KeyButton({ y, fill = INK.act, ...control }: Props): ReactNode {
  return (
    <Clickable {...control}>
      <rect className="drawing-knob" x={-42} y={y - 13} width={84} height={26} rx={13} fill={fill} />
      <Label x={0} y={y} font="bold" ink="var(--on-act)">
        {control.text}
      </Label>
    </Clickable>
  );
}
