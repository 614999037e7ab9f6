// Picks sample addresses and ports for testing rules. Rules treat all values between two of their boundaries alike, so
// one value from each such interval covers every value.
import { formatIpv4, parseCidr, parseIpv4, sizeOf } from "@workbook/engine";

export type Interval = readonly [first: number, last: number];

/** Every unicast address outside the loopback range. */
export const ANYWHERE: readonly string[] = ["1.0.0.0-126.255.255.255", "128.0.0.0-223.255.255.255"];

/** The private, shared and link-local ranges. */
export const NOT_PUBLIC: readonly string[] = [
  "10.0.0.0/8",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "100.64.0.0/10",
  "169.254.0.0/16",
];

/** Bounds the cost of an answer with hundreds of rules, whose intervals are then sampled. */
const VALUES_MAX = 48;

/** The addresses, CIDRs and ranges `FIRST-LAST` that the texts mention. */
function addressRangesIn(texts: readonly string[]): readonly Interval[] {
  const found = texts.flatMap((text) => text.match(/(?:\d+\.){3}\d+(?:\/\d+|-[\d.]+)?/g) ?? []);
  return found.map((range) => {
    const cidr = parseCidr(range);
    if (cidr !== undefined) return [cidr.first, cidr.first + sizeOf(cidr) - 1];
    const [first = 0, last = first] = range.split("-").map(parseIpv4);
    return [first, last];
  });
}

/** The first value of each interval into which all the boundaries divide `within`, leaving out those in `except`. */
export function sampleValues(
  within: readonly Interval[],
  boundaries: readonly Interval[],
  except: readonly Interval[] = [],
): readonly number[] {
  const starts = new Set([...within, ...boundaries, ...except].flatMap(([first, last]) => [first, last + 1]));
  const values = [...starts].filter((value) => covers(within, value) && !covers(except, value));
  const step = Math.ceil(values.length / VALUES_MAX);
  return values.filter((_, index) => index % step === 0);
}

/** One address for each part of `within` that the rules could treat differently. */
export function sampleAddresses(
  within: readonly string[],
  rules: readonly string[],
  except: readonly string[] = [],
): readonly string[] {
  return sampleValues(addressRangesIn(within), addressRangesIn(rules), addressRangesIn(except)).map(formatIpv4);
}

export function isAmong(ranges: readonly string[], address: string): boolean {
  return covers(addressRangesIn(ranges), parseIpv4(address) ?? -1);
}

function covers(intervals: readonly Interval[], value: number): boolean {
  return intervals.some(([first, last]) => first <= value && value <= last);
}
