// A setting of an application, or something that it needs or produces.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Point } from "../../../views/geometry.ts";
import type { PartMark } from "../../reading/marks.ts";
import { Covered } from "../controls/covered.tsx";
import { fitTightly, LINE, widthOf, wrapTightly } from "../layout/fit.ts";
import { placeAt, ResultBadge } from "../shapes/shapes.tsx";
import { INK } from "../shapes/strokes.tsx";
import { Text } from "../shapes/text.tsx";

const CIRCLE = "M0-13a13 13 0 1 0 .01 0Z";

/** The outline and the inner strokes of each icon, around the origin. */
const ICONS: Readonly<Record<PartMark["kind"], readonly [string, string]>> = {
  image: ["M0-15 14-8V8L0 15-14 8V-8Z", "M-14-8 0-1 14-8M0-1V15M-7-11.5 7-4.5"],
  label: ["M-16 0-7-10H15V10H-7Z", "M-7-1.5a1.5 1.5 0 1 0 .01 0ZM0-3H10M0 3H7"],
  variable: ["M-12-13h24q3 0 3 3v20q0 3-3 3h-24q-3 0-3-3v-20q0-3 3-3Z", "M-9-4-2 4M-2-4-9 4M3-2H10M3 2H10"],
  secret: ["M0-3H16V8H12V3H9V7H5V3H0A8.5 8.5 0 1 1 0-3Z", "M-9-2a2 2 0 1 0 .01 0Z"],
  account: ["M-16-11H16V11H-16Z", "M-7-6a3 3 0 1 0 .01 0ZM-12 7a5 4 0 0 1 10 0M3-3H12M3 3H10"],
  memory: ["M-17-9H17V9H2V6H-2V9H-17Z", "M-12-4h5v6h-5ZM-2.5-4h5v6h-5ZM7-4h5v6H7Z"],
  page: ["M-16-13H16V13H-16Z", "M-16-6H16M-12-9.5h1M-8-9.5h1M-10 0H10M-10 6H4"],
  file: ["M-11-14H4l7 7v21h-22Z", "M-5-3H3M-5 2H5M-5 7H5"],
  server: ["M-14-13H14V13H-14Z", "M-14 0H14M-9-6.5h1M-9 6.5h1M0-6.5H9M0 6.5H9"],
  database: ["M-13-9a13 5 0 0 1 26 0V9a13 5 0 0 1-26 0Z", "M-13-9a13 5 0 0 0 26 0M-13 0a13 5 0 0 0 26 0"],
  chart: [CIRCLE, "M0-17V17M-17 0H17M-12-12 12 12M12-12-12 12M0-4a4 4 0 1 0 .01 0Z"],
  lock: ["M-12-3H12V14H-12Z", "M-7-3V-8a7 7 0 0 1 14 0V-3M0 3V8"],
  probe: [CIRCLE, "M-9 0H-5L-2-6 2 6 5 0H9"],
  timer: [CIRCLE, "M0-7V0L5 4M-4-16H4"],
};

const INKS = { right: "currentColor", plain: "currentColor", wrong: INK.bad, waiting: INK.edge, hidden: INK.edge };

/** The verdict, on an icon's lower right corner. */
const BADGE = { x: 13, y: 11, scale: 0.65 };

interface IconProps extends Point {
  readonly part: Pick<PartMark, "kind" | "state" | "value">;
  readonly scale: number;
  /** How far its verdict has appeared. */
  readonly result: number;
}

/** A thing that is missing is dashed. */
export function PartIcon({ part: { kind, state, value }, scale, result, x, y }: IconProps): ReactNode {
  const [outline, strokes] = ICONS[kind];
  const isMissing = value === "" && state !== "hidden";
  const isJudged = state === "right" || state === "wrong";
  return (
    <>
      <g transform={placeAt({ x, y }, scale)} color={INKS[state]} stroke="currentColor" strokeWidth={1.6}>
        <path d={outline} className="sheet-tint" strokeDasharray={isMissing ? "3 3.5" : undefined} />
        <path d={strokes} fill="none" opacity={isMissing ? 0.4 : 1} />
      </g>
      <ResultBadge
        x={x + BADGE.x * scale}
        y={y + BADGE.y * scale}
        isGood={state === "right"}
        scale={isJudged ? BADGE.scale * result : 0}
      />
    </>
  );
}

function captionOf({ kind, name }: PartMark): string {
  return name ?? pathsPictureText[`part.${kind}`]();
}

interface Line {
  readonly text: string;
  readonly ink: string;
  readonly font?: "bold";
  /** The wording for a narrow place. */
  readonly short?: string;
}

/** Its caption, its value, and what the task wants instead. An image is named without its registry. */
function linesOf(part: PartMark): readonly Line[] {
  const { kind, state, value, wanted } = part;
  const shown = (text: string): string => (kind === "image" ? text.replace(/.*\//, "") : text);
  const caption = { text: captionOf(part), ink: INK.quiet };
  if (state === "hidden") return [caption, { text: "?", ink: INK.quiet, font: "bold" }];
  const wish =
    wanted === undefined
      ? []
      : [{ text: pathsPictureText.shouldBe({ value: shown(wanted) }), short: `→ ${shown(wanted)}`, ink: INK.quiet }];
  if (state === "waiting") return [caption, ...wish];
  const text = shown(value) || pathsPictureText.none();
  if (state !== "wrong") return [caption, { text, ink: INK.plain, font: "bold" }];
  return [caption, { text, ink: INK.bad, font: "bold" }, ...wish];
}

export function partTextWidth(part: PartMark): number {
  return Math.max(...linesOf(part).map(({ text, font }) => widthOf(text, font)));
}

/** With the shortest wording of each line. */
export function leastTextWidth(part: PartMark): number {
  return Math.max(...linesOf(part).map(({ text, short = text, font }) => widthOf(short, font)));
}

export function describePart(part: PartMark): string {
  const [name = "", ...rest] = linesOf(part).map(({ text }) => text);
  return pathsPictureText.describe({
    name,
    state: part.state === "hidden" ? pathsPictureText.toFind() : rest.join(", "),
  });
}

interface TextProps extends Point {
  readonly part: PartMark;
  readonly width: number;
  readonly linesMax: number;
  readonly anchor: "start" | "middle";
}

/** `y` is the middle of the lines. */
export function PartText({ part, x, y, width, linesMax, anchor }: TextProps): ReactNode {
  const all = linesOf(part);
  const kept = linesMax < 2 ? asOneLine(all, width) : all.slice(0, linesMax);
  const lines = wrapLines(kept, width, linesMax);
  const texts = lines.map(({ text, ink, font }, index) => (
    <Text
      key={index}
      x={x}
      y={y + (index - (lines.length - 1) / 2) * LINE}
      anchor={anchor}
      ink={ink}
      font={font}
      text={text}
      room={width}
    />
  ));
  return <Covered cover={part.cover}>{texts}</Covered>;
}

/** The value, after its caption if both fit. */
function asOneLine(lines: readonly Line[], width: number): readonly Line[] {
  const [caption, value] = lines;
  if (caption === undefined || value === undefined) return lines;
  const { text, short = text, font } = value;
  return [{ ...value, text: fitTightly([`${caption.text} ${text}`, text, short], width, font) }];
}

/** The first texts that are too long get the spare lines. */
function wrapLines(lines: readonly Line[], width: number, linesMax: number): readonly Line[] {
  const wrapped: Line[] = [];
  for (const [index, { text, short = text, ...style }] of lines.entries()) {
    const following = lines.length - index - 1;
    const wording = widthOf(text, style.font) <= width ? text : short;
    const pieces = wrapTightly(wording, width, linesMax - wrapped.length - following, style.font);
    wrapped.push(...pieces.map((piece) => ({ ...style, text: piece })));
  }
  return wrapped;
}
