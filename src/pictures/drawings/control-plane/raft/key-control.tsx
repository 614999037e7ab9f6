import type { ReactNode } from "react";
import type { DrawingProps, Target } from "../../contract.ts";
import { pressable } from "../../kit/pressable.ts";
import { INK, Label } from "../../kit/strokes.tsx";

export type Clicks = Pick<DrawingProps<unknown>, "onClick" | "clickOf">;

interface Props {
  readonly target: Target;
  readonly clicks: Clicks;
  /** Its visible text, with which its name must begin for voice control. */
  readonly text?: string;
  readonly children: ReactNode;
}

/** Is drawn only if a click on it would type a command. */
export function KeyControl({ target, clicks: { onClick, clickOf }, text = "", children }: Props): ReactNode {
  const command = clickOf?.(target);
  const press = (): void => onClick(target);
  return command === undefined ? null : (
    <g
      {...pressable(`${text} ${command}`.trim(), false, press)}
      aria-pressed={undefined}
      cursor="pointer"
      onClick={press}
    >
      <title>{command}</title>
      {children}
    </g>
  );
}

interface ButtonProps extends Required<Omit<Props, "children">> {
  readonly y: number;
  readonly fill?: string;
}

export function KeyButton({ y, fill = INK.act, ...control }: ButtonProps): ReactNode {
  return (
    <KeyControl {...control}>
      <rect className="drawing-knob" x={-42} y={y - 13} width={84} height={26} rx={13} fill={fill} />
      <Label x={0} y={y} font="bold" ink="var(--on-act)">
        {control.text}
      </Label>
    </KeyControl>
  );
}
