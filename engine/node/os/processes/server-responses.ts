// What a running server replies in each protocol, and how long that takes.
import { serveFromRoot } from "./served-files.ts";
import { rawResponse } from "./raw-responses.ts";
import { refusalAtSecurePort } from "./secure-port.ts";
import { siteResponseFor, siteFor } from "../../applications/nginx/respond.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { admissionResponseBody, type AdmissionRule } from "./admission-webhook.ts";
import type { Disk } from "../files/file-system.ts";
import { RELAYED } from "../../applications/reverse-proxy/dialect.ts";
import type { ServerProgram, ServerTask } from "./task.ts";
import type { HttpPath } from "./server-program.ts";

/** The server's only response, unless READY_SECONDS or HTTP_PATHS gives another. */
export function uniformResponse(
  server: ServerTask,
  exchange: Exclude<Exchange, { readonly kind: "tcp" }>,
  body: string,
  context: ResponseContext,
): Answer {
  if (exchange.kind === "grpc")
    return grpcResponse(server, "", server.program.isDescribed === true ? { ...context, latencyMillis: 0 } : context);
  const { paths, otherStatus } = server.program;
  return pathResponse(server, { status: otherStatus, body, ...paths[exchange.path.split("?")[0]] }, context);
}

export function protocolResponse(
  server: ServerTask,
  disk: Disk,
  exchange: Exclude<Exchange, { readonly kind: "tcp" }>,
  { condition, now, latencyMillis }: ResponseContext,
): Answer {
  const { protocol, handler, isSecurePort } =
    server.program.ports.find((listener) => listener.port === exchange.port) ?? {};
  if (server.program.reply !== undefined) return rawResponse(server.program.reply, latencyMillis);
  if (exchange.kind !== protocol) return { kind: "silent" };
  if (exchange.kind === "http" && handler !== undefined) return { kind: "http", status: 404, latencyMillis, handler };
  const refusal = isSecurePort && exchange.kind === "http" ? refusalAtSecurePort(exchange, latencyMillis) : undefined;
  if (refusal !== undefined) return refusal;
  // The response is not TLS, so the client aborts the handshake.
  if (exchange.kind === "http" && exchange.isTls === true && !hasCertificate(server.program, exchange.port))
    return { kind: "accepted", latencyMillis };
  if (exchange.kind === "grpc") return grpcResponse(server, exchange.service, { condition, now, latencyMillis });
  return httpResponse(server, disk, exchange, { condition, now, latencyMillis });
}

/** Among the catalog's programs, only Kubernetes components, webhooks and nginx with `ssl` have a certificate. */
export function hasCertificate({ paths, ports }: ServerProgram, port: number): boolean {
  return (
    ports.some((listener) => listener.port === port && (listener.hasTls ?? listener.isSecurePort) === true) ||
    port === 443 ||
    Object.values(paths).some((path) => path.admission !== undefined)
  );
}

interface ResponseContext {
  readonly condition: ServerTask["condition"];
  readonly now: Millis;
  readonly latencyMillis: Millis;
}

function grpcResponse(server: ServerTask, service: string, { condition, now, latencyMillis }: ResponseContext): Answer {
  if (!server.program.isGrpcHealthServed) return { kind: "grpc", status: "UNIMPLEMENTED", latencyMillis };
  if (service !== "" && server.program.paths[service] === undefined)
    return { kind: "grpc", status: "SERVICE_UNKNOWN", latencyMillis };
  const isServing = condition === "well" && now >= server.readyAt && areDependenciesHealthy(server);
  return { kind: "grpc", status: isServing ? "SERVING" : "NOT_SERVING", latencyMillis };
}

type HttpExchange = Extract<Exchange, { readonly kind: "http" }>;

function httpResponse(server: ServerTask, disk: Disk, exchange: HttpExchange, context: ResponseContext): Answer {
  const { condition, now, latencyMillis } = context;
  const { path, body } = exchange;
  const pathname = path.split("?")[0];
  const route = server.program.paths[pathname] ?? server.program.paths[server.program.isAnyPath === true ? "/" : ""];
  if (condition === "broken" && route?.isAlwaysWell !== true) return { kind: "http", status: 500, latencyMillis };
  if (route?.admission !== undefined) return admissionResponse(route, route.admission, { body, latencyMillis });
  if (route?.method !== undefined && route.method !== exchange.method)
    return { kind: "http", status: 405, latencyMillis };
  if (route !== undefined) return pathResponse(server, route, { condition, now, latencyMillis });
  return fileResponse(server, disk, exchange, context);
}

/** Serves a request from the nginx configuration or the document root. */
function fileResponse(
  server: ServerTask,
  disk: Disk,
  exchange: HttpExchange,
  { now, latencyMillis }: ResponseContext,
): Answer {
  const { path } = exchange;
  const pathname = path
    .split("?")[0]
    .replace(/%([2-7][\dA-F])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
  const site = siteFor(server.program.sites, exchange);
  if (site !== undefined) {
    const { served: _, realm: _realm, isProxied, ...response } = siteResponseFor(site, disk, pathname, exchange);
    if (isProxied === true) return RELAYED;
    const { location } = response;
    const withAbsoluteLocation =
      location?.startsWith("/") === true ? { ...response, location: originOf(exchange) + location } : response;
    return { kind: "http", latencyMillis, ...withAbsoluteLocation };
  }
  const { documentRoot, applicationPath } = server.program;
  const otherStatus =
    applicationPath !== undefined && pathname.startsWith(applicationPath) ? 200 : server.program.otherStatus;
  if (documentRoot === undefined)
    return { kind: "http", status: now < server.readyAt ? 503 : otherStatus, latencyMillis };
  return {
    kind: "http",
    latencyMillis,
    ...serveFromRoot(server.program, disk, documentRoot, { ...exchange, path: pathname }),
  };
}

/** A body that is not an AdmissionReview gets status 400. */
function admissionResponse(
  path: HttpPath,
  rule: AdmissionRule,
  request: {
    readonly body: string | undefined;
    readonly latencyMillis: Millis;
  },
): Answer {
  const body = admissionResponseBody(rule, request.body ?? "");
  if (body === undefined) return { kind: "silent" };
  const latencyMillis = request.latencyMillis + (path.latencyMillis ?? 0);
  return body === ""
    ? { kind: "http", status: 400, latencyMillis }
    : { kind: "http", status: 200, latencyMillis, body };
}

function pathResponse(server: ServerTask, path: HttpPath, { now, latencyMillis }: ResponseContext): Answer {
  const isReady = now >= server.readyAt || path.isAlwaysWell === true;
  const isHealthy = path.isDependent !== true || areDependenciesHealthy(server);
  const isFailing = path.failsAfterMillis !== undefined && now >= server.startedAt + path.failsAfterMillis;
  const normalStatus = isReady && isHealthy ? path.status : 503;
  const status = isFailing ? 500 : normalStatus;
  const slowest = path.isDependent === true ? dependencyLatency(server) : 0;
  return {
    kind: "http",
    status,
    latencyMillis: latencyMillis + (path.latencyMillis ?? 0) + workOf(server, path) + slowest,
    ...(path.body === undefined || status !== path.status ? {} : { body: path.body }),
    ...(path.location === undefined ? {} : { location: path.location }),
    ...(server.program.isDescribed && { isInterruptible: true }),
  };
}

function workOf({ workSlowdown }: ServerTask, { workMillis = 0 }: HttpPath): Millis {
  return Math.ceil(workMillis * workSlowdown);
}

function areDependenciesHealthy(server: ServerTask): boolean {
  return server.program.dependencies.every((name) => {
    const response = get(server.dependencies, name);
    return (
      response !== undefined && (response.kind === "accepted" || (response.kind === "http" && response.status < 400))
    );
  });
}

/** The timeout for a call to an unreachable dependency. The model assumes a driver's typical connect timeout. */
export const DEPENDENCY_TIMEOUT_MILLIS: Millis = 500;

function dependencyLatency(server: ServerTask): Millis {
  let longest: Millis = 0;
  forEach(server.dependencies, (response) => {
    const failureMillis = response.kind === "refused" ? 0 : DEPENDENCY_TIMEOUT_MILLIS;
    const millis = "latencyMillis" in response ? response.latencyMillis : failureMillis;
    if (millis > longest) longest = millis;
  });
  return longest;
}

/** What nginx puts before a path to which it redirects. */
function originOf({ host, port, isTls }: Extract<Exchange, { readonly kind: "http" }>): string {
  const [scheme, usualPort] = isTls === true ? ["https", 443] : ["http", 80];
  return host === undefined ? "" : `${scheme}://${host.split(":")[0]}${port === usualPort ? "" : `:${port}`}`;
}
