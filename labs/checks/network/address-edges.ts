// Picks the boundary addresses of CIDR blocks for checks to test. Two sets of blocks are equal if they agree on all of
// these addresses.
import { contains, objectAt, parseCidr, parseIpv4, specialBlockOf, type World } from "@workbook/engine";
import { type Condition, valuesAt } from "../goals.ts";
import { phrase } from "../../model/phrase.ts";

/** The first and the last address of each block, and their neighbors outside it. */
export function edgesOf(blocks: readonly string[]): readonly string[] {
  const edges = blocks.flatMap((block) => {
    const [base, bits] = block.trim().split("/");
    const address = parseIpv4(base);
    const size = 2 ** (32 - Number(bits));
    if (address === undefined) return [];
    const first = address - (address % size);
    return [first, first + size - 1, first - 1, first + size];
  });
  return [...new Set(edges)]
    .filter((address) => address >= 0 && address < 2 ** 32)
    .map((address) => [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join("."));
}

export function isInAny(blocks: readonly string[], address: string): boolean {
  return blocks.some((text) => {
    const block = parseCidr(text.trim());
    return block !== undefined && contains(block, parseIpv4(address) ?? 0);
  });
}

/** Addresses on the internet: a few that are far apart, and the edges of these blocks. */
export function publicEdgesOf(blocks: readonly string[]): readonly string[] {
  const isPublic = (address: string): boolean =>
    specialBlockOf(address) === undefined && !isInAny(["224.0.0.0/3"], address);
  return ["8.8.8.8", "11.0.0.1", "151.101.1.1", "223.5.5.5", ...edgesOf(blocks).filter(isPublic)];
}

/** The `loadBalancerSourceRanges` of a Service in `default`. */
export function sourceRangesOf(world: World, name: string): readonly string[] {
  const service = objectAt(world, { plural: "services", namespace: "default", name });
  return valuesAt(service, "spec.loadBalancerSourceRanges.*").map(String);
}

/** The source ranges of a Service shut out no client on the internet. */
export function openToInternet(reason: string, service: string): Condition {
  return {
    reason,
    inWorld: (world) => {
      const ranges = sourceRangesOf(world, service);
      const excluded =
        ranges.length === 0 ? undefined : publicEdgesOf(ranges).find((address) => !isInAny(ranges, address));
      return excluded && phrase("source-ranges-exclude", { service, address: excluded });
    },
  };
}
