// The bar of all addresses, and the blocks that are magnified from it.
import type { ReactNode } from "react";
import { addressMapText } from "../../../text/address-map.ts";
import { type Box, clamp } from "../../../views/geometry.ts";
import { widthOf } from "../../kit/layout/fit.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { ALL_ADDRESSES, classAt, CLASSES, includes, isRoute, octetsOf, overlapsAnother } from "./addresses.ts";
import { isPlanOnRuler, type PlacedBlock, placeEntries, xOf } from "./layout.ts";
import type { AddressMap, Range } from "./model.ts";

/** Distances below a bar. */
const BELOW = { ticks: 10, caption: 25, funnel: 34 };
/** Shares of a ruler's height. */
const NAME_ROWS = { above: 0.28, middle: 0.55, taken: 0.74 };
const CELLS_MAX = 16;
const RANGE_WIDTH_MIN = 4;
/** A narrower range is filled solid, or it would be hard to see. */
const TINTED_WIDTH_MIN = 16;
const TICK_GAP = 6;
const ENTRY_TEXT_SHARE = 0.9;
const PRIVATE = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"];

interface ClassBarProps {
  readonly box: Box;
  readonly blocks: readonly PlacedBlock[];
  readonly map: AddressMap;
}

export function ClassBar({ box, blocks, map: { scene, subject, ranges } }: ClassBarProps): ReactNode {
  const bar = { ...box, ...ALL_ADDRESSES };
  const { y, height } = box;
  // Beside magnified blocks, only a Pod that is in none of them needs a mark.
  const isPod = scene.kind === "cable" && scene.hosts[0]?.icon === "pod";
  const isMarked = blocks.length === 0 || (isPod && !blocks.some((block) => includes(block, subject?.position ?? 0)));
  const marked = isMarked ? subject : undefined;
  return (
    <>
      {CLASSES.map((one) => {
        const x = xOf(bar, one.first);
        const width = xOf(bar, one.first + one.size) - x - 2;
        const isCurrent = marked !== undefined && includes(one, marked.position);
        const text = [addressMapText.className({ letter: one.letter }), one.letter];
        return (
          <g key={one.letter} className="sheet-named" data-color={one.color}>
            <rect
              className="address-move"
              {...box}
              x={x}
              width={width}
              rx={4}
              fill="currentColor"
              opacity={isCurrent ? 1 : 0.14}
            />
            <Text
              x={x + width / 2}
              y={y + height / 2}
              text={text}
              room={width}
              font="bold"
              ink={isCurrent ? INK.paper : undefined}
            />
            <Label
              x={x}
              y={y + height + BELOW.ticks}
              anchor={one.first === 0 || one.letter === "E" ? "start" : "middle"}
              opacity={Number(scene.kind !== "listener")}
            >
              {octetsOf(one.first)[0]}
            </Label>
          </g>
        );
      })}
      {blocks.map((block) => (
        <g key={block.cidr} className="sheet-named" data-color={classAt(block.first)?.color} fill="currentColor">
          <path
            d={`M${block.x} ${block.y + block.height}h${block.width}v${BELOW.funnel}L${xOf(bar, block.first)} ${y}L${block.x} ${block.y + block.height + BELOW.funnel}Z`}
            opacity={0.1}
          />
          <circle cx={xOf(bar, block.first)} cy={y} r={3} />
        </g>
      ))}
      {ranges.filter(isRoute).map(({ first, size }, index) => (
        <path
          key={index}
          d={`M${xOf(bar, first)} ${y + height}H${xOf(bar, first + size)}`}
          stroke={INK.act}
          strokeWidth={RANGE_WIDTH_MIN}
          strokeLinecap="round"
        />
      ))}
      {marked && (
        <path
          className="address-move"
          style={{ translate: `${xOf(bar, marked.position)}px ${y}px` }}
          d="M0 3-7-9a8 8 0 1 1 14 0Z"
          fill={INK.plain}
          stroke={INK.paper}
          strokeWidth={1.5}
        />
      )}
    </>
  );
}

export function Ruler({ block, map }: { readonly block: PlacedBlock; readonly map: AddressMap }): ReactNode {
  const { ranges } = map;
  const { x, y, width, height, first, size, prefixLength } = block;
  const octets = Math.floor(prefixLength / 8) + 1;
  const cells = Math.min(CELLS_MAX, 2 ** (8 * octets - prefixLength));
  const labelAt = (position: number): string =>
    octets === 4 ? String(position % 256) : octetsOf(position).slice(0, octets).join(".");
  const room = width / (widthOf(labelAt(first + size - 1), "code") + TICK_GAP);
  const ticks = clamp(2 ** Math.floor(Math.log2(room)), 2, isPlanOnRuler(map) ? 2 : cells);
  const lines = Array.from({ length: cells - 1 }, (_, index) => `M${x + ((index + 1) * width) / cells} ${y}v${height}`);
  return (
    <>
      <rect className="sheet-tray" x={x} y={y} width={width} height={height} rx={4} />
      <path d={lines.join("")} stroke="var(--line)" />
      {ranges.map((range, index) => {
        const Bar = isPlanOnRuler(map) && range.kind !== "taken" ? PlannedBar : RangeBar;
        return range.kind !== "entry" && <Bar key={index} block={block} range={range} map={map} />;
      })}
      {placeEntries(block, ranges).map((entry) => (
        <Entry key={entry.name} {...entry} block={block} />
      ))}
      {Array.from({ length: ticks }, (_, index) => first + (index * size) / ticks).map((position) => (
        <g key={position}>
          <path d={`M${xOf(block, position)} ${y + height}v${BELOW.ticks}`} stroke={INK.edge} />
          <Label x={xOf(block, position) + 3} y={y + height + BELOW.ticks} anchor="start" font="code" ink={INK.quiet}>
            {room < 2 ? labelAt(position).replace(/.*\./, ".") : labelAt(position)}
          </Label>
        </g>
      ))}
      {block.hasCaption && (
        <Text x={x + width / 2} y={y + height + BELOW.caption} text={captionsOf(block, map)} room={width} />
      )}
    </>
  );
}

/** A line of a routing table. One that is too narrow has its text on its right. */
function Entry({ name, nextHop, block, x, y, width, height }: Range & Box & { readonly block: Box }): ReactNode {
  const end = block.x + block.width;
  const isBeside = widthOf(name, "bold") > width;
  const label = isBeside
    ? ({ x: x + width + TICK_GAP, anchor: "start", room: end - x - width - TICK_GAP } as const)
    : ({ x: x + width - TICK_GAP, anchor: "end", room: width * ENTRY_TEXT_SHARE } as const);
  return (
    <g color={name === "default" ? INK.quiet : INK.act}>
      <rect className="sheet-tint" x={x} y={y} width={width} height={height - 1} rx={4} stroke="currentColor" />
      <Text
        {...label}
        y={y + height / 2}
        text={[`${name} ${nextHop}`, `${name.replace(/.*\//, "/")} ${nextHop}`, name]}
        font="bold"
      />
    </g>
  );
}

function captionsOf(block: PlacedBlock, { ranges, hidesPrefixes, plan }: AddressMap): readonly string[] {
  const { cidr, first, prefixLength } = block;
  const shown = hidesPrefixes ? endsOf(block) : cidr;
  if (PRIVATE.includes(cidr)) return [addressMapText.private({ cidr: shown }), shown];
  if (cidr === "169.254.0.0/16") return [addressMapText.linkLocal()];
  const own = ranges.find((range) => includes(block, range.first))?.kind;
  if (ranges.some(({ kind }) => kind === "nodes") && (own === "pods" || own === "services" || own === "nodes"))
    return [
      `${addressMapText[`cidr.${own}`]()} ${cidr}`,
      own === "nodes" ? cidr : addressMapText[`cidr.${own}`](),
      addressMapText[own](),
    ];
  if (plan === undefined && ranges.some((range) => range.kind === "pods" && includes(block, range.first)))
    return [addressMapText.podRanges()];
  return prefixLength < 24 ? [] : [`${octetsOf(first).slice(0, 3).join(".")}.x`];
}

/** As in `10.x` or `172.16–172.31`. */
function endsOf({ first, size, prefixLength }: PlacedBlock): string {
  const [from, to] = [first, first + size - 1].map((end) =>
    octetsOf(end)
      .slice(0, Math.ceil(prefixLength / 8))
      .join("."),
  );
  return from === to ? `${from}.x` : `${from}–${to}`;
}

export function inkOf(range: Range, ranges: readonly Range[]): string {
  return range.isPublic === true || overlapsAnother(range, ranges) ? INK.bad : inkOfKind(range);
}

function inkOfKind(range: Range): string {
  if (range.kind.startsWith("services")) return "var(--sheet-teal)";
  return range.kind === "taken" || range.kind === "nodes" ? INK.quiet : INK.act;
}

interface RangeProps {
  readonly block: PlacedBlock;
  readonly range: Range;
  readonly map: AddressMap;
}

/** The range that the learner sets has its name beside it, if that does not fit inside. Several such names could collide. */
function RangeBar({ block, range, map: { ranges, plan } }: RangeProps): ReactNode {
  const x = xOf(block, range.first);
  const width = xOf(block, range.first + range.size) - x;
  if (width === 0) return null;
  const isTaken = range.kind === "taken";
  const ink = inkOf(range, ranges);
  // A planned range leaves the name of the network below it readable.
  const height = plan === undefined || isTaken ? block.height : block.height / 2;
  const box = { x, y: block.y, width: Math.max(RANGE_WIDTH_MIN, width), height };
  const name = nameOf(range);
  const roomAfter = block.x + block.width - x - width - TICK_GAP;
  const beside =
    roomAfter > widthOf(name, "bold")
      ? ({ x: x + width + TICK_GAP, anchor: "start", room: roomAfter } as const)
      : ({ x: x - TICK_GAP, anchor: "end", room: x - block.x } as const);
  const isBeside = range.name === "" && widthOf(name, "bold") > width;
  const isCovered = ranges.some((other) => other.size > range.size && includes(other, range.first));
  const isNamed = isRoute(range) ? !isBeside && !isCovered : isTaken || plan === undefined;
  const label = isBeside ? beside : { x: x + width / 2, room: width };
  const row = isTaken ? NAME_ROWS.taken : isBeside && ranges.length > 1 ? NAME_ROWS.above : NAME_ROWS.middle;
  return (
    <>
      <rect
        className="address-move"
        {...box}
        rx={4}
        fill={width < TINTED_WIDTH_MIN ? ink : `color-mix(in srgb, ${ink} 18%, var(--surface))`}
        stroke={`color-mix(in srgb, ${ink} 35%, var(--surface))`}
      />
      {isNamed && (
        <Text
          {...label}
          y={block.y + block.height * row}
          text={[name, range.name]}
          font="bold"
          ink={isTaken ? INK.plain : ink}
        />
      )}
    </>
  );
}

/** It keeps its own color where it overlaps, so that it stands out from the network below it. */
function PlannedBar({ block, range }: RangeProps): ReactNode {
  const x = xOf(block, range.first);
  const width = xOf(block, range.first + range.size) - x;
  if (width === 0) return null;
  const height = block.height / 2;
  const name = nameOf(range);
  const cidr = `${octetsOf(range.first).join(".")}/${32 - Math.log2(range.size)}`;
  return (
    <g color={inkOfKind(range)}>
      <rect className="sheet-tint" x={x} y={block.y} width={width} height={height} rx={4} stroke="currentColor" />
      <Text x={x + width / 2} y={block.y + height / 2} text={[`${name} ${cidr}`, name]} room={width} font="bold" />
    </g>
  );
}

function nameOf({ kind, name }: Range): string {
  if (kind === "taken" || kind === "entry") return name;
  return name === "" ? addressMapText[kind]() : addressMapText.podsOn({ name });
}

export function describeRange(range: Range): string {
  const first = octetsOf(range.first).join(".");
  const last = range.kind === "servicesStart" ? "?" : octetsOf(range.first + range.size - 1).join(".");
  return addressMapText.describeRange({ name: nameOf(range), first, last });
}
