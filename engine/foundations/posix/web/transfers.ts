// The transfers of one curl command: its URLs, and the connections that they share. Source: curl(1), URL and GLOBBING.
import { type WebRequestOptions, type WebTarget, targetOf, type WebSteps } from "./request.ts";

/** A longer range is not simulated. */
const RANGE_MAX = 100;

/** Expands a numeric range such as `/[1-3]`. Any other URL is returned unchanged. */
export function expandRange(url: string): readonly string[] {
  const [range, first = "", last = ""] = /\[(\d+)-(\d+)\]/.exec(url) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (range === undefined || length < 1 || length > RANGE_MAX) return [url];
  return Array.from({ length }, (_, at) => url.replace(range, String(Number(first) + at).padStart(first.length, "0")));
}

function serverOf({ host, port }: WebTarget): string {
  return `${host}:${port}`;
}

/** For each URL, the connection that it shares with others, if any. */
export function sharedConnections(urls: readonly string[]): readonly (WebRequestOptions["keepAlive"] | undefined)[] {
  const servers = urls.map((url) => serverOf(targetOf(url)));
  return servers.map((connection, at) => {
    if (servers.lastIndexOf(connection) > at) return { connection };
    return servers.indexOf(connection) < at ? { connection, isLast: true } : undefined;
  });
}

/** Runs the transfer, sending its requests to the `keepAlive` server over the shared connection. */
export function* withKeepAlive<Result>(
  transfer: WebSteps<Result>,
  keepAlive: WebRequestOptions["keepAlive"],
): WebSteps<Result> {
  let step = transfer.next();
  while (step.done !== true) {
    const operation = step.value;
    const isShared = operation.kind === "fetch" && serverOf(operation.target) === keepAlive?.connection;
    step = transfer.next(yield isShared ? { ...operation, options: { ...operation.options, keepAlive } } : operation);
  }
  return step.value;
}
