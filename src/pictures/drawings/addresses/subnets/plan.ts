// Places the ranges of an address plan in the blocks that they may come from.
import { type Cidr, overlaps, parseCidr, sizeOf } from "@workbook/engine";

export interface NamedRange {
  readonly name: string;
  /** As it was typed, and perhaps not yet a CIDR block. */
  readonly text: string;
}

export interface PlacedRange extends NamedRange {
  readonly cidr: Cidr;
  readonly color: number;
  /** The name of a range that it overlaps. */
  readonly clash: string | undefined;
}

export interface PlanBlock {
  /** Undefined for the ranges that fit in none of the blocks. */
  readonly name: string | undefined;
  /** The part that the ruler shows. */
  readonly shown: Cidr;
  readonly ranges: readonly PlacedRange[];
}

const ALL_ADDRESSES: Cidr = { first: 0, prefixLength: 0 };
/** A ruler is at least four times as long as its largest range, if its block is. */
const MARGIN_BITS = 2;

export function placeRanges(blocks: readonly string[], typed: readonly NamedRange[]): readonly PlanBlock[] {
  const parsed = typed.flatMap((range, color) => {
    const cidr = parseTyped(range.text);
    return cidr === undefined ? [] : [{ ...range, cidr, color }];
  });
  const all = parsed.map((range) => ({
    ...range,
    clash: parsed.find((other) => other !== range && overlaps(other.cidr, range.cidr))?.name,
  }));
  const placed = blocks.map((name) => {
    const block = parseCidr(name) ?? ALL_ADDRESSES;
    const ranges = all.filter(({ cidr }) => isWithin(cidr, block));
    return { name, ranges, shown: zoomIn(block, ranges) };
  });
  const outside = all.filter((range) => !placed.some(({ ranges }) => ranges.includes(range)));
  return outside.length === 0 ? placed : [...placed, { name: undefined, ranges: outside, shown: ALL_ADDRESSES }];
}

/** Undefined until the prefix length has been typed. */
export function parseTyped(text: string): Cidr | undefined {
  return /\/\d+$/.test(text) ? parseCidr(text) : undefined;
}

function isWithin(range: Cidr, block: Cidr): boolean {
  return range.prefixLength >= block.prefixLength && overlaps(range, block);
}

function zoomIn(block: Cidr, ranges: readonly PlacedRange[]): Cidr {
  const prefixLength = block.prefixLength + 1;
  const half = [block.first, block.first + sizeOf(block) / 2]
    .map((first) => ({ first, prefixLength }))
    .find((part) =>
      ranges.every(({ cidr }) => overlaps(cidr, part) && cidr.prefixLength >= prefixLength + MARGIN_BITS),
    );
  return half === undefined || ranges.length === 0 ? block : zoomIn(half, ranges);
}
