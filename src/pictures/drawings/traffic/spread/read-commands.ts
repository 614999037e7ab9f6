// The requests that commands such as curl have sent. Their output has the responses, and the trace the connections.
import { outcomeOf, trace, type TraceLine } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import { listObjects } from "../../reading/lookup.ts";

export interface CommandTraffic {
  readonly line: string;
  /** The Pod that served each request. Empty for a request that failed. */
  readonly servers: readonly string[];
  /** The numbers of connections. The client opens the first one. */
  readonly opened: Readonly<Record<"client" | "proxy", number>>;
  readonly usesService: boolean;
}

type Hop = NonNullable<TraceLine["facts"]>;

const FAILURE = /^HTTP\/1\.1 [45]|^curl: \(/;
const COUNT_OF_UNIQ = /^ +(\d{1,3}) /;

export function readCommands({ start, execution }: RecordedRun, pods: readonly string[]): readonly CommandTraffic[] {
  const { world, commands } = execution;
  const lines = trace(world, start.simulation.trace?.line.id);
  const clusterIps = new Set<unknown>(listObjects(world, "services").map(({ spec }) => spec.clusterIP));
  const owners = new Map<unknown, string | undefined>(
    listObjects(world, "pods", "default").map(({ metadata, status }) => [status?.podIP, metadata.name]),
  );
  return commands.map(({ number, line, startedAt }, position) => {
    const endedAt = commands[position + 1]?.startedAt ?? Infinity;
    const own = lines.filter(({ at }) => at > startedAt && at <= endedAt);
    const sent = findSynPackets(own, "sent");
    const client = sent.filter((hop) => hop["source"] === sent[0]?.["source"]).length;
    const responses = sent.length === 0 ? [] : readResponses(outcomeOf(world, number).terminal, pods);
    // The trace leaves out the later connections of a long loop.
    if (client > 1 && client < responses.length) throw new Error("the spread picture cannot count these connections");
    const reached = findSynPackets(own, "delivered").flatMap((hop) =>
      pods.filter((pod) => pod === owners.get(hop["destination"])),
    );
    // A pipeline may have sorted or merged the responses. If each had its own connection, the trace has their order.
    const isTraced = responses.length > 0 && reached.length >= responses.length && !responses.includes("");
    return {
      line,
      servers: isTraced ? reached : responses,
      opened: { client, proxy: sent.length - client },
      usesService: sent.some((hop) => clusterIps.has(hop["destination"])),
    };
  });
}

function findSynPackets(lines: readonly TraceLine[], decision: "sent" | "delivered"): readonly Hop[] {
  const hops = lines
    .map(({ facts }) => facts ?? {})
    .filter((hop) => hop["kind"] === "TCP S" && hop["step"] === "process" && hop["decision"] === decision);
  return [...new Map(hops.map((hop) => [hop["packet"], hop])).values()];
}

function readResponses(output: string, pods: readonly string[]): readonly string[] {
  return output.split("\n").flatMap((line) => {
    if (FAILURE.test(line)) return [""];
    const named = line.split(/\s+/).filter((word) => pods.includes(word));
    const length = Number(COUNT_OF_UNIQ.exec(line)?.[1] ?? 1);
    return Array.from({ length }, () => named).flat();
  });
}
