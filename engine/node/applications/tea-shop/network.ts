// The shop's outgoing connections. Follows network.js.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { resolve } from "../../os/connections/resolver.ts";
import type { ShopProcess } from "./process.ts";

/** Where the real program throws. */
export interface Failure {
  readonly error: string;
  /** The server has accepted the connection, but has not responded. */
  readonly isSilent?: true;
}

type Response = Extract<Answer, { readonly kind: "accepted" | "http" }>;

const CAUSES: Readonly<Record<string, string>> = { refused: "connection refused", unreachable: "no route to host" };

export function send(
  process: ShopProcess,
  host: string,
  exchange: Exchange,
  timeoutMillis: Millis,
): Response | Failure {
  const found = resolve(host, process.context);
  if (found.kind !== "address")
    return { error: found.kind === "unknown" ? "unknown host" : `not simulated: ${found.what}` };
  const response = process.context.inside?.fetch(found.ip, exchange, timeoutMillis) ?? { kind: "unreachable" };
  if (response.kind === "silent") return { error: "timed out", isSilent: true };
  if (response.kind !== "accepted" && response.kind !== "http") return { error: CAUSES[response.kind] ?? "timed out" };
  process.latencyMillis += Math.min(response.latencyMillis, timeoutMillis);
  return response.latencyMillis < timeoutMillis ? response : { error: "timed out" };
}

/** Sends a GET, or a POST if there is a body. */
export function call(
  process: ShopProcess,
  url: string,
  { body, timeoutMillis }: { readonly body?: string | undefined; readonly timeoutMillis: Millis },
): { readonly status: number; readonly body: string } | Failure {
  const [, authority = "", path] = /^http:\/\/([^/]+)(.*)/.exec(url) ?? [];
  const [host, port = 80] = authority.split(":");
  const request = { kind: "http", host: authority, port: Number(port), path: path || "/" } as const;
  const response = send(
    process,
    host,
    body === undefined ? request : { ...request, method: "POST", body },
    timeoutMillis,
  );
  if ("error" in response) return { ...response, error: `${url}: ${response.error}` };
  return response.kind === "http"
    ? { status: response.status, body: response.body ?? "" }
    : { error: `${url}: connection closed` };
}

/** The time since 1970, which stays the same when the step is repeated. */
export function clockOf({ context }: ShopProcess): number {
  return context.epochMillis + (context.inside?.clock() ?? context.now);
}
