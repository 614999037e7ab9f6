import type { TraceLine } from "@workbook/engine";

/** The facts of one `PacketPassed` trace line, as strings. */
export type PacketHopFacts = Readonly<Record<string, string>>;

/** Returns the packet hops in a trace, oldest first. */
export function packetHopsIn(lines: readonly TraceLine[]): readonly PacketHopFacts[] {
  return lines.flatMap(({ reason, facts = {} }) =>
    reason === "PacketPassed"
      ? [Object.fromEntries(Object.entries(facts).map(([name, fact]) => [name, String(fact)]))]
      : [],
  );
}
