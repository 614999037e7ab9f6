import type { ReactNode } from "react";
import type { DrawingProps, Target } from "../../contract.ts";
import { pressable } from "./pressable.ts";

export type Clicks = Pick<DrawingProps<unknown>, "onClick" | "clickOf">;

interface Props {
  readonly target: Target;
  readonly clicks: Clicks;
  /** Its visible text, with which its name must begin for voice control. */
  readonly text?: string;
  readonly children: ReactNode;
}

/** Is drawn only if a click on it would type a command. */
export function Clickable({ target, clicks: { onClick, clickOf }, text = "", children }: Props): ReactNode {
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
