// The packets of a kubelet's probe. They are sent only while a capture runs on the node, and do not decide the probe's
// result. Follows kubernetes v1.36 pkg/probe/http/request.go. Not modeled: the requests after a redirect.
import type { Millis, Outcome } from "../../foundations/kernel/process.ts";
import type { Exchange } from "../../network/stack/exchange.ts";
import { networkAccess, takeNetworkEffects, withNetworks } from "../os/connections/network-access.ts";
import type { ProbeSent } from "../os/connections/network-state.ts";
import { payloadsOf } from "../os/connections/payloads.ts";
import { responseAt } from "../os/connections/response-at.ts";
import { packetTools } from "../os/network-tools/tools.ts";
import type { RuntimeState } from "../state.ts";

export function sendProbePackets(state: RuntimeState, probe: ProbeSent, now: Millis): Outcome<RuntimeState> {
  if (state.captures === undefined) return { state, effects: [] };
  const { ip, number, timeLimitMillis } = probe;
  const access = networkAccess(state, now);
  const networks = access.open();
  const opening = { space: networks.machine, ip, port: probe.exchange.port, number, timeLimitMillis, isTraced: false };
  const connection = packetTools.connect(networks, opening);
  if (connection.kind === "opened" && connection.sockets !== undefined) {
    const { sockets, client, responder } = connection;
    const exchange = withHeaders(probe.exchange, client);
    // Only a response that is computed now has its headers.
    const current = responseAt(state, responder?.ip ?? ip, exchange, now);
    const isCurrent = probe.answer.kind === "http" && current.kind === "http" && current.isRelayed !== true;
    const payloads = payloadsOf(exchange, isCurrent ? current : probe.answer, sockets);
    const isClosedByServer = probe.answer.kind === "http";
    packetTools.converse(networks, { sockets, ...payloads, isTraced: false, isClosedByServer });
  }
  return takeNetworkEffects(withNetworks(state, access));
}

function withHeaders(exchange: Exchange, client: string): Exchange {
  if (exchange.kind !== "http") return exchange;
  const { headers = {} } = exchange;
  const all = { ...headers, accept: headers["accept"] ?? "*/*", connection: "close" };
  return { ...exchange, client, showsHead: true, headers: all };
}
