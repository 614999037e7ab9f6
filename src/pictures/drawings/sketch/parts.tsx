// Draws one part of a diagram, with its caption.
import type { ReactNode } from "react";
import { phraseText, sketchText } from "../../text/sketch.ts";
import { type Box, centerOf, clamp } from "../../views/geometry.ts";
import { CoverBadge, Covered } from "../kit/controls/covered.tsx";
import { wrapTightly } from "../kit/layout/fit.ts";
import { Pod, ResultBadge } from "../kit/shapes/shapes.tsx";
import { INK, Label } from "../kit/shapes/strokes.tsx";
import { Text } from "../kit/shapes/text.tsx";
import { GlyphShape, inkOf, Painted, tint } from "./glyphs.tsx";
import type { Color, Part } from "./model.ts";
import { LINE_HEIGHT, type PlacedPart } from "./part-layout.ts";

export function colorOfPart({ color = "blue", look }: Part): Color {
  return look === "dashed" ? "gray" : color;
}

const BADGE = { fullSizeHeight: 48, scaleMin: 0.6, scaleMax: 0.95, insetX: 2, insetY: 3 };
const CAPTION_GAP = { left: 5, right: 7 };
const SLAB_EDGE = 2;

/** `verdict` grows from 0 to 1 as its badge appears. */
export function PartFigure({ placed, verdict }: { readonly placed: PlacedPart; readonly verdict: number }): ReactNode {
  const { part, body } = placed;
  const { tone } = part;
  const scale = clamp(body.height / BADGE.fullSizeHeight, BADGE.scaleMin, BADGE.scaleMax);
  const corner = { x: body.x + body.width - BADGE.insetX, y: body.y + BADGE.insetY };
  const isRed = tone === "bad" && (part.look === "dashed" || placed.side === "inside");
  return (
    <>
      <Painted paint={isRed ? "bad" : colorOfPart(part)}>
        <Body placed={placed} />
      </Painted>
      <Caption placed={placed} />
      {part.shape !== "gauge" && <CoverBadge x={body.x + BADGE.insetX} y={corner.y} cover={part.cover} />}
      {tone === "good" || tone === "bad" ? (
        <ResultBadge {...corner} isGood={tone === "good"} scale={scale * verdict} />
      ) : null}
    </>
  );
}

function Body({ placed: { part, body, side } }: { readonly placed: PlacedPart }): ReactNode {
  const { shape, look } = part;
  if (shape === "slab" || side === "inside") return <Slab box={body} isAbsent={look === "dashed"} />;
  if (shape === "page" || shape === "dashboard") return <Page part={part} box={body} />;
  if (shape === "gauge") return <Gauge part={part} box={body} />;
  if (shape === "pods") return <Pods part={part} box={body} />;
  return <GlyphShape {...centerOf(body)} glyph={shape} radius={body.height / 2} look={look} />;
}

function Caption({ placed }: { readonly placed: PlacedPart }): ReactNode {
  const { part, body, outer, side, names, notes, room } = placed;
  const lines = [...names, ...notes];
  const middle = centerOf(body);
  const height = lines.length * LINE_HEIGHT;
  const top = side === "below" ? outer.y + outer.height - height : middle.y - height / 2;
  const places = {
    below: { x: middle.x, anchor: "middle" },
    inside: { x: middle.x, anchor: "middle" },
    left: { x: body.x - CAPTION_GAP.left, anchor: "end" },
    right: { x: body.x + body.width + CAPTION_GAP.right, anchor: "start" },
  } as const;
  return lines.map((line, index) => {
    const style = index < names.length ? ({ font: "bold", ink: INK.plain } as const) : { ink: inkOf(part.tone) };
    return (
      <Label key={index} {...places[side]} y={top + (index + 0.5) * LINE_HEIGHT} room={room} {...style}>
        {line}
      </Label>
    );
  });
}

function Slab({ box, isAbsent }: { readonly box: Box; readonly isAbsent: boolean }): ReactNode {
  return (
    <g stroke="currentColor" strokeWidth={1.5} strokeDasharray={isAbsent ? "3 4" : undefined}>
      {isAbsent ? null : <rect {...box} y={box.y + SLAB_EDGE} rx={6} fill="currentColor" />}
      <rect {...box} height={box.height - SLAB_EDGE} rx={6} fill={isAbsent ? INK.paper : tint(13)} />
    </g>
  );
}

const TITLE_BAR = 12;
const PAGE = { textPadding: 5, graphPadding: 8 };
/** The heights of a dashboard's graph, which stands for any data. */
const GRAPH = [0.3, 0.5, 0.4, 0.75, 0.55, 0.65, 0.35, 0.6, 0.85];

/** A browser's window. A dashboard without a text shows a graph. */
function Page({ part, box }: { readonly part: Part; readonly box: Box }): ReactNode {
  const { x, y, width, height } = box;
  const room = height - TITLE_BAR;
  const linesMax = Math.max(1, Math.floor(room / LINE_HEIGHT));
  const textWidth = width - 2 * PAGE.textPadding;
  const lines = wrapTightly(phraseText(part.text), textWidth, linesMax);
  const graph = GRAPH.map((value, index) => [
    x + PAGE.graphPadding + (index * (width - 2 * PAGE.graphPadding)) / (GRAPH.length - 1),
    y + height - value * room,
  ]);
  return (
    <>
      <rect {...box} rx={6} fill={INK.paper} stroke={INK.plain} strokeWidth={1.5} />
      <path d={`M${x} ${y + TITLE_BAR}h${width}`} stroke={INK.plain} />
      <path d={`M${x + 8} ${y + 6.5}h0m6 0h0m6 0h0`} stroke={INK.edge} strokeWidth={3.5} />
      {part.shape === "dashboard" && lines.length === 0 ? (
        <polyline points={graph.join(" ")} fill="none" stroke="currentColor" strokeWidth={2.5} />
      ) : null}
      {lines.map((line, index) => (
        <Label
          key={index}
          x={x + width / 2}
          room={textWidth}
          y={y + TITLE_BAR + room / 2 + (index - (lines.length - 1) / 2) * LINE_HEIGHT}
          ink={part.tone === "bad" ? INK.bad : INK.plain}
        >
          {line}
        </Label>
      ))}
    </>
  );
}

/** The first two are shares of the box's height, and the others of the radius. */
const DIAL = { radius: 0.56, pivot: 0.8, needle: 0.75, tickFrom: 0.78, tickTo: 1.25 };

/** A dial, whose needle is the level and whose tick is the target. */
function Gauge({ part: { level = {}, cover }, box }: { readonly part: Part; readonly box: Box }): ReactNode {
  const radius = box.height * DIAL.radius;
  const x = box.x + box.width / 2;
  const y = box.y + box.height * DIAL.pivot;
  const pointAt = (share: number, distance: number): string => {
    const angle = Math.PI * clamp(share, 0, 1);
    return `${(x - distance * Math.cos(angle)).toFixed(1)} ${(y - distance * Math.sin(angle)).toFixed(1)}`;
  };
  const arcTo = (share: number): string => `M${pointAt(0, radius)}A${radius} ${radius} 0 0 1 ${pointAt(share, radius)}`;
  const { value, target } = level;
  return (
    <g fill="none" strokeWidth={radius / 3.5} strokeLinecap="butt">
      <path d={arcTo(1)} stroke="var(--line)" />
      {value === undefined ? (
        <Covered cover={cover}>
          <Label x={x} y={y - radius / 4} font="bold" ink={INK.plain}>
            ?
          </Label>
        </Covered>
      ) : (
        <>
          <path d={arcTo(value)} stroke="currentColor" />
          <path
            d={`M${x} ${y}L${pointAt(value, DIAL.needle * radius)}`}
            stroke={INK.plain}
            strokeWidth={2.5}
            strokeLinecap="round"
          />
        </>
      )}
      {target === undefined ? null : (
        <path
          d={`M${pointAt(target, DIAL.tickFrom * radius)}L${pointAt(target, DIAL.tickTo * radius)}`}
          stroke={INK.plain}
          strokeWidth={2}
        />
      )}
    </g>
  );
}

const PODS_MAX = 12;
const POD_LINE_COUNTS = [1, 2, 3];
const MORE_LABEL_LIFT = 6;

function Pods({ part: { looks = [] }, box }: { readonly part: Part; readonly box: Box }): ReactNode {
  const shown = looks.length === 0 ? (["dashed"] as const) : looks.slice(0, PODS_MAX);
  const stepIn = (lines: number): number => Math.min(box.height / lines, box.width / Math.ceil(shown.length / lines));
  const lines = POD_LINE_COUNTS.reduce((best, count) => (stepIn(count) > stepIn(best) ? count : best));
  const [step, perLine] = [stepIn(lines), Math.ceil(shown.length / lines)];
  const middle = centerOf(box);
  return (
    <>
      {shown.map((look, index) => (
        <Pod
          key={index}
          x={middle.x + ((index % perLine) - (perLine - 1) / 2) * step}
          y={middle.y + (Math.floor(index / perLine) - (lines - 1) / 2) * step}
          radius={step / 2}
          look={look}
          color="currentColor"
        />
      ))}
      {looks.length > PODS_MAX ? (
        <Text
          x={middle.x}
          y={box.y - MORE_LABEL_LIFT}
          ink={INK.quiet}
          text={sketchText.more({ count: looks.length - PODS_MAX })}
          room={box.width}
        />
      ) : null}
    </>
  );
}
