// Draws a link between two parts of a diagram. Its ending says what happens, at the place where it happens.
import type { ReactNode } from "react";
import { phraseText } from "../../text/sketch.ts";
import { clamp, interpolate, type Point } from "../../views/geometry.ts";
import { Wall } from "../kit/shapes/icons.tsx";
import { Barrier } from "../kit/shapes/marks.tsx";
import { INK, Label, leadingPart, Wire } from "../kit/shapes/strokes.tsx";
import { Arrowhead } from "../kit/shapes/trail.tsx";
import { Halo, Painted } from "./glyphs.tsx";
import { HEAD_LENGTH, type PlacedLink } from "./link-layout.ts";
import { colorOfPart } from "./parts.tsx";

interface Props extends PlacedLink {
  readonly share: number;
}

/** Where on its way a link is stopped. */
const STOPS = { broken: 0.55, barrier: 0.6 } as const;
const WALL = { width: 19, gap: 5, heightMin: 18, heightMax: 54 };
const BARRIER_INSET = 4;
/** The height of a beam's end, as a share of a wall's. */
const BEAM_SPREAD = 0.8;

export function LinkFigure(props: Props): ReactNode {
  const { kind, tone, color } = props.link;
  return (
    <Painted paint={tone ?? color ?? (kind === "absent" ? "gray" : colorOfPart(props.from.part))}>
      {kind === "beam" || kind === "wall" ? <Beam {...props} /> : <Way {...props} />}
    </Painted>
  );
}

/** The height of a wall or a barrier in front of a part. */
function obstacleHeightOf({ body }: PlacedLink["to"]): number {
  return clamp(body.height + WALL.gap, WALL.heightMin, WALL.heightMax);
}

function Way({ link: { kind = "arrow" }, to, start, points, share }: Props): ReactNode {
  if (kind === "absent") return <Wire points={points} ink={INK.edge} width={1.5} isDashed />;
  const stop = kind === "broken" || kind === "barrier" ? STOPS[kind] : 1;
  const drawn = leadingPart(points, share * stop);
  const [behind = start, head = behind] = drawn.slice(-2);
  const end = leadingPart(points, stop).at(-1) ?? start;
  const height = obstacleHeightOf(to);
  const hinge = { x: end.x + BARRIER_INSET, y: end.y + height / 2 - BARRIER_INSET };
  return (
    <>
      {stop < 1 ? <Wire points={points} ink={INK.edge} width={1.5} isDashed /> : null}
      <Wire points={points} share={share * stop} width={3} />
      {kind === "arrow" && share > 0 ? <Head from={behind} to={head} /> : null}
      {kind === "broken" && share === 1 ? <Cross {...end} /> : null}
      {kind === "barrier" ? (
        <Barrier {...hinge} length={height - BARRIER_INSET} degrees={180} ink="currentColor" />
      ) : null}
    </>
  );
}

function Head({ from, to }: { readonly from: Point; readonly to: Point }): ReactNode {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  return length === 0 ? null : <Arrowhead from={from} to={to} share={1 - HEAD_LENGTH / length} />;
}

function Cross({ x, y }: Point): ReactNode {
  const path = `M${x - 6} ${y - 6}l12 12m0-12-12 12`;
  return (
    <>
      <path d={path} stroke={INK.paper} strokeWidth={8} />
      <path d={path} stroke="currentColor" strokeWidth={3} />
    </>
  );
}

/** A cone of light, which reaches its part or falls on a wall in front of it. */
function Beam({ link, to, start, end, share }: Props): ReactNode {
  const height = obstacleHeightOf(to);
  const coneTo = (x: number): string => {
    const front = interpolate(start, { x, y: end.y }, share);
    const spread = BEAM_SPREAD * height * share;
    return `M${start.x} ${start.y}L${front.x} ${front.y - spread / 2}v${spread}Z`;
  };
  if (link.kind === "beam") return <path d={coneTo(end.x)} fill="currentColor" opacity={0.28} />;
  const isRightward = end.x > start.x;
  const wallLeft = isRightward ? end.x - WALL.gap - WALL.width : end.x + WALL.gap;
  return (
    <>
      <path d={coneTo(isRightward ? wallLeft : wallLeft + WALL.width)} className="sheet-light" />
      <Wall x={wallLeft} y={end.y - height / 2} width={WALL.width} height={height} />
    </>
  );
}

export function LinkLabel({ link, labelAt, share }: Props): ReactNode {
  const text = phraseText(link.label);
  if (text === "" || labelAt === undefined) return null;
  return (
    <Painted paint={link.tone ?? "gray"}>
      <Halo>
        <Label {...labelAt} opacity={share}>
          {text}
        </Label>
      </Halo>
    </Painted>
  );
}
