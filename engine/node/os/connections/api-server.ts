import { apiRequestOf, HTTP_TO_HTTPS, textOfResponse } from "../../../api/plain-http.ts";
import type { ApiResponse } from "../../../api/wire.ts";
import type { Exchange } from "../../../network/stack/exchange.ts";
import { awaitReply } from "../../queries.ts";
import type { RuntimeState } from "../../state.ts";
import { presentedIdentity } from "./served-tls.ts";
import type { FetchResponse } from "../../../foundations/posix/web/request.ts";

/** A request to the API server from a program in a container, as `curl` sends it with the token of its service account. Not modeled: watches. */
export function requestApiServer(
  state: RuntimeState,
  exchange: Exchange,
  timeLimitMillis: number,
  { now, client }: { readonly now: number; readonly client: string },
): FetchResponse {
  const { network } = state.settings;
  if (network === undefined) return { kind: "unreachable" };
  if (exchange.kind === "tcp") return { kind: "accepted", latencyMillis: 0, apiServerIp: network.apiServer };
  if (exchange.kind === "grpc") return { kind: "silent" };
  if (exchange.isTls !== true) return { kind: "http", status: 400, latencyMillis: 1, body: HTTP_TO_HTTPS };
  if (exchange.isWary === true) return { kind: "untrusted" };
  const { headers = {}, method, path, body, certificate } = exchange;
  const request = apiRequestOf({ method, path, headers, body });
  if (request.query?.["watch"] !== undefined) return { kind: "not-simulated", what: "a watch from inside a container" };
  const { message } = awaitReply(state, {
    kind: "send",
    to: network.server,
    message: {
      kind: "request",
      request: { ...request, origin: client },
      ...(certificate === undefined ? {} : { identity: presentedIdentity(certificate, state.epochMillis + now) }),
    },
    timeLimitMillis,
  });
  if (message.kind === "refused") return { kind: "refused" };
  if (message.kind !== "response") return { kind: "dropped" };
  const { response } = message as unknown as { readonly response: ApiResponse };
  const head = Object.entries(response.headers ?? {}).map(([name, value]) => `${name}: ${value}`);
  return {
    kind: "http",
    status: response.code,
    latencyMillis: 1,
    body: textOfResponse(response),
    ...(exchange.showsHead === true ? { head: [`HTTP/2 ${response.code} `, ...head] } : {}),
  };
}
