// After etcd v3.6 client/v3 (client.go, retry_interceptor.go); not modelled: the balancer's round robin (the endpoints are tried in order).
import type { CommandAsk } from "../library/command.ts";
import type { FromEtcd, ToEtcd } from "../../control-plane/etcd/messages.ts";
import { rfc3339Micro } from "../../foundations/formats/time.ts";
import { printErr, type EtcdctlContext, type EtcdctlSteps } from "./context.ts";

/** A request without its ID, which the host assigns. */
export type EtcdRequest = ToEtcd extends infer Kind ? (Kind extends ToEtcd ? Omit<Kind, "id"> : never) : never;

export type EtcdCallResult<Kind extends FromEtcd["kind"]> =
  | {
      readonly kind: "answered";
      readonly response: Extract<FromEtcd, { readonly kind: Kind }>;
      readonly endpoint: string;
    }
  /** `error` is etcd's, or the client's own `context deadline exceeded`. */
  | { readonly kind: "failed"; readonly error: string };

/** Sends a request to the first reachable endpoint. Retries etcd's own timeouts until the command's timeout expires. */
export function* callEtcd<Kind extends FromEtcd["kind"]>(
  context: EtcdctlContext,
  request: EtcdRequest,
  expected: Kind,
): EtcdctlSteps<EtcdCallResult<Kind>> {
  const startedAt = yield* clock();
  for (let attempt = 0; ; attempt++) {
    const remainingMillis = context.timeoutMillis - ((yield* clock()) - startedAt);
    const result = yield* callOnce({ ...context, timeoutMillis: remainingMillis }, request, expected);
    if (result.kind === "failed") yield* warn(context, attempt, result.detail);
    if (result.kind === "answered" || !isWorthRetrying(result.error)) return result;
  }
}

function isWorthRetrying(error: string): boolean {
  return error.startsWith("etcdserver: request timed out");
}

function* callOnce<Kind extends FromEtcd["kind"]>(
  context: EtcdctlContext,
  request: EtcdRequest,
  expected: Kind,
): EtcdctlSteps<EtcdCallResult<Kind> & { readonly detail: string }> {
  let rejection: string | undefined;
  for (const endpoint of context.endpoints) {
    const response = yield callEffect(context, endpoint, request);
    if (response.kind === "unreachable") {
      if (response.message === "not authenticated") rejection ??= yield* handshakeError(context, endpoint);
      continue;
    }
    if (response.kind !== "reply") return { kind: "failed", error: "context deadline exceeded", detail: DEADLINE };
    const message = response.message as FromEtcd;
    if (message.kind === "failed") {
      const { error, wasNeverProposed } = message;
      // v3_server.go processInternalRaftRequestOnce: where nothing could be proposed, the server's own deadline is the answer.
      const detail = wasNeverProposed ? DEADLINE : `rpc error: code = ${codeOf(error)} desc = ${error}`;
      return { kind: "failed", error, detail };
    }
    if (message.kind === expected) {
      return {
        kind: "answered",
        response: message as Extract<FromEtcd, { readonly kind: Kind }>,
        endpoint,
        detail: "",
      };
    }
  }
  yield { kind: "sleep", millis: context.timeoutMillis };
  return { kind: "failed", error: "context deadline exceeded", detail: unreachableError(context, rejection) };
}

/** Returns undefined if the member is down, because the connection then fails before any handshake. */
function* handshakeError(context: EtcdctlContext, endpoint: string): EtcdctlSteps<string | undefined> {
  const trusted = { ...context, tls: { isConfigured: true } };
  const response = yield callEffect(trusted, hostPortOf(endpoint), { kind: "status" });
  if (response.kind === "reply")
    return urlOf(context, endpoint).startsWith("https:") ? context.tls.problem : "error reading server preface: EOF";
  const lacksTls = response.kind === "unreachable" && response.message === "not authenticated";
  return lacksTls ? "transport: authentication handshake failed: EOF" : undefined;
}

function* clock(): EtcdctlSteps<number> {
  const now = yield { kind: "now" };
  return now.kind === "now" ? now.millis : 0;
}

function callEffect(context: EtcdctlContext, endpoint: string, message: object): CommandAsk {
  const { tls, timeoutMillis } = context;
  return {
    kind: "call",
    url: urlOf(context, endpoint),
    hasCertificate: tls.problem === undefined,
    message,
    timeoutMillis,
  };
}

function urlOf({ tls }: EtcdctlContext, endpoint: string): string {
  const scheme = tls.isConfigured && !endpoint.includes("://") ? "https://" : "";
  // Go takes brackets off any host, and many guides write https://[127.0.0.1]:2379.
  return scheme + endpoint.replace(/\[([\d.]+)\]/, "$1");
}

/** Opens a stream to the first reachable endpoint, and returns whether there was one. Streams are numbered from 0. */
export function* openStream(context: EtcdctlContext, request: EtcdRequest): EtcdctlSteps<boolean> {
  for (const endpoint of context.endpoints) {
    const response = yield { ...callEffect(context, endpoint, request), isStream: true } as CommandAsk;
    if (response.kind === "done") return true;
  }
  return false;
}

export function callEndpoint<Kind extends FromEtcd["kind"]>(
  context: EtcdctlContext,
  endpoint: string,
  options: { readonly request: EtcdRequest; readonly expected: Kind },
): EtcdctlSteps<EtcdCallResult<Kind>> {
  return callEtcd({ ...context, endpoints: [endpoint] }, options.request, options.expected);
}

const DEADLINE = "rpc error: code = DeadlineExceeded desc = context deadline exceeded";

function unreachableError({ endpoints: [endpoint = ""] }: EtcdctlContext, rejection: string | undefined): string {
  const reason =
    rejection ?? `transport: Error while dialing: dial tcp ${hostPortOf(endpoint)}: connect: connection refused`;
  const dial = `connection error: desc = \\"${reason}\\"`;
  return `rpc error: code = DeadlineExceeded desc = latest balancer error: ${dial}`;
}

function hostPortOf(endpoint: string): string {
  return endpoint.replace(/^\w+:\/\//, "");
}

/** The line that the client library logs for a call that failed. */
function* warn(context: EtcdctlContext, attempt: number, error: string): EtcdctlSteps<void> {
  const ts = rfc3339Micro(yield* clock());
  const target = `etcd-endpoints://0xc000000000/${hostPortOf(context.endpoints[0] ?? "")}`;
  const escaped = error.includes('\\"') ? error : error.replaceAll('"', '\\"');
  yield* printErr(
    `{"level":"warn","ts":"${ts}","logger":"etcd-client","caller":"v3/retry_interceptor.go:66",` +
      `"msg":"retrying of unary invoker failed","target":"${target}","attempt":${attempt},"error":"${escaped}"}\n`,
  );
}

/** The gRPC code of each error. Source: api/v3rpc/rpctypes/error.go. */
function codeOf(error: string): string {
  if (error.includes("required revision")) return "OutOfRange";
  if (error.includes("not found")) return "NotFound";
  if (error.includes("space exceeded")) return "ResourceExhausted";
  if (/unhealthy|no leader|timed out|leader changed|not ready|not enough started/.test(error)) return "Unavailable";
  if (/learner/.test(error)) return "FailedPrecondition";
  if (error.includes("Peer URLs already exists")) return "FailedPrecondition";
  return "FailedPrecondition";
}
