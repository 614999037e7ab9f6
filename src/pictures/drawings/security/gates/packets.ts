import { viewFacts } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";

/** A DNS query, or the first packet of a TCP connection. */
export interface Opening {
  /** The id of its first line in the trace. */
  readonly id: number;
  readonly source: string;
  /** The address that it was sent to, and the one that it had after any translation. */
  readonly called: string;
  readonly destination: string;
  readonly port: string;
  readonly query: string | undefined;
  /** The reply that reached the sender, as tcpdump prints it. */
  readonly reply: string | undefined;
}

export function openingsOf({ start, execution }: RecordedRun): readonly Opening[] {
  return viewFacts.network(execution.world, start.simulation.trace?.line.id).exchanges.flatMap(({ id, hops }) => {
    const ipHops = hops.filter(({ after }) => after.protocol !== "ARP");
    const [first] = ipHops;
    if (first === undefined) return [];
    const query = / A\? (\S+)\. /.exec(first.after.summary)?.[1];
    if (query === undefined && !first.after.summary.includes("Flags [S]")) return [];
    const { after } = ipHops.findLast(({ packet }) => packet === first.packet) ?? first;
    const [source] = first.after.source.split(":");
    const [called] = first.after.destination.split(":");
    const [destination, port = ""] = (after.inner ?? after).destination.split(":");
    const reply = ipHops.find(({ namespace, decision }) => namespace === first.namespace && decision === "delivered");
    return [{ id, source, called, destination, port, query, reply: reply?.after.summary }];
  });
}
