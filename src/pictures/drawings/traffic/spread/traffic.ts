// When the requests are drawn where, and how they use connections and Pods.
import type { SpreadPicture, SpreadRequest } from "./spread.ts";

/** How long a request is drawn on its way to a Pod, to the load balancer that chooses one, and dropping onto the pile. */
export const TRAVEL_MILLIS = 1300;
export const FORK_MILLIS = 546;
export const DROP_MILLIS = 350;

export function doneAt({ at }: SpreadRequest): number {
  return at + TRAVEL_MILLIS;
}

export function hasFailed({ server }: SpreadRequest): boolean {
  return server === "";
}

/** The connections that the client, and a proxy, have opened for these requests. */
export function countConnections(requests: readonly SpreadRequest[]): Readonly<Record<"client" | "proxy", number>> {
  return {
    client: new Set(requests.map(({ connection }) => connection)).size,
    proxy: new Set(requests.flatMap(({ upstream }) => upstream ?? [])).size,
  };
}

export function isKeptAlive(requests: readonly SpreadRequest[]): boolean {
  return countConnections(requests).client < requests.length;
}

/** The Pod to which a kept connection takes every request, if there is one. */
export function pinnedServerOf(requests: readonly SpreadRequest[]): string | undefined {
  const [first] = requests;
  if (first === undefined || hasFailed(first) || !isKeptAlive(requests)) return undefined;
  return requests.every(({ server }) => server === first.server) ? first.server : undefined;
}

/** The first request of each kept connection that passes through to one Pod. */
export function findPipes(requests: readonly SpreadRequest[]): readonly SpreadRequest[] {
  return [...Map.groupBy(requests, ({ connection }) => connection).values()]
    .filter((own) => pinnedServerOf(own) !== undefined)
    .flatMap((own) => own.slice(0, 1));
}

/** The number of requests that each Pod would get if all got the same. */
export function evenShareOf({ requests, servers }: SpreadPicture): number {
  return Math.ceil(requests.length / servers.length);
}

/** Whether one Pod has served more than its even share of the run, and the others nothing. */
export function isLopsided(data: SpreadPicture, now: number): boolean {
  const done = data.requests.filter((request) => doneAt(request) <= now);
  return done.length > evenShareOf(data) && done.every(({ server }) => server === done[0]?.server);
}
