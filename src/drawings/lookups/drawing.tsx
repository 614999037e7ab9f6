// Each query is a road from the Pod to the DNS server.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { Box } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Chip } from "../kit/chip.tsx";
import { LINE, widthOf } from "../kit/fit.ts";
import { Flow } from "../kit/flow.tsx";
import { LabSheet } from "../kit/lab-sheet.tsx";
import { horizontal } from "../kit/lines.ts";
import { Colored, Ring } from "../kit/marks.tsx";
import { keep, legOf, MARGIN, type Phases, phasesOf, ROOMY_HEIGHT } from "../kit/phases.ts";
import { Pod, ResultBadge } from "../kit/shapes.tsx";
import { INK, Label } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import type { Lookup, LookupsContent } from "./model.ts";

const POD_ROOM = 78;
const SERVER_WIDTH = 114;
const HEAD = 40;
const QUERY_MAX = 32;
const POD_RADIUS = 26;

export function Drawing({ data, share, size }: DrawingProps<LookupsContent>): ReactNode {
  const { pod, ndots, isFailed } = data;
  const phases = phasesOf(share);
  const lookups = size.height < ROOMY_HEIGHT ? keep(data.lookups, 1, ({ isGood }) => Number(!isGood)) : data.lookups;
  const counts = lookups.map(({ queries }) => Math.max(1, queries.length));
  const total = counts.reduce((sum, count) => sum + count, 0);
  const free = size.height - 2 * MARGIN - lookups.length * HEAD;
  const step = Math.min(QUERY_MAX, free / total);
  const gap = (free - total * step) / (lookups.length + 1);
  const topOf = (index: number): number =>
    MARGIN + gap + counts.slice(0, index).reduce((sum, count) => sum + HEAD + count * step + gap, 0);
  const serverX = size.width - MARGIN - SERVER_WIDTH;
  const middle = { x: POD_ROOM / 2, y: size.height / 2 };
  const culprit = isFailed ? lookups.findIndex(({ isGood }) => !isGood) : -1;
  return (
    <LabSheet description={describe(data)} size={size}>
      <rect
        x={serverX}
        y={MARGIN}
        width={SERVER_WIDTH}
        height={size.height - 2 * MARGIN}
        rx={10}
        className="sheet-tray"
      />
      <Label x={serverX + SERVER_WIDTH / 2} y={MARGIN + LINE} font="bold" ink={INK.quiet}>
        {pathsPictureText.dnsServer()}
      </Label>
      <Colored index={0}>
        <Pod {...middle} radius={POD_RADIUS} look={ndots === undefined ? "dashed" : "solid"} color="currentColor" />
        <Text x={middle.x} y={middle.y - POD_RADIUS - LINE} font="bold" text={pod} room={POD_ROOM} />
      </Colored>
      <Chip
        x={middle.x}
        y={middle.y + POD_RADIUS + LINE}
        text={ndots === undefined ? pathsPictureText.notRunning() : `ndots:${ndots}`}
        tone={ndots === undefined || culprit >= 0 ? "bad" : "dark"}
      />
      {lookups.map((lookup, index) => {
        const box = {
          x: POD_ROOM + MARGIN,
          y: topOf(index),
          width: serverX - POD_ROOM - 2 * MARGIN,
          height: HEAD + (counts[index] ?? 1) * step,
        };
        return (
          <g key={lookup.name}>
            <Ring {...box} x={POD_ROOM} width={box.width + MARGIN} share={index === culprit ? phases.ring : 0} />
            <Name {...box} lookup={lookup} ndots={ndots} phases={phases} />
          </g>
        );
      })}
    </LabSheet>
  );
}

function countText({ queries, maxQueries, isGood }: Lookup): string {
  const text = pathsPictureText.queries({ count: queries.length });
  return isGood ? text : pathsPictureText.atMost({ queries: text, count: maxQueries });
}

function describe({ pod, ndots, lookups }: LookupsContent): string {
  if (ndots === undefined) return pathsPictureText.describe({ name: pod, state: pathsPictureText.notRunning() });
  return lookups.map((lookup) => pathsPictureText.describe({ name: lookup.name, state: countText(lookup) })).join(" ");
}

interface NameProps extends Box {
  readonly lookup: Lookup;
  readonly ndots: number | undefined;
  readonly phases: Phases;
}

const BADGE_INSET = 20;

function Name({ lookup, ndots, phases, x, y, width, height }: NameProps): ReactNode {
  const { name, queries, isResolved, isGood } = lookup;
  const step = (height - HEAD) / Math.max(1, queries.length);
  const dots = name.split(".").length - 1;
  const order =
    dots < (ndots ?? 0) ? pathsPictureText.searchFirst({ count: dots }) : pathsPictureText.nameFirst({ count: dots });
  const endX = x + width + BADGE_INSET;
  return (
    <>
      <Label x={x} y={y + 12} anchor="start" font="bold" ink={INK.plain}>
        {name}
      </Label>
      <g opacity={Number(ndots !== undefined)}>
        <Text
          x={x + width - MARGIN}
          y={y + 12}
          anchor="end"
          font="bold"
          ink={isGood ? INK.good : INK.bad}
          opacity={phases.result}
          text={[countText(lookup), String(queries.length)]}
          room={width - widthOf(name, "bold") - LINE}
        />
        <Text
          x={x}
          y={y + 12 + LINE}
          anchor="start"
          ink={INK.quiet}
          text={[order, order.replace(/.*: /, "")]}
          room={width}
        />
      </g>
      {(queries.length === 0 ? ["?"] : queries).map((query, index) => {
        const roadY = y + HEAD + (index + 0.4) * step;
        const isHit = isResolved && index === queries.length - 1;
        const travel = queries.length === 0 ? 0 : legOf(phases.travel, index, queries.length);
        const missInk = isGood ? INK.quiet : INK.bad;
        return (
          <g key={index} color={isHit ? INK.good : missInk}>
            <Flow points={horizontal(roadY, x, endX)} share={travel} ink="currentColor" />
            <Chip x={x} y={roadY} text={query} anchor="start" widthMax={width + BADGE_INSET / 2} />
            <ResultBadge x={endX} y={roadY} isGood={isHit} color="currentColor" scale={travel === 1 ? 0.75 : 0} />
            <Label x={endX + 11} y={roadY} anchor="start" opacity={Number(travel === 1)}>
              {isHit ? pathsPictureText.found() : pathsPictureText.noSuchName()}
            </Label>
          </g>
        );
      })}
    </>
  );
}
