// Connections fall down a list of rules, and turn off at the first one that matches.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { DrawingProps } from "../../contract.ts";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { Badge, Pod, Request } from "../../kit/shapes/shapes.tsx";
import { Cable, INK, Label, leadingPart } from "../../kit/shapes/strokes.tsx";
import { type ChainLayout, layOutChain, RULE_HEIGHT } from "./layout.ts";
import type { ChainOptions, ChainPicture, ChainRule } from "./reader.ts";
import { Slice } from "./slice.tsx";

const RULE_PADDING = 10;
const POD = { radius: 17, nameDrop: 29, badgeOffset: 14 };
const DOT_RADIUS = 4.2;
/** So many dots of a pile lie above the middle of its row. */
const PILE_RISE = 5;
const STREAM = { widthMax: 26, widthMin: 2, labelGap: 20 };
/** The share of the run in which the connections set out, and the share that each is on its way. */
const TIMES = { departures: 0.72, trip: 0.22 };

interface Connection {
  /** The index of the rule that takes it. The row after the last rule has the unmatched ones. */
  readonly row: number;
  readonly seat: number;
  readonly travel: number;
}

interface RowProps {
  readonly row: number;
  readonly layout: ChainLayout;
  readonly connections: readonly Connection[];
}

export function Drawing({ data, options, share }: DrawingProps<ChainPicture, ChainOptions>): ReactNode {
  const { rules, unmatched, unlisted, slice } = data;
  const placing = slice === undefined ? "alone" : "beside";
  const connections = connectionsOf(data, share);
  const scene = (width: number): ReactNode => {
    const layout = layOutChain(width, placing);
    const parts = { layout, connections };
    const rows = Array.from({ length: rules.length + (unmatched > 0 ? 1 : 0) }, (_, row) => row);
    return (
      <g transform={`translate(${Math.max(0, width - layout.width) / 2} 0)`}>
        {slice && <Slice data={data} slice={slice} node={options.node} layout={layout} />}
        {rows.map((row) => (
          <Streams key={row} {...parts} row={row} />
        ))}
        {connections.map((connection, index) => (
          <Dot key={index} {...connection} layout={layout} isLost={rules[connection.row]?.isStale ?? true} />
        ))}
        {rules.map((rule, row) => (
          <Rule key={row} {...parts} row={row} rule={rule} showsOdds={options.showsOdds === true} />
        ))}
        {unmatched > 0 && <Unmatched {...parts} row={rules.length} />}
        {unlisted.map(({ pod }, index) => (
          <Unlisted key={pod} name={pod} layout={layout} row={rows.length + index} />
        ))}
      </g>
    );
  };
  return <Sheet height={layOutChain(Infinity, placing).height}>{scene}</Sheet>;
}

/** Each row's connections are spread evenly over the run. */
function connectionsOf({ rules, unmatched }: ChainPicture, share: number): readonly Connection[] {
  const all = [...rules.map(({ matched }) => matched), unmatched]
    .flatMap((count, row) => Array.from({ length: count }, (_, seat) => ({ row, seat, turn: (seat + 0.5) / count })))
    .toSorted((a, b) => a.turn - b.turn);
  return all.map(({ row, seat }, index) => {
    const start = (TIMES.departures * index) / all.length;
    return { row, seat, travel: progress(share, start, start + TIMES.trip) };
  });
}

/** The connections that reach a row, and those that turn off there. A stream is as wide as its share of them all. */
function Streams({ row, layout, connections }: RowProps): ReactNode {
  const reaching = connections.filter((one) => one.row >= row).length;
  const taken = connections.filter((one) => one.row === row).length;
  const widthOf = (count: number): number => Math.max(STREAM.widthMin, (STREAM.widthMax * count) / connections.length);
  const corner = { x: layout.trunk, y: layout.yOf(row) };
  const top = { x: layout.trunk, y: row === 0 ? layout.entryY : layout.yOf(row - 1) };
  const labelY = row === 0 ? (layout.entryY + corner.y - RULE_HEIGHT / 2) / 2 : (top.y + corner.y) / 2;
  return (
    <>
      <Cable points={[top, corner]} width={widthOf(reaching)} />
      <Cable points={[corner, { x: layout.pod, y: corner.y }]} width={widthOf(taken)} />
      <Label x={layout.trunk + STREAM.labelGap} y={labelY} anchor="start" ink={INK.quiet}>
        {row === 0 ? placesText.connections({ count: reaching }) : placesText.left({ count: reaching })}
      </Label>
    </>
  );
}

function Dot(props: Connection & { readonly layout: ChainLayout; readonly isLost: boolean }): ReactNode {
  const { row, seat, travel, layout, isLost } = props;
  const { trunk, pod, pile, pileColumns, pilePitch, entryY } = layout;
  const y = layout.yOf(row);
  const line = Math.floor(seat / pileColumns) - PILE_RISE / pileColumns;
  const end = { x: pile + (seat % pileColumns) * pilePitch, y: y + line * pilePitch };
  const way = [{ x: trunk, y: entryY }, { x: trunk, y }, { x: pod, y }, end];
  const at = leadingPart(way, travel).at(-1) ?? end;
  return travel === 0 ? null : <Request {...at} radius={DOT_RADIUS} color={INK.act} isLost={isLost && travel === 1} />;
}

function Rule({ rule, showsOdds, ...place }: RowProps & Readonly<{ rule: ChainRule; showsOdds: boolean }>): ReactNode {
  const { row, layout } = place;
  const { address, probability, pod, isStale } = rule;
  const y = layout.yOf(row);
  const paint = isStale ? { fill: "var(--bad-soft)", stroke: INK.bad } : { fill: INK.paper, stroke: INK.edge };
  return (
    <>
      <rect x={layout.left + 1} y={y - RULE_HEIGHT / 2} width={layout.rule} height={RULE_HEIGHT} rx={6} {...paint} />
      <Label x={layout.left + RULE_PADDING} y={y} anchor="start" font="bold" ink={INK.quiet}>
        {row + 1}
      </Label>
      <Label x={layout.left + layout.rule - RULE_PADDING} y={y} anchor="end" font={showsOdds ? "bold" : "code"}>
        {showsOdds ? oddsOf(probability, row) : address}
      </Label>
      <Pod x={layout.pod} y={y} radius={POD.radius} look={isStale ? "dashed" : "solid"} />
      <Label x={layout.pod} y={y + POD.nameDrop} font="code" isStruck={isStale}>
        {pod}
      </Label>
      {isStale ? <Badge kind="cross" x={layout.pod + POD.badgeOffset} y={y - POD.badgeOffset} scale={0.8} /> : null}
      <Count {...place} ink={isStale ? INK.bad : INK.plain} />
    </>
  );
}

function oddsOf(probability: number, row: number): string {
  const percent = Math.round(100 * probability);
  if (percent === 100) return row === 0 ? placesText.takesAll() : placesText.takesRest();
  if (percent === 50) return placesText.takesHalf();
  return percent === 33 ? placesText.takesThird() : placesText.takes({ percent });
}

function Count({ row, layout, connections, ink }: RowProps & { readonly ink: string }): ReactNode {
  return (
    <Label x={layout.count} y={layout.yOf(row)} anchor="start" font="bold" ink={ink}>
      {connections.filter((one) => one.row === row && one.travel === 1).length}
    </Label>
  );
}

function Unmatched(props: RowProps): ReactNode {
  const at = { x: props.layout.pod, y: props.layout.yOf(props.row) };
  return (
    <>
      <Badge kind="cross" {...at} />
      <Label x={at.x} y={at.y + POD.radius + DOT_RADIUS} font="bold" ink={INK.bad}>
        {placesText.noRuleMatches()}
      </Label>
      <Count {...props} ink={INK.bad} />
    </>
  );
}

function Unlisted({ name, layout, row }: Omit<RowProps, "connections"> & { readonly name: string }): ReactNode {
  const { left, rule, pod } = layout;
  const y = layout.yOf(row);
  const box = { x: left + 1, y: y - RULE_HEIGHT / 2, width: rule, height: RULE_HEIGHT, rx: 6 };
  return (
    <>
      <rect {...box} fill="none" stroke={INK.bad} strokeDasharray="3 4" />
      <Label x={left + rule / 2} y={y} font="bold" ink={INK.bad}>
        {placesText.hasNoRule()}
      </Label>
      <Pod x={pod} y={y} radius={POD.radius} />
      <Label x={pod} y={y + POD.nameDrop} font="code">
        {name}
      </Label>
    </>
  );
}
