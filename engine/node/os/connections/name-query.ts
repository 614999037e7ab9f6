// A DNS query of a program: a datagram to port 53, and the reply of the name server that it reaches.
// Without the add-on `kubeadm` there are no CoreDNS Pods. A rule that `iptables` does not list then sends queries for
// 10.96.0.10 to 10.244.255.53, for which the gateway responds.
import { stream } from "../../../foundations/kernel/prng.ts";
import type { Address, Millis, Moment, Outcome } from "../../../foundations/kernel/process.ts";
import { VIRTUAL_NAME_SERVER } from "../../../network/stack/packet-filter.ts";
import type { NameAnswer, NameForward, NameQuery } from "../../../network/stack/resolve.ts";
import { isWithin } from "../../../network/stack/routing.ts";
import type { Payload } from "../../../network/stack/tcp.ts";
import type { NameQuestion, DnsQueryResult } from "../processes/container-network.ts";
import { awaitReply } from "../../queries.ts";
import type { RuntimeState } from "../../state.ts";
import { LOOP_START, type OpenConnection } from "./connection.ts";
import { networkAccess } from "./network-access.ts";
import { transferData, open, networkNamespaceAt, waitForTimeout } from "./sockets.ts";
import type { NetworkAccess } from "./network-state.ts";

/** Source: resolv.conf(5), timeout 5 s, attempts 2. */
const QUERY_TIMEOUT_MILLIS: Millis = 10_000;

/** Source: kubeadm's default Service CIDR. */
const SERVICE_CIDR = "10.96.0.0/12";

export function query(
  state: RuntimeState,
  {
    nodeNetwork,
    space,
    server,
  }: { readonly nodeNetwork: NetworkAccess; readonly space: string; readonly server: string },
  { name, type, isTcp, stream: queryStream }: NameQuestion,
): DnsQueryResult {
  const number = Math.min(nodeNetwork.count++, LOOP_START);
  const isTraced = nodeNetwork.isTraced && number < LOOP_START;
  const id = (stream(number, `${space} ${name}`).key >>> 0) % 65_536;
  // RFC 1035: a header of 12 bytes, the name with its length bytes, the type and the class.
  const bytes = 12 + name.length + 2 + 4;
  const request = { bytes, summary: `${id}+ ${type}? ${name}. (${bytes})` };
  const opening = { space, ip: server, port: 53, number, timeLimitMillis: QUERY_TIMEOUT_MILLIS, isTraced };
  const connection = open(state, nodeNetwork, isTcp === true ? opening : { ...opening, datagram: request });
  if (connection.kind === "dropped" && connection.hasLeft === true && !isWithin(SERVICE_CIDR, server))
    return nodeResolverResponse(name);
  if (connection.kind === "dropped" && connection.hasWaited !== true) waitForTimeout(state, opening);
  if (connection.kind !== "opened") return { code: connection.kind === "refused" ? "refused" : "silent" };
  const question = { name, type, ...podOf(connection, isTraced), ...(queryStream && { stream: queryStream }) };
  const reply = replyWithAliasTarget(state, serverOf(state, connection), question);
  const { sockets } = connection;
  if ("records" in reply) logAtServer(state, connection, { name, type, isTcp: isTcp === true, reply, id, bytes });
  if (sockets === undefined || !("records" in reply)) return reply;
  if (transferData(state, nodeNetwork, { sockets, request, response: responseOf(reply, id, bytes), isTraced }))
    return reply;
  waitForTimeout(state, opening);
  return { code: "silent" };
}

function podOf({ listener, responder }: OpenConnection, isTraced: boolean): Pick<NameQuery, "pod"> {
  return listener === "coredns" && responder !== undefined
    ? { pod: { host: responder.host, ip: responder.ip, isTraced } }
    : {};
}

/** A CoreDNS Pod of this node asks its upstream server. If no response arrives, CoreDNS runs into its own timeout. */
export function forwardQuery(state: RuntimeState, message: NameForward, { now, from }: Moment): Outcome<RuntimeState> {
  const { id, name, type, pod, upstream } = message;
  const nodeNetwork = networkAccess(state, now, { isTraced: pod.isTraced });
  const reply = query(
    state,
    { nodeNetwork, space: networkNamespaceAt(state, pod.ip), server: upstream },
    { name, type },
  );
  if (!("records" in reply)) return { state, effects: [] };
  return { state, effects: [{ kind: "send", to: from, message: { kind: "name-reply", id, reply } }] };
}

type CompletedQuery = Required<Omit<NameQuestion, "stream">> & {
  readonly reply: NameAnswer;
  readonly id: number;
  readonly bytes: number;
};

/** Adds the line of CoreDNS's log plugin to the log of the Pod that has answered. */
function logAtServer(
  state: RuntimeState,
  { responder, client }: OpenConnection,
  { name, type, isTcp, reply, id, bytes }: CompletedQuery,
): void {
  if ((reply.isLogged !== true && reply.error === undefined) || responder === undefined) return;
  const question = `${type} IN ${name}. ${isTcp ? "tcp" : "udp"} ${bytes} false ${isTcp ? 65_535 : 512}`;
  const result = `${reply.code} ${reply.isAuthoritative ? "qr,aa,rd" : "qr,rd,ra"} ${responseOf(reply, id, bytes).bytes}`;
  const text = `[INFO] ${client}:${32_768 + (id % 28_232)} - ${id} "${question}" ${result} 0.0001s`;
  for (const line of [
    ...(reply.error === undefined ? [] : [reply.error]),
    ...(reply.isLogged === true ? [text] : []),
  ]) {
    const message = { kind: "logged-query", ip: responder.ip, text: line };
    awaitReply(state, { kind: "send", to: responder.host, message, timeLimitMillis: QUERY_TIMEOUT_MILLIS });
  }
}

/** The process that answers; undefined for the nodes' own resolver. */
function serverOf({ settings }: RuntimeState, { listener, responder, ip }: OpenConnection): Address | undefined {
  if (listener !== "coredns") return responder?.host;
  return responder !== undefined || ip === VIRTUAL_NAME_SERVER ? settings.network?.names : undefined;
}

/** CoreDNS asks itself for the target of an alias that leaves its zone. Source: coredns plugin/backend_lookup.go, A. */
function replyWithAliasTarget(
  state: RuntimeState,
  to: Address | undefined,
  question: Omit<NameQuery, "kind" | "id">,
): DnsQueryResult {
  const reply = replyOf(state, to, question);
  if (!("records" in reply) || question.type !== "A") return reply;
  const alias = reply.records.at(-1);
  if (alias?.type !== "CNAME" || alias.value.endsWith(".cluster.local")) return reply;
  const target = replyOf(state, to, { name: alias.value, type: "A", ...(question.pod && { pod: question.pod }) });
  if (!("records" in target)) return reply;
  return { ...reply, records: [...reply.records, ...target.records], isOutside: target.isOutside === true };
}

function replyOf(
  state: RuntimeState,
  to: Address | undefined,
  question: Omit<NameQuery, "kind" | "id">,
): DnsQueryResult {
  if (to === undefined) return nodeResolverResponse(question.name);
  const message = { kind: "name-query", ...question };
  const response = awaitReply(state, { kind: "send", to, message, timeLimitMillis: QUERY_TIMEOUT_MILLIS }).message;
  if (response.kind === "name-reply") return (response as unknown as { readonly reply: NameAnswer }).reply;
  return { code: response.kind === "refused" ? "refused" : "silent" };
}

/** The nodes' own resolver knows no names of the cluster, and those of the Internet are not simulated. */
function nodeResolverResponse(name: string): NameAnswer {
  const isCluster = /\.(?:local|arpa)$/.test(name) || !name.includes(".");
  const empty = { isAuthoritative: false, records: [], additional: [] } as const;
  return isCluster ? { code: "NXDOMAIN", ...empty } : { code: "SERVFAIL", isOutside: true, ...empty };
}

const CODES: Readonly<Record<NameAnswer["code"], string>> = {
  NOERROR: "",
  NXDOMAIN: " NXDomain",
  SERVFAIL: " ServFail",
};

/** The size of the SOA record of cluster.local, which accompanies an empty answer. */
const AUTHORITY_BYTES = 93;

/** Source of the form: tcpdump 4.99, print-domain.c; `*` marks an authoritative answer and `-` that recursion is not available. */
function responseOf(
  { code, records, additional, isAuthoritative }: NameAnswer,
  id: number,
  questionBytes: number,
): Payload {
  const authority = records.length === 0 && isAuthoritative ? 1 : 0;
  const sizes = [...records, ...additional].map(
    ({ name, type, value }) => name.length + 12 + (type === "A" ? 4 : value.length + 2),
  );
  const bytes = sizes.reduce((sum, size) => sum + size, questionBytes + authority * AUTHORITY_BYTES);
  const answers = records.map(({ type, value }) => ` ${type} ${value}${type === "A" ? "" : "."}`).join(",");
  const counts = `${records.length}/${authority}/${additional.length}`;
  return { bytes, summary: `${id}${CODES[code]}${isAuthoritative ? "*-" : ""} ${counts}${answers} (${bytes})` };
}
