// Several blocks as rulers, with a lane for each range, above the gauges of what the ranges have room for.
import { type Cidr, formatIpv4, sizeOf } from "@workbook/engine";
import type { ReactNode } from "react";
import { blocksText } from "../../../text/blocks.ts";
import { Tint } from "../../kit/shapes/marks.tsx";
import { inkOf } from "../../kit/cluster/parts.tsx";
import { columnsOf } from "../../kit/layout/seats.ts";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { PlacedRange, PlanBlock } from "./plan.ts";
import { Gauge, GAUGE_HEIGHT, Ruler } from "./ruler.tsx";

export interface Need {
  readonly name: string;
  readonly needed: number;
  /** Undefined until the plan says enough. */
  readonly room: number | undefined;
  readonly color: number;
}

interface Props {
  readonly blocks: readonly PlanBlock[];
  readonly needs: readonly Need[];
}

const BLOCK = { title: 22, empty: 14, gap: 14 };
const LANE = { height: 38, bar: 16, widthMin: 4, labelY: 27, indent: 4 };
const NEEDS = { height: 62, gap: 12, gaugeY: 20, countY: 50 };
const TITLE_Y = 9;

export function PlanRulers({ blocks, needs }: Props): ReactNode {
  const topOf = (index: number): number =>
    blocks.slice(0, index).reduce((sum, block) => sum + BLOCK.title + heightOf(block) + BLOCK.gap, 0);
  const bottom = topOf(blocks.length);
  return (
    <Sheet height={bottom + NEEDS.height}>
      {(width) => (
        <>
          {blocks.map((block, index) => (
            <Block key={index} block={block} y={topOf(index)} width={width} />
          ))}
          {columnsOf({ x: 0, y: bottom, width, height: NEEDS.height }, needs.length, NEEDS.gap).map((box, index) => {
            const need = needs[index];
            return need && <Capacity key={need.name} need={need} {...box} />;
          })}
        </>
      )}
    </Sheet>
  );
}

type Place = Readonly<Record<"y" | "width", number>>;

function heightOf({ ranges }: PlanBlock): number {
  return Math.max(BLOCK.empty, ranges.length * LANE.height);
}

function Block({ block, y, width }: Place & { readonly block: PlanBlock }): ReactNode {
  const { name, shown, ranges } = block;
  const cidr = `${formatIpv4(shown.first)}/${shown.prefixLength}`;
  const title = { y: y + TITLE_Y, room: width };
  const ink = name === undefined ? INK.bad : INK.plain;
  return (
    <>
      <Text {...title} x={0} text={name ?? blocksText.notPrivate()} anchor="start" font="bold" ink={ink} />
      {(name ?? cidr) === cidr ? null : (
        <Text {...title} x={width} text={blocksText.zoomed({ cidr })} anchor="end" ink={INK.quiet} />
      )}
      <Ruler x={0} y={y + BLOCK.title} width={width} height={heightOf(block)} />
      {ranges.map((range, lane) => (
        <Lane key={range.name} range={range} shown={shown} y={y + BLOCK.title + lane * LANE.height} width={width} />
      ))}
    </>
  );
}

function Lane({ range, shown, y, width }: Place & { readonly range: PlacedRange; readonly shown: Cidr }): ReactNode {
  const { name, text, cidr, color, clash } = range;
  const length = Math.max(LANE.widthMin, (width * sizeOf(cidr)) / sizeOf(shown));
  const x = Math.min(width - length, (width * (cidr.first - shown.first)) / sizeOf(shown));
  const label = clash === undefined ? `${name} ${text}` : blocksText.overlaps({ name, cidr: text, other: clash });
  const place =
    x < width / 2
      ? ({ x: x + LANE.indent, anchor: "start", room: width - x } as const)
      : ({ x: x + length - LANE.indent, anchor: "end", room: x + length } as const);
  const ink = clash === undefined ? undefined : INK.bad;
  return (
    <Tint color={color}>
      <rect x={x} y={y} width={length} height={LANE.bar} rx={3} fill={ink ?? "currentColor"} />
      <Text {...place} y={y + LANE.labelY} text={[label, name]} font="bold" ink={ink} />
    </Tint>
  );
}

function Capacity({ need, x, y, width }: Place & { readonly need: Need; readonly x: number }): ReactNode {
  const { name, needed, room, color } = need;
  const text = { x, room: width + NEEDS.gap, anchor: "start" } as const;
  const count = room === undefined ? `? ≥ ${needed}` : `${room} ${room < needed ? "<" : "≥"} ${needed}`;
  const ink = room === undefined ? INK.quiet : inkOf(room >= needed);
  return (
    <Tint color={color}>
      <Text {...text} y={y + TITLE_Y} text={name} font="bold" />
      <Gauge needed={needed} room={room} box={{ x, width, y: y + NEEDS.gaugeY, height: GAUGE_HEIGHT }} />
      <Text {...text} y={y + NEEDS.countY} text={[count, String(room)]} ink={ink} />
    </Tint>
  );
}
