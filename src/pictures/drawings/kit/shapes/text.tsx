import type { ReactNode } from "react";
import { fitTightly, type Font } from "../layout/fit.ts";
import { Label, type LabelProps } from "./strokes.tsx";

export interface TextProps extends Omit<LabelProps, "children" | "font"> {
  /** From the longest wording to the shortest. */
  readonly text: string | readonly string[];
  readonly room: number;
  readonly font?: Font | undefined;
}

/** A label that fits its room. */
export function Text({ text, room, font = "sans", ...label }: TextProps): ReactNode {
  return (
    <Label {...label} room={room} {...(font !== "sans" && { font })}>
      {fitTightly([text].flat(), room, font)}
    </Label>
  );
}
