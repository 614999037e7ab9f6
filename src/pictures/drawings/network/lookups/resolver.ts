// Reads a Pod's resolver configuration, and its DNS queries from the packets that it has sent.
import { exec, type Stored, trace, type World } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import { podAt } from "../../security/gates/objects.ts";
import type { Lookup, LookupsContent, Query } from "./model.ts";

interface Resolver {
  readonly ip: string | undefined;
  readonly ndots: number;
  readonly suffixes: readonly string[];
}

/** Undefined while the Pod does not run. */
export function resolverOf(world: World, { metadata, status }: Stored.Pod): Resolver | undefined {
  const command = `kubectl exec ${metadata.name} -n ${metadata.namespace} -- cat /etc/resolv.conf`;
  const { stdout, exitCode } = exec(world, command);
  if (exitCode !== 0) return undefined;
  return {
    ip: status?.podIP,
    ndots: Number(/ndots:(\d+)/.exec(stdout)?.[1] ?? 1),
    suffixes: /^search (.*)/m.exec(stdout)?.[1]?.split(" ") ?? [],
  };
}

/** As tcpdump prints it, with the port after the address. */
const QUERY = /([\d.]+)\.(\d+) > \S+ .*\bA\? (\S+)\. /;

interface SentQuery extends Query {
  readonly source: string;
}

/** It reads the trace, because the network view has only the latest exchanges. */
export function queriesBetween(start: World, end: World): readonly SentQuery[] {
  const packets = trace(end, start.simulation.trace?.line.id)
    .filter(({ reason, facts }) => reason === "PacketPassed" && facts?.["step"] === "process")
    .map(({ facts }) => ({ text: String(facts?.["packet"]), decision: facts?.["decision"] }));
  return packets.flatMap((packet, index) => {
    const [, source = "", port, name] = QUERY.exec(packet.text) ?? [];
    // A tunnel sends the packet again, behind its own header.
    const isTunneled = packet.text.split(" > ").length > 2;
    if (name === undefined || packet.decision !== "sent" || isTunneled) return [];
    const reply = packets
      .slice(index)
      .find(({ text, decision }) => decision === "delivered" && text.includes(`> ${source}.${port}:`));
    const address = reply?.text.match(/ A ([\d.]+)/)?.[1];
    const error = reply?.text.match(/NXDomain|ServFail|Refused/)?.[0].toUpperCase();
    return [{ source, name, reply: reply && (address ?? error ?? "NODATA"), isFound: address !== undefined }];
  });
}

export function lookupOf(
  { name, maxQueries }: Pick<Lookup, "name" | "maxQueries">,
  { ip, suffixes }: Omit<Resolver, "ndots">,
  sent: readonly SentQuery[],
): Lookup {
  const queries = sent.filter(({ source }) => source === ip);
  const candidates = name.endsWith(".") ? [] : [...suffixes.map((suffix) => `${name}.${suffix}`), name];
  const unsent = candidates.filter((candidate) => !queries.some((query) => query.name === candidate));
  const isGood = queries.at(-1)?.isFound === true && queries.length <= (maxQueries ?? Infinity);
  return { name, queries, unsent, maxQueries, isGood };
}

/** The lookup of the last word of the last command. Undefined if no Pod has sent a query. */
export function lastLookupIn({ start, execution: { world, commands } }: RecordedRun): LookupsContent | undefined {
  const sent = queriesBetween(start, world);
  const pod = podAt(world, sent[0]?.source ?? "");
  if (pod === undefined) return undefined;
  const resolver = resolverOf(world, pod);
  const name = commands.at(-1)?.line.split(" ").at(-1) ?? "";
  const lookup = lookupOf({ name }, resolver ?? { ip: pod.status?.podIP, suffixes: [] }, sent);
  return { pod: pod.metadata.name, ndots: resolver?.ndots, lookups: [lookup], isFailed: false };
}
