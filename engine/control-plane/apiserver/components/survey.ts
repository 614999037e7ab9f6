// Component statuses and the control plane's Leases are not stored. The server derives them from a survey of its host's
// processes when a client asks, so renewing a Lease takes no step and no revision.
import { probeEtcd } from "../storage/consistent-read.ts";
import { type ServerCall, type ServerTurn, surveyHost } from "../state.ts";

/** Controllers have no use for the derived Leases, and a real candidate must see only stored ones. */
export function isController(client: string): boolean {
  return /-controller(?:-manager)?$/.test(client);
}

export function asksAboutComponents({ served: { prefix }, info: { namespace }, exchange }: ServerCall): boolean {
  return (
    prefix === "componentstatuses" ||
    (prefix === "leases" && ["", "kube-system"].includes(namespace) && !isController(exchange.client))
  );
}

/** The request is handled again with the results. */
export function inspectComponents(turn: ServerTurn, { served, info, exchange }: ServerCall): void {
  const concernsEtcd = served.prefix === "componentstatuses" && ["", "etcd-0"].includes(info.name);
  if (concernsEtcd && turn.state.isCareful && exchange.probed === undefined) probeEtcd(turn, exchange);
  else surveyHost(turn, exchange);
}
