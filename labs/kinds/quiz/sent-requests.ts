// Output does not prove who asked for it, or by which path. The requests of a command do.
import { requestsSince, trace, type World } from "@workbook/engine";
import { packetHopsIn } from "../../checks/network/packets.ts";
import { addressesIn } from "../../format/names.ts";

/** The address from which the learner's own machine reaches the nodes. */
const TERMINAL_ADDRESS = "192.168.64.1";

/**
 * A line for each request to the API server or etcd, such as `api GET /api/v1/nodes`, and then one for each TCP
 * connection, such as `tcp pod/client > service/api:80`. A destination is the one that the client asked for.
 */
export function describeRequests(before: World, after: World): string {
  const owners = new Map<string | undefined, string>([...addressesIn(before), [TERMINAL_ADDRESS, "terminal"]]);
  const nameOf = (address: string | undefined): string | undefined => owners.get(address) ?? address;
  const connections = packetHopsIn(trace(after, before.simulation.trace?.line.id))
    .filter(({ kind, step, decision }) => kind === "TCP S" && step === "process" && decision === "sent")
    .map(
      ({ source, destination, destinationPort }) => `tcp ${nameOf(source)} > ${nameOf(destination)}:${destinationPort}`,
    );
  const requests = requestsSince(before, after).map(({ server, verb, path }) => `${server} ${verb} ${path}`);
  return [...requests, ...connections].join("\n");
}
