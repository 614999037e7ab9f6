// Connections fall down a list of rules, and turn off at the first one that matches.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { Badge, Pod, Request } from "../../kit/shapes/shapes.tsx";
import { Cable, INK, Label, leadingPart } from "../../kit/shapes/strokes.tsx";
import type { ChainOptions, ChainPicture, ChainRule } from "./reader.ts";

const HEIGHT = 316;
const ROW = { first: 66, pitch: 72 };
const ENTRY_Y = 12;
const RULE = { height: 34, padding: 12 };
const POD = { radius: 17, nameDrop: 29, badgeOffset: 14 };
const PILE = { columns: 10, radius: 4.2 };
const STREAM = { widthMax: 26, widthMin: 2, labelGap: 20 };
const WIDE = { width: 500, rule: 170, trunk: 42, pod: 280, pile: 322, pitch: 12, countGap: 12 };
const PHONE = { width: 330, rule: 122, trunk: 28, pod: 172, pile: 208, pitch: 10, countGap: 2 };
/** The share of the run in which the connections set out, and the share that each is on its way. */
const TIMES = { departures: 0.72, trip: 0.22 };

type Columns = typeof WIDE;

interface Connection {
  /** The index of the rule that takes it. The row after the last rule has the unmatched ones. */
  readonly row: number;
  readonly seat: number;
  readonly travel: number;
}

interface RowProps {
  readonly row: number;
  readonly columns: Columns;
  readonly connections: readonly Connection[];
}

export function Drawing({ data, options, share }: DrawingProps<ChainPicture, ChainOptions>): ReactNode {
  const { rules, unmatched, unlisted } = data;
  const connections = connectionsOf(data, share);
  const scene = (width: number): ReactNode => {
    const columns = width < NARROW ? PHONE : WIDE;
    const parts = { columns, connections };
    const rows = Array.from({ length: rules.length + (unmatched > 0 ? 1 : 0) }, (_, row) => row);
    return (
      <g transform={`translate(${Math.max(0, width - columns.width) / 2} 0)`}>
        {rows.map((row) => (
          <Streams key={row} {...parts} row={row} />
        ))}
        {connections.map((connection, index) => (
          <Dot key={index} {...connection} columns={columns} isLost={rules[connection.row]?.isStale ?? true} />
        ))}
        {rules.map((rule, row) => (
          <Rule key={row} {...parts} row={row} rule={rule} showsOdds={options.showsOdds === true} />
        ))}
        {unmatched > 0 && <Unmatched {...parts} row={rules.length} />}
        {unlisted.map((name, index) => (
          <Unlisted key={name} name={name} x={columns.pod} y={yOf(rows.length + index)} />
        ))}
      </g>
    );
  };
  return <Sheet height={HEIGHT}>{scene}</Sheet>;
}

function yOf(row: number): number {
  return ROW.first + row * ROW.pitch;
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
function Streams({ row, columns, connections }: RowProps): ReactNode {
  const reaching = connections.filter((one) => one.row >= row).length;
  const taken = connections.filter((one) => one.row === row).length;
  const widthOf = (count: number): number => Math.max(STREAM.widthMin, (STREAM.widthMax * count) / connections.length);
  const corner = { x: columns.trunk, y: yOf(row) };
  const top = { x: columns.trunk, y: row === 0 ? ENTRY_Y : yOf(row - 1) };
  const labelY = row === 0 ? (ENTRY_Y + corner.y - RULE.height / 2) / 2 : (top.y + corner.y) / 2;
  return (
    <>
      <Cable points={[top, corner]} width={widthOf(reaching)} />
      <Cable points={[corner, { x: columns.pod, y: corner.y }]} width={widthOf(taken)} />
      <Label x={columns.trunk + STREAM.labelGap} y={labelY} anchor="start" ink={INK.quiet}>
        {row === 0 ? placesText.connections({ count: reaching }) : placesText.left({ count: reaching })}
      </Label>
    </>
  );
}

function Dot(props: Connection & { readonly columns: Columns; readonly isLost: boolean }): ReactNode {
  const { row, seat, travel, columns, isLost } = props;
  const { trunk, pod, pile, pitch } = columns;
  const y = yOf(row);
  const end = { x: pile + (seat % PILE.columns) * pitch, y: y + (Math.floor(seat / PILE.columns) - 0.5) * pitch };
  const way = [{ x: trunk, y: ENTRY_Y }, { x: trunk, y }, { x: pod, y }, end];
  const at = leadingPart(way, travel).at(-1) ?? end;
  return travel === 0 ? null : <Request {...at} radius={PILE.radius} color={INK.act} isLost={isLost && travel === 1} />;
}

function Rule({ rule, showsOdds, ...place }: RowProps & Readonly<{ rule: ChainRule; showsOdds: boolean }>): ReactNode {
  const { row, columns } = place;
  const { address, probability, pod, isStale } = rule;
  const y = yOf(row);
  const paint = isStale ? { fill: "var(--bad-soft)", stroke: INK.bad } : { fill: INK.paper, stroke: INK.edge };
  return (
    <>
      <rect x={1} y={y - RULE.height / 2} width={columns.rule} height={RULE.height} rx={6} {...paint} />
      <Label x={RULE.padding} y={y} anchor="start" font="bold" ink={INK.quiet}>
        {row + 1}
      </Label>
      <Label x={columns.rule - RULE.padding} y={y} anchor="end" font={showsOdds ? "bold" : "code"}>
        {showsOdds ? placesText.takes({ percent: Math.round(100 * probability) }) : address}
      </Label>
      <Pod x={columns.pod} y={y} radius={POD.radius} look={isStale ? "dashed" : "solid"} />
      <Label x={columns.pod} y={y + POD.nameDrop} font="code" isStruck={isStale}>
        {pod}
      </Label>
      {isStale ? <Badge kind="cross" x={columns.pod + POD.badgeOffset} y={y - POD.badgeOffset} scale={0.8} /> : null}
      <Count {...place} ink={isStale ? INK.bad : INK.plain} />
    </>
  );
}

function Count({ row, columns, connections, ink }: RowProps & { readonly ink: string }): ReactNode {
  return (
    <Label
      x={columns.pile + PILE.columns * columns.pitch + columns.countGap}
      y={yOf(row)}
      anchor="start"
      font="bold"
      ink={ink}
    >
      {connections.filter((one) => one.row === row && one.travel === 1).length}
    </Label>
  );
}

function Unmatched(props: RowProps): ReactNode {
  const at = { x: props.columns.pod, y: yOf(props.row) };
  return (
    <>
      <Badge kind="cross" {...at} />
      <Label x={at.x} y={at.y + POD.radius + PILE.radius} font="bold" ink={INK.bad}>
        {placesText.noRuleMatches()}
      </Label>
      <Count {...props} ink={INK.bad} />
    </>
  );
}

function Unlisted({ name, x, y }: Point & { readonly name: string }): ReactNode {
  return (
    <>
      <Pod x={x} y={y - PILE.radius} radius={POD.radius} />
      <Label x={x} y={y - PILE.radius + POD.nameDrop} font="code">
        {name}
      </Label>
      <Label x={x - POD.nameDrop} y={y - PILE.radius} anchor="end" font="bold" ink={INK.wait}>
        {placesText.hasNoRule()}
      </Label>
    </>
  );
}
