import type { ReactNode } from "react";
import { labClusterText } from "../../text/lab-cluster.ts";
import type { Point } from "../../views/geometry.ts";
import { LINE, widthOf } from "../kit/fit.ts";
import { Glyph } from "../kit/glyph.tsx";
import { Icon } from "../kit/icons.tsx";
import { vertical } from "../kit/lines.ts";
import { inkOf } from "../kit/parts.tsx";
import { Badge } from "../kit/shapes.tsx";
import { INK, Label, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Cause, ComponentMark } from "./reader.ts";

export function Station({
  component,
  radius,
  ...point
}: Point & { readonly component: ComponentMark; readonly radius: number }): ReactNode {
  const { name, state } = component;
  const ink = { up: INK.act, down: INK.bad, unknown: INK.quiet }[state];
  const corner = { x: point.x + radius * 0.8, y: point.y - radius * 0.6 };
  return (
    <g color={ink}>
      <circle
        cx={point.x}
        cy={point.y}
        r={radius}
        fill={state === "up" ? "var(--act-soft)" : INK.paper}
        stroke="currentColor"
        strokeWidth={2}
        strokeDasharray={state === "down" ? "4 5" : undefined}
      />
      <Glyph name={name} {...point} scale={radius / 14} />
      {state === "unknown" ? (
        <>
          <circle cx={corner.x} cy={corner.y} r={8.5} fill={INK.quiet} />
          <Label {...corner} font="bold" ink={INK.paper}>
            ?
          </Label>
        </>
      ) : (
        <Badge kind={state === "up" ? "check" : "power"} {...corner} scale={0.9} color={inkOf(state === "up")} />
      )}
    </g>
  );
}

interface SignProps extends Point {
  readonly cause: Cause;
  readonly bottom: number;
  /** The edges of its tray. */
  readonly span: readonly [number, number];
}

const SIGN = { height: 38, iconRoom: 34 };

/** Hangs below the barrier, with the file that is missing. */
export function CauseSign({ cause: { kind, text }, x, y, bottom, span: [from, to] }: SignProps): ReactNode {
  const title = labClusterText[`cause.${kind}`]();
  const signWidth = Math.min(to - from - 16, Math.max(widthOf(title, "bold"), widthOf(text)) + SIGN.iconRoom + 6);
  const left = Math.max(from + 8, Math.min(to - signWidth - 8, x - signWidth / 2));
  const middle = Math.min(y + 24 + SIGN.height / 2, bottom - SIGN.height / 2 - 1);
  const line = { x: left + SIGN.iconRoom, room: signWidth - SIGN.iconRoom - 2, anchor: "start" } as const;
  const isFile = kind === "noFile" || kind === "noManifest";
  return (
    <g color={INK.bad}>
      <Wire points={vertical(x, y, middle)} width={1.5} />
      <rect
        x={left}
        y={middle - SIGN.height / 2}
        width={signWidth}
        height={SIGN.height}
        rx={6}
        fill={INK.paper}
        stroke="currentColor"
        strokeWidth={1.5}
      />
      <Icon
        kind={isFile ? "file" : "power"}
        x={left + SIGN.iconRoom / 2}
        y={middle}
        scale={0.8}
        look={isFile ? "dashed" : "outline"}
      />
      <Text {...line} y={text === "" ? middle : middle - LINE / 2} text={title} font="bold" />
      <Text {...line} y={middle + LINE / 2} text={[text, text.replace(/.*(?=\/.)/, "…")]} ink={INK.plain} />
    </g>
  );
}
