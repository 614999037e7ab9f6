// traceroute 2.1: sends probes with increasing TTL until the destination replies. Probes go to unused UDP ports, or are
// TCP SYNs with -T. Not modeled: other methods, and host names of hops.
import { type Packet, packetOf } from "../../../network/stack/frame.ts";
import { send } from "../../../network/stack/journey.ts";
import { isLocal, routeTo, sourceFor } from "../../../network/stack/routing.ts";
import type { ReceivedPacket } from "../../../network/stack/traversal.ts";
import { optionsOf } from "../../../foundations/posix/options.ts";
import { fail, joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import type { AppletCall } from "../processes/applet-call.ts";
import { resolve, shownIp } from "../connections/resolver.ts";
import type { TaskContext } from "../processes/task.ts";
import { runJourney } from "./journeys.ts";
import { fabricOf, type Site, siteOf } from "./tables.ts";

/** Source of these defaults and limits: traceroute(8). */
const FIRST_PORT = 33_434;
const HOPS_MAX = 30;
const TTL_MAX = 255;
const PROBES_PER_HOP = 3;
const PROBES_MAX = 10;
const WAIT_SECONDS = "5";

const MARKS: Readonly<Record<string, string>> = {
  "host-unreachable": " !H",
  "network-unreachable": " !N",
  prohibited: " !X",
};

interface ProbeOptions {
  readonly source: string;
  readonly ip: string;
  /** The port to open, with -T. */
  readonly port: number | undefined;
  /** How long a probe waits for its response. */
  readonly waitMicros: number;
}

export function traceroute({ words }: AppletCall, context: TaskContext): ToolResult {
  const { operands, value, has, unknown } = optionsOf(words, { letters: "nf:m:q:w:4Tp:", most: 1 });
  const [host = ""] = operands;
  const site = siteOf(context);
  if (unknown !== undefined || host === "" || site === undefined) return notSimulated("traceroute", unknown ?? "this");
  const wait = value("w") ?? WAIT_SECONDS;
  if (!/^\d*\.?\d+$/.test(wait))
    return notSimulated("traceroute", `-w ${wait}`, { instead: "give one number of seconds" });
  const invalid = ["f", "m"].find((letter) => !/^\d+$/.test(value(letter) ?? "1") || Number(value(letter)) > TTL_MAX);
  if (invalid !== undefined)
    return notSimulated("traceroute", `-${invalid} ${value(invalid)}`, { instead: `give a TTL from 1 to ${TTL_MAX}` });
  const found = resolve(host, context);
  if (found.kind !== "address") return fail(`${host}: Name or service not known`, 2);
  const ip = shownIp(host, found.ip);
  const netns = fabricOf(site.networks).spaces[site.space];
  if (netns === undefined || (!isLocal(netns, ip) && routeTo(netns, ip) === undefined))
    return fail("connect: Network is unreachable");
  const port = has("T") ? Number(value("p") ?? 80) : undefined;
  const lines = hopLines(
    site,
    context,
    { source: sourceFor(netns, ip), ip, port, waitMicros: 1_000_000 * Number(wait) },
    value,
  );
  return stdoutResult(
    joinLines([`traceroute to ${host} (${ip}), ${value("m") ?? HOPS_MAX} hops max, 60 byte packets`, ...lines]),
  );
}

/** Probes from the TTL of `-f` to that of `-m`, and stops at the first reply other than "time exceeded". */
function hopLines(
  site: Site,
  context: TaskContext,
  options: ProbeOptions,
  value: (letter: string) => string | undefined,
): readonly string[] {
  const lines: string[] = [];
  for (let ttl = Number(value("f") ?? 1); ttl <= Number(value("m") ?? HOPS_MAX); ttl++) {
    const replies = Array.from({ length: Math.min(Number(value("q") ?? PROBES_PER_HOP), PROBES_MAX) }, (_, probe) =>
      sendProbe(site, context, { ...options, ttl, probe }),
    );
    lines.push(`${String(ttl).padStart(2)}  ${formatReplies(replies)}`);
    if (replies.some((reply) => reply !== undefined && typeOf(reply.packet) !== "time-exceeded")) break;
  }
  return lines;
}

function sendProbe(
  { networks, space }: Site,
  { now }: TaskContext,
  { source, ip, port, waitMicros, ttl, probe }: ProbeOptions & { readonly ttl: number; readonly probe: number },
): ReceivedPacket | undefined {
  const sourcePort = 40_000 + 3 * ttl + probe;
  const body: Packet["body"] =
    port === undefined
      ? { protocol: "udp", sourcePort, destinationPort: FIRST_PORT + 3 * (ttl - 1) + probe }
      : { protocol: "tcp", sourcePort, destinationPort: port, flags: "S" };
  const packet = packetOf({ source, destination: ip, ttl }, body, port === undefined ? 32 : 0);
  const plan = { now, seed: `traceroute ${space} ${ip} ${ttl} ${probe}` };
  const { received } = runJourney(networks, plan, (travel) => send(travel, space, packet));
  return received.find((reply) => reply.space === space && typeOf(reply.packet) !== "S" && reply.micros <= waitMicros);
}

/** The ICMP type or the TCP flags. "S" marks a packet that is a probe, not a reply. */
function typeOf({ body }: Packet): string {
  if (body.protocol === "udp" || body.protocol === "ipip") return "S";
  return body.protocol === "tcp" ? body.flags : body.type;
}

/** Prints each address once, before its round-trip times. */
function formatReplies(replies: readonly (ReceivedPacket | undefined)[]): string {
  let last = "";
  const texts = replies.map((reply) => {
    if (reply === undefined) return "*";
    const { source } = reply.packet;
    const name = source === last ? "" : `${source}  `;
    last = source;
    return `${name}${formatMillis(reply.micros)} ms${MARKS[typeOf(reply.packet)] ?? ""}`;
  });
  return texts.join(replies.includes(undefined) ? " " : "  ");
}

function formatMillis(micros: number): string {
  return `${Math.floor(micros / 1000)}.${String(micros % 1000).padStart(3, "0")}`;
}
