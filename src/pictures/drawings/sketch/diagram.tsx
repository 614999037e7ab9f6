import type { ReactNode } from "react";
import { phraseText } from "../../text/sketch.ts";
import type { Size } from "../../views/geometry.ts";
import { fitTightly, wrapTightly } from "../kit/layout/fit.ts";
import { Ring } from "../kit/shapes/marks.tsx";
import { during, progress } from "../kit/layout/motion.ts";
import { INK } from "../kit/shapes/strokes.tsx";
import { Text } from "../kit/shapes/text.tsx";
import { layOutDiagram, type PlacedFrame } from "./diagram-layout.ts";
import { inkOf, Painted, tint } from "./glyphs.tsx";
import { placeLink } from "./link-layout.ts";
import { LinkFigure, LinkLabel } from "./links.tsx";
import type { Diagram } from "./model.ts";
import { PartFigure } from "./parts.tsx";

interface Props {
  readonly diagram: Diagram;
  readonly size: Size;
  readonly share: number;
  /** How far the ring around the culprit has closed. */
  readonly ring: number;
}

/** The links grow one after another, and then the parts get their badges. */
const TIMING = { lastLinkStart: 0.5, link: 0.3, verdictStart: 0.8 };
const RING_PADDING = 5;

export function DiagramFigure({ diagram, size, share, ring }: Props): ReactNode {
  const { parts, frames, links: unplaced } = layOutDiagram(diagram, size);
  const links = unplaced.flatMap((link, index, all) => {
    const placed = placeLink(link, parts, frames);
    const start = (TIMING.lastLinkStart * index) / all.length;
    return placed ? [{ ...placed, share: progress(share, start, start + TIMING.link) }] : [];
  });
  const bad = parts.filter(({ part }) => part.tone === "bad");
  const culprit = (bad.find(({ part }) => part.id === diagram.culprit) ?? bad[0])?.outer;
  return (
    <>
      {frames.map((box, index) => (
        <FrameFigure key={index} {...box} />
      ))}
      {culprit && (
        <Ring
          x={culprit.x - RING_PADDING}
          y={culprit.y - RING_PADDING}
          width={culprit.width + 2 * RING_PADDING}
          height={culprit.height + 2 * RING_PADDING}
          share={ring}
        />
      )}
      {links.map((props, index) => (
        <LinkFigure key={index} {...props} />
      ))}
      {parts.map((placed) => (
        <PartFigure key={placed.part.id} placed={placed} verdict={during(share, TIMING.verdictStart, 1)} />
      ))}
      {links.map((props, index) => (
        <LinkLabel key={index} {...props} />
      ))}
    </>
  );
}

/** The slope of a Pod's roof, and the middle of the title, in a high and in a low frame. */
const HIGH = { slope: 13, podTitle: 20, areaTitle: 15 };
const LOW = { slope: 5, podTitle: 11, areaTitle: 8.7, until: 150 };
const TITLE_PADDING = 4;
const TITLE_LINE = 13;

function FrameFigure({ frame, ...box }: PlacedFrame): ReactNode {
  const { x, y, width, height } = box;
  const { slope, podTitle, areaTitle } = height < LOW.until ? LOW : HIGH;
  const half = width / 2;
  const hexagon = `M${x} ${y + slope}l${half} ${-slope}l${half} ${slope}v${height - 2 * slope}l${-half} ${slope}l${-half} ${-slope}Z`;
  const dashes = frame.isAbsent === true ? "4 6" : undefined;
  const isPod = frame.shape === "pod";
  const isPlain = frame.tone === undefined && frame.isAbsent !== true;
  const room = width - 2 * TITLE_PADDING;
  const title = phraseText(frame.title);
  const wraps = !isPod && height >= LOW.until && fitTightly([title], room, "bold") !== title;
  const lines = wraps ? wrapTightly(title, room, 2, "bold") : [title];
  return (
    <Painted paint="blue">
      {isPod ? (
        <path d={hexagon} fill={tint(4)} stroke="currentColor" strokeWidth={2.5} strokeDasharray={dashes} />
      ) : (
        <rect
          {...box}
          rx={10}
          fill="var(--sunken)"
          stroke={isPlain ? "var(--line)" : inkOf(frame.tone)}
          strokeWidth={1.5}
          strokeDasharray={dashes}
        />
      )}
      {lines.map((line, index) => (
        <Text
          key={index}
          x={x + half}
          y={y + (isPod ? podTitle : areaTitle) + (index - (lines.length - 1) / 2) * TITLE_LINE}
          font="bold"
          ink={inkOf(frame.tone, isPod ? INK.plain : INK.quiet)}
          text={line}
          room={room}
        />
      ))}
    </Painted>
  );
}
