// The entries that decide a packet's fate. Each lights up while a packet is at its place.
import type { ReactNode } from "react";
import { journeyText } from "../../../text/journey.ts";
import { type Box, clamp } from "../../../views/geometry.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import type { TableOptions } from "./journey.ts";
import { type JourneyLayout, spotOf, WIDE_TEXT_SCALE } from "./layout.ts";
import type { Table } from "./read-tables.ts";
import { type Packet, visitTo } from "./scene.ts";
import { turnOf } from "./turns.ts";

const BLANK = "…";
const HEIGHT = 44;
const PADDING = 8;
const MARGIN = { left: 10, right: 12 };
const BASELINES = { label: 17, entry: 35 };
/** The line to its place runs straight down, unless it would begin near a corner. */
const STEM = { cornerGap: 15, bend: 8 };

export interface PlacedTable extends Table, TableOptions {
  readonly index: number;
  readonly box: Box;
}

function textOf(word: string, { spots, aliasOf }: JourneyLayout): string {
  const spot = spots.find(({ id, name }) => id === word || name === word);
  return spot?.label ?? spot?.name ?? aliasOf(word) ?? word;
}

export function placeTables(
  layout: JourneyLayout,
  tables: readonly Table[] = [],
  options: readonly TableOptions[] = [],
): readonly PlacedTable[] {
  const { isNarrow } = layout;
  return options.flatMap((option, index) => {
    const table = tables[index];
    if (table === undefined) return [];
    const entry = table.after.map((word) => textOf(word, layout)).join(" ");
    const note = table.before.length === 0 ? (option.note ?? "") : "";
    const widths = [
      widthOf(option.label, "sans", "large"),
      ...[entry, note].map((text) => widthOf(text, "code", "large")),
    ];
    const width = Math.max(...widths) * (isNarrow ? 1 : WIDE_TEXT_SCALE) + 2 * PADDING;
    const { x, y } = layout.pointOf(isNarrow ? (option.narrowAt ?? option.at) : option.at);
    const left = clamp(x - width / 2, MARGIN.left, layout.width - width - MARGIN.right);
    return [{ ...table, ...option, index, box: { x: left, y: y - HEIGHT / 2, width, height: HEIGHT } }];
  });
}

interface Props {
  readonly table: PlacedTable;
  readonly packets: readonly Packet[];
  readonly layout: JourneyLayout;
}

interface TableState extends ReturnType<typeof visitTo> {
  readonly words: readonly string[];
  /** Stands in for no words. */
  readonly note?: string | undefined;
}

function stateOf(
  { inTurn, index, place, by, before, after, note }: PlacedTable,
  packets: Props["packets"],
): TableState {
  if (inTurn !== true) {
    const visit = visitTo(place, packets, by);
    return { ...visit, words: visit.isReached ? after : before, note };
  }
  const turn = turnOf(index, place, packets);
  if (turn === "ahead") return { isReached: false, lane: undefined, words: [] };
  return { isReached: true, lane: turn === "current" ? "request" : undefined, words: after, note };
}

export function TableMark({ table, packets, layout }: Props): ReactNode {
  const nameOf = useNames();
  const { box, label, passed } = table;
  const { isReached, lane, words, note = BLANK } = stateOf(table, packets);
  const spot = spotOf(layout, table.place);
  const x = box.x + box.width / 2;
  const stemX = Math.abs(spot.x - x) < box.width / 2 - STEM.cornerGap ? spot.x : x;
  const isBeside = spot.nameAbove !== undefined && spot.y > box.y && spot.y < box.y + HEIGHT;
  const stem = isBeside ? `M${x} ${spot.y}H${spot.x}` : `M${stemX} ${box.y + HEIGHT}v${STEM.bend}H${spot.x}V${spot.y}`;
  if (table.isBypassed && (isReached || table.inTurn !== true)) return <BypassedTable table={table} layout={layout} />;
  return (
    <g className="journey-table" data-lane={isReached && passed === false ? "error" : lane}>
      {layout.isTight ? null : <path d={stem} />}
      <rect {...box} rx={5} />
      <text x={x} y={box.y + BASELINES.label} fill="var(--quiet)">
        {label}
      </text>
      <text x={x} y={box.y + BASELINES.entry} fill="var(--ink)" className="drawing-code drawing-bold">
        {words.length === 0 ? note : null}
        {words.map((word, index) => (
          <tspan key={index} fill="var(--name-color, var(--ink))" {...nameOf(textOf(word, layout))}>
            {`${index > 0 ? " " : ""}${textOf(word, layout)}`}
          </tspan>
        ))}
      </text>
      {isReached && passed !== undefined ? <ResultBadge x={box.x + box.width} y={box.y + 1} isGood={passed} /> : null}
    </g>
  );
}

/** It has no wire to its place, and its entry is struck out. It is no fault if a table before it has decided. */
function BypassedTable({ table: { box, label, before, inTurn }, layout }: Omit<Props, "packets">): ReactNode {
  const x = box.x + box.width / 2;
  const y = box.y + BASELINES.entry;
  return (
    <g fill="var(--quiet)">
      <rect
        {...box}
        rx={5}
        fill="var(--surface)"
        stroke={inTurn === true ? "var(--edge)" : "var(--bad)"}
        strokeDasharray="4 4"
      />
      <text x={x} y={box.y + BASELINES.label}>
        {label}
      </text>
      {before.length === 0 ? (
        <text x={x} y={y} fill="var(--bad)" className="drawing-bold">
          {journeyText.switchedOff()}
        </text>
      ) : (
        <text x={x} y={y} className="drawing-code" textDecoration="line-through">
          {before.map((word) => textOf(word, layout)).join(" ")}
        </text>
      )}
    </g>
  );
}
