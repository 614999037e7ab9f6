// The text, lines and moving dots of a drawing.
import type { ReactNode } from "react";
import { type Box, interpolate, type Point } from "../../../views/geometry.ts";
import { widthOf } from "../layout/fit.ts";
import { progress } from "../layout/motion.ts";
import { Request } from "./shapes.tsx";

/** The shares of the run in which scenes change, and the share of each change for which its result stands still. */
const SCENES = [0.1, 0.92] as const;
const SCENE_REST = 0.1;
export const INK = {
  plain: "var(--ink)",
  quiet: "var(--quiet)",
  edge: "var(--edge)",
  paper: "var(--surface)",
  act: "var(--act)",
  good: "var(--good)",
  bad: "var(--bad)",
  wait: "var(--wait)",
  cable: "var(--sheet-teal)",
} as const;

interface SceneChange<Scene> {
  readonly before: Scene | undefined;
  readonly scene: Scene | undefined;
  /** The progress from `before` to `scene`. */
  readonly step: number;
}

/** Gives each change between scenes the same time, however long it took in the simulation. */
export function sceneAt<Scene>(scenes: readonly Scene[], share: number): SceneChange<Scene> {
  const position = progress(share, ...SCENES) * (scenes.length - 1);
  const index = Math.ceil(position);
  return {
    before: scenes[Math.max(0, index - 1)],
    scene: scenes[index],
    step: progress(position, index - 1, index - SCENE_REST),
  };
}

export interface LabelProps extends Point {
  readonly children: ReactNode;
  readonly anchor?: "start" | "middle" | "end";
  readonly font?: "code" | "bold";
  readonly ink?: string | undefined;
  readonly opacity?: number;
  readonly isStruck?: boolean;
  /** A wider text is condensed. */
  readonly room?: number;
}

/** From the middle of a line of text down to its baseline. */
export const BASELINE = 4.5;
/** The share of its room that a condensed text fills. Other texts leave as much free, because `widthOf` is generous. */
const CONDENSED_FILL = 0.93;

/** `y` is the middle of the text. */
export function Label({
  x,
  y,
  children,
  anchor = "middle",
  font,
  ink,
  opacity = 1,
  isStruck = false,
  room = Infinity,
}: LabelProps): ReactNode {
  const isCondensed = typeof children === "string" && children !== "" && widthOf(children, font) > room;
  return opacity === 0 ? null : (
    <text
      x={x}
      y={y + BASELINE}
      textAnchor={anchor}
      className={font && `drawing-${font}`}
      color={ink}
      opacity={opacity}
      textDecoration={isStruck ? "line-through" : undefined}
      {...(isCondensed && { textLength: room * CONDENSED_FILL, lengthAdjust: "spacingAndGlyphs" })}
    >
      {children}
    </text>
  );
}

/** The first part of a line through the points. */
export function leadingPart(points: readonly Point[], share: number): readonly Point[] {
  const lengths = points.map(({ x, y }, index) =>
    Math.hypot(x - (points[index - 1]?.x ?? x), y - (points[index - 1]?.y ?? y)),
  );
  let rest = share * lengths.reduce((sum, length) => sum + length, 0);
  for (const [index, point] of points.entries()) {
    const length = lengths[index] ?? 0;
    if (length > rest)
      return [...points.slice(0, index), interpolate(points[index - 1] ?? point, point, rest / length)];
    rest -= length;
  }
  return points;
}

interface WireProps {
  readonly points: readonly Point[];
  readonly share?: number;
  readonly ink?: string | undefined;
  readonly width?: number;
  readonly isDashed?: boolean;
}

export function Wire({ points, share = 1, ink, width = 2.5, isDashed = false }: WireProps): ReactNode {
  const drawn = leadingPart(points, share).map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`);
  return share === 0 ? null : (
    <polyline
      className="sheet-stroke"
      points={drawn.join(" ")}
      color={ink}
      strokeWidth={width}
      strokeDasharray={isDashed ? "2 6" : undefined}
    />
  );
}

/** By default, it is wide enough for a request and its reply to run side by side within it. */
export function Cable({
  width = 20,
  ink = "color-mix(in srgb, var(--edge) 30%, var(--surface))",
  ...wire
}: WireProps): ReactNode {
  return <Wire {...wire} width={width} ink={ink} />;
}

/** A request on its way along the points. */
export function Dot({ points, share = 1, ink }: WireProps): ReactNode {
  const at = leadingPart(points, share).at(-1);
  if (at === undefined || share === 0 || share === 1) return null;
  return <Request {...at} radius={9} color={ink ?? "currentColor"} />;
}

interface SwitchProps extends Box {
  readonly control: string | undefined;
  readonly value: unknown;
  readonly onSet: ((control: string, value: unknown) => void) | undefined;
}

/** An area that sets a control when it is clicked. */
export function Switch({ x, y, width, height, control, value, onSet }: SwitchProps): ReactNode {
  if (control === undefined || onSet === undefined) return null;
  return (
    <path
      className="sheet-switch"
      data-control={control}
      d={`M${x} ${y}h${width}v${height}h${-width}Z`}
      onClick={() => onSet(control, value)}
    />
  );
}
