// The arithmetic on IPv4 addresses that the address-map drawing and its reader share. A `position` is an address as a
// number, from 0 to 2³² - 1.
import type { AddressSpan, Range } from "./model.ts";

/** How many addresses share their first octet. */
const PER_FIRST_OCTET = 2 ** 24;
export const ALL_ADDRESSES: AddressSpan = { first: 0, size: 2 ** 32 };

/** One of the historical classes, which consists of all addresses that begin with its bits. */
export interface AddressClass extends AddressSpan {
  readonly letter: string;
  readonly leadingBits: string;
  readonly color: string;
}

export const CLASSES: readonly AddressClass[] = [
  { letter: "A", leadingBits: "0", color: "blue" },
  { letter: "B", leadingBits: "10", color: "teal" },
  { letter: "C", leadingBits: "110", color: "violet" },
  { letter: "D", leadingBits: "1110", color: "orange" },
  { letter: "E", leadingBits: "1111", color: "pink" },
].map((one) => ({
  ...one,
  first: Number.parseInt(one.leadingBits.padEnd(8, "0"), 2) * PER_FIRST_OCTET,
  size: ALL_ADDRESSES.size / 2 ** one.leadingBits.length,
}));

export function isRoute({ kind }: Range): boolean {
  return kind === "entry" || kind === "route" || kind === "defaultRoute";
}

/** Whether a range conflicts with another one. A route never does, because routes may overlap. */
export function overlapsAnother(range: Range, all: readonly Range[]): boolean {
  return (
    !isRoute(range) &&
    all.some((other) => other !== range && (includes(other, range.first) || includes(range, other.first)))
  );
}

export function includes({ first, size }: AddressSpan, position: number): boolean {
  return position >= first && position < first + size;
}

export function classAt(position: number): AddressClass | undefined {
  return CLASSES.find((one) => includes(one, position));
}

/** The four numbers of an address, as in 192.168.0.1. */
export function octetsOf(position: number): readonly number[] {
  return [24, 16, 8, 0].map((shift) => (position >>> shift) & 255);
}
