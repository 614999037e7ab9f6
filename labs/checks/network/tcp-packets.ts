import type { TraceLine } from "@workbook/engine";

/** A TCP packet at one step of its path. */
export interface TracedTcpPacket {
  /** The Pod or the node. */
  readonly at: string;
  readonly device: string;
  readonly step: string;
  readonly flags: string;
  readonly source: string;
  readonly destination: string;
  /** The table entry, such as a route or a rule, that decided this step. */
  readonly row: string | undefined;
  readonly isTranslated: boolean;
}

/** Matches tcpdump's format: `SOURCE.PORT > DESTINATION.PORT: Flags [S]`. */
const PACKET = /(\d+\.\d+\.\d+\.\d+)\.\d+ > (\d+\.\d+\.\d+\.\d+)\.\d+: Flags \[(\S+)\]/;

/** Returns the TCP packets in a trace, once for each step, with the addresses that they have after that step. */
export function packetsIn(lines: readonly TraceLine[]): readonly TracedTcpPacket[] {
  return lines.flatMap(({ reason, facts = {} }) => {
    const [, source = "", destination = "", flags] = PACKET.exec(String(facts["after"] ?? facts["packet"])) ?? [];
    if (reason !== "PacketPassed" || flags === undefined) return [];
    const [at = "", device = "", step = ""] = ["at", "device", "step"].map((key) => String(facts[key]));
    const row = facts["row"] === undefined ? undefined : String(facts["row"]);
    return [{ at, device, step, flags, source, destination, row, isTranslated: facts["decision"] === "translated" }];
  });
}
