import { objectsIn, outcomeOf, type World } from "@workbook/engine";
import type { Picture } from "../../../session/explorable.ts";
import type { PictureResult, RecordedRun } from "../picture-source.ts";

export interface SpreadOptions {
  /** The requests pass the proxy, and then the Service. */
  readonly proxy?: string;
  readonly service?: string;
  /** What to say beside the last of them. */
  readonly notes?: readonly { readonly label: string }[];
  /** The names of Pods or Deployments. Each Pod responds with its name. */
  readonly servers: readonly { readonly name: string; readonly note?: string }[];
}

export interface SpreadRequest {
  readonly at: number;
  readonly millis: number;
  readonly connection: number;
  /** Empty if the request failed. */
  readonly server: string;
  readonly path?: string | undefined;
}

export interface SpreadPicture {
  readonly requests: readonly SpreadRequest[];
  readonly servers: readonly { readonly name: string; readonly isNew: boolean; readonly isDeleted: boolean }[];
  /** When the Pods were replaced, if they were. */
  readonly replacedAt: number;
  readonly length: number;
}

// curl's requests take no visible time, so they are drawn at a steady pace.
const REQUEST_MILLIS = 400;
const PAUSE_MILLIS = 1900;

/** How the run's requests were distributed across the servers. */
export function spreadOf(run: RecordedRun, picture: Picture): PictureResult<SpreadPicture> {
  const { start, execution } = run;
  const options = picture as Picture & SpreadOptions;
  const podsIn = (world: World): readonly string[] =>
    objectsIn(world, { plural: "pods", namespace: "default" })
      .map(({ metadata }) => metadata.name ?? "")
      .filter((pod) => options.servers.some(({ name }) => pod === name || pod.startsWith(`${name}-`)));
  const first = podsIn(start);
  const last = podsIn(execution.world);
  const names = [...new Set([...first, ...last])];
  if (names.length === 0) throw new Error("the spread picture finds no Pod for its servers");
  const servers = names.map((name) => ({ name, isNew: !first.includes(name), isDeleted: !last.includes(name) }));
  const single = execution.requests.map((request) => ({ ...request, at: request.at - start.simulation.now }));
  const { requests, replacedAt } = single.length > 0 ? { requests: single, replacedAt: 0 } : curlRequests(run, names);
  const length = Math.max(0, ...requests.map(({ at, millis }) => at + millis)) + PAUSE_MILLIS;
  const served: readonly SpreadRequest[] = requests.filter(({ server }) => server !== "");
  const shares = [...Map.groupBy(served, ({ server }) => server)].toSorted(([, a], [, b]) => b.length - a.length);
  const countOpen = ({ at, server }: SpreadRequest): number =>
    served.filter((other) => other.server === server && other.at <= at && other.at + other.millis >= at).length;
  return {
    data: { requests, servers, replacedAt, length },
    reveal: 0.97,
    facts: {
      sent: requests.length,
      failed: requests.length - served.length,
      servers: shares.length,
      busiest: shares[0]?.[0] ?? "",
      most: shares[0]?.[1].length ?? 0,
      fewest: shares.at(-1)?.[1].length ?? 0,
      mostOpen: Math.max(0, ...served.map(countOpen)),
    },
  };
}

/** Reads the responses of each `curl -i`. Another command between them is the one that replaces the Pods. */
function curlRequests(
  { execution }: RecordedRun,
  pods: readonly string[],
): Pick<SpreadPicture, "requests" | "replacedAt"> {
  const requests: SpreadRequest[] = [];
  let at = 0;
  let replacedAt = 0;
  for (const { number, line } of execution.commands) {
    if (!line.includes("curl ")) {
      replacedAt = at + PAUSE_MILLIS;
      at = replacedAt + 2 * REQUEST_MILLIS;
      continue;
    }
    const paths = [...line.matchAll(/ [\w-]+(\/\w+)/g)].map((match) => match[1]);
    const responses = outcomeOf(execution.world, number)
      .terminal.split(/^HTTP\/1\.1 /m)
      .slice(1);
    const opened = requests.length;
    for (const [index, response] of responses.entries()) {
      const server = pods.find((pod) => response.includes(`: ${pod}\n`)) ?? "";
      const connection = line.includes("Connection: close") ? requests.length : opened;
      requests.push({ at, millis: 0, connection, server, path: paths[index] });
      at += REQUEST_MILLIS;
    }
  }
  return { requests, replacedAt };
}
