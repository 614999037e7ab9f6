// kubectl's errors for an unreachable server. Source: kubectl 1.36.4 against a closed port.
import { goQuote } from "../../api/go/quote.ts";
import type { ApiRequest } from "../../api/wire.ts";
import type { Kubeconfig } from "./config/connection.ts";
import { failureError, type Failure } from "../library/failure.ts";

export type Unreachable = Extract<Failure, { readonly kind: "unreachable" }>;

/**
 * Creates the error of Go's net/http for a failed request. `cause` is the network error, such as `connection refused`.
 */
export function unreachableServerError(
  config: Pick<Kubeconfig, "server">,
  request: Omit<ApiRequest, "body">,
  cause: string,
): Error {
  const host = hostOf(config.server);
  const { method } = request;
  const verb = `${method.charAt(0)}${method.slice(1).toLowerCase()}`;
  const detail =
    cause === "connection refused" ? `dial tcp ${host.replace(/^localhost\b/, "127.0.0.1")}: connect: ${cause}` : cause;
  const message = `${verb} ${goQuote(urlOf(config, request))}: ${detail}`;
  return failureError({ kind: "unreachable", host, cause: detail, message });
}

export function urlOf(
  { server }: Pick<Kubeconfig, "server">,
  { path, query = {} }: Pick<ApiRequest, "path" | "query">,
): string {
  const queryString = Object.keys(query)
    .toSorted()
    .map((name) => `${name}=${encodeURIComponent(query[name] ?? "")}`)
    .join("&");
  return `${server}${path}${queryString === "" ? "" : `?${queryString}`}`;
}

export function hostOf(server: string): string {
  return server.replace(/^\w+:\/\//, "").split("/")[0];
}

/** Returns the failure in a caught error if the server was unreachable. */
export function unreachableIn(caught: unknown): Unreachable | undefined {
  const failure = caught instanceof Error && "failure" in caught ? (caught.failure as Failure) : undefined;
  return failure?.kind === "unreachable" ? failure : undefined;
}
