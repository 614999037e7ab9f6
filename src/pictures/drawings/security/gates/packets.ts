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

/** The trace describes a packet as tcpdump prints it: `4242+ A? web. (21)` or `Flags [S], length 0`. */
const ADDRESS_QUERY = / A\? (\S+)\. /;
const SYN = "Flags [S]";

/** An exchange is a packet with all that it causes, and a hop is one step of one of those packets. */
export function openingsOf({ start, execution }: RecordedRun): readonly Opening[] {
  return viewFacts.network(execution.world, start.simulation.trace?.line.id).exchanges.flatMap(({ id, hops }) => {
    const ipHops = hops.filter((hop) => hop.after.protocol !== "ARP");
    const [firstHop] = ipHops;
    if (firstHop === undefined) return [];
    const asSent = firstHop.after;
    const query = ADDRESS_QUERY.exec(asSent.summary)?.[1];
    if (query === undefined && !asSent.summary.includes(SYN)) return [];
    const atLastHop = (ipHops.findLast(({ packet }) => packet === firstHop.packet) ?? firstHop).after;
    const [source] = asSent.source.split(":");
    const [called] = asSent.destination.split(":");
    // A packet that is dropped in a tunnel is still inside another.
    const [destination, port = ""] = (atLastHop.inner ?? atLastHop).destination.split(":");
    const replyHop = ipHops.find((hop) => hop.namespace === firstHop.namespace && hop.decision === "delivered");
    return [{ id, source, called, destination, port, query, reply: replyHop?.after.summary }];
  });
}
