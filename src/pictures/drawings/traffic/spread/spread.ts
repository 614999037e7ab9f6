import type { World } from "@workbook/engine";
import type { Picture, Values } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, RecordedRun } from "../../contract.ts";
import { listObjects } from "../../reading/lookup.ts";
import { type CommandTraffic, readCommands } from "./read-commands.ts";

export interface SpreadOptions {
  /** The requests pass the proxy, and then the Service. */
  readonly proxy?: string;
  readonly service?: string;
  /** What to say beside the last of them. */
  readonly notes?: readonly { readonly label: string }[];
  /** The names of Pods or Deployments. Each Pod responds with its name. */
  readonly servers: readonly { readonly name: string }[];
  /** Draws only the requests of the commands that contain this text. */
  readonly only?: string;
}

export interface SpreadRequest {
  readonly at: number;
  readonly connection: number;
  /** The number of the connection on which a proxy forwarded it. */
  readonly upstream?: number | undefined;
  /** Empty if the request failed. */
  readonly server: string;
}

export interface SpreadServer {
  readonly name: string;
  readonly isNew: boolean;
  readonly isDeleted: boolean;
}

export interface SpreadPicture {
  readonly requests: readonly SpreadRequest[];
  readonly servers: readonly SpreadServer[];
  /** When the Pods were replaced, if they were. */
  readonly replacedAt: number;
  readonly length: number;
  /** Whether the commands sent nothing to a cluster IP. */
  readonly skipsService: boolean;
}

// curl's requests take no visible time, so they are drawn at a steady pace.
const REQUEST_MILLIS = 400;
const PAUSE_MILLIS = 1900;
const REVEAL = 0.97;

/** How the run's requests were distributed across the servers. */
export function spreadOf(run: RecordedRun, picture: Picture): PictureResult<SpreadPicture> {
  const { start, execution } = run;
  const options = picture as Picture & SpreadOptions;
  const podsIn = (world: World): readonly string[] =>
    listObjects(world, "pods", "default")
      .map(({ metadata }) => metadata.name ?? "")
      .filter((pod) => options.servers.some(({ name }) => pod === name || pod.startsWith(`${name}-`)));
  const first = podsIn(start);
  const last = podsIn(execution.world);
  const names = [...new Set([...first, ...last])];
  if (names.length === 0) throw new Error("the spread picture finds no Pod for its servers");
  const servers = names.map((name) => ({ name, isNew: !first.includes(name), isDeleted: !last.includes(name) }));
  const commands = selectCommands(readCommands(run, names), options);
  const { requests, replacedAt } = timeRequests(commands);
  if (requests.length === 0) throw new Error("the spread picture finds no request");
  const skipsService = !commands.some(({ usesService }) => usesService);
  const length = Math.max(0, ...requests.map(({ at }) => at)) + PAUSE_MILLIS;
  return { data: { requests, servers, replacedAt, length, skipsService }, reveal: REVEAL, facts: factsOf(requests) };
}

export function factsOf(requests: readonly Pick<SpreadRequest, "connection" | "server">[]): Values {
  const served = requests.filter(({ server }) => server !== "");
  const loads = [...Map.groupBy(served, ({ server }) => server)]
    .map(([server, own]) => ({ server, count: own.length }))
    .toSorted((a, b) => b.count - a.count);
  return {
    connections: new Set(requests.map(({ connection }) => connection)).size,
    sent: requests.length,
    failed: requests.length - served.length,
    servers: loads.length,
    busiest: loads[0]?.server ?? "",
    most: loads[0]?.count ?? 0,
    fewest: loads.at(-1)?.count ?? 0,
  };
}

/** Ends with the last command whose requests are drawn. */
function selectCommands(commands: readonly CommandTraffic[], { only = "" }: SpreadOptions): readonly CommandTraffic[] {
  const wanted = commands.filter(({ line, servers }) => servers.length === 0 || line.includes(only));
  return wanted.slice(0, wanted.findLastIndex(({ servers }) => servers.length > 0) + 1);
}

/** A command without requests is the one that replaces the Pods. */
function timeRequests(commands: readonly CommandTraffic[]): Pick<SpreadPicture, "requests" | "replacedAt"> {
  const requests: SpreadRequest[] = [];
  let at = 0;
  let replacedAt = 0;
  for (const { servers, opened } of commands) {
    if (servers.length === 0) {
      replacedAt = at + PAUSE_MILLIS;
      at = replacedAt + 2 * REQUEST_MILLIS;
      continue;
    }
    const first = requests.length;
    for (const [index, server] of servers.entries()) {
      // A command's connections share its requests evenly, and are numbered from its first request.
      const numberAmong = (count: number): number => first + Math.floor((index * count) / servers.length);
      const upstream = opened.proxy === 0 ? undefined : numberAmong(opened.proxy);
      requests.push({ at, connection: numberAmong(opened.client), upstream, server });
      at += REQUEST_MILLIS;
    }
  }
  return { requests, replacedAt };
}
