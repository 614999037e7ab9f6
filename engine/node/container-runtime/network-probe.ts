// The requests of an HTTP, TCP or gRPC probe. Redirects follow kubernetes v1.36 pkg/probe/http/http.go, RedirectChecker.
import type { Millis } from "../../foundations/kernel/process.ts";
import type { Exchange } from "../../network/stack/exchange.ts";
import { probeEntries } from "../os/connections/access-log.ts";
import { isBoundElsewhere } from "../os/connections/bound-addresses.ts";
import { formatIpv4 } from "../../network/stack/address.ts";
import { podCidrOf } from "../os/connections/pod-network.ts";
import { podResponse, relayRequest, withClientAddress } from "../os/connections/response-at.ts";
import type { ProbeWatch, RuntimeState, Sandbox } from "../state.ts";
import type { ProbeActionResult } from "./cri.ts";

type Answered = Extract<ProbeActionResult, { readonly kind: "answered" }>;
type HttpExchange = Extract<Exchange, { readonly kind: "http" }>;

interface Target extends Pick<ProbeWatch, "ip" | "blocked"> {
  readonly sandbox: Sandbox | undefined;
  readonly now: Millis;
}

/** How long a probe waits for a reverse proxy to hear from its backend. */
const PROXY_PROBE_MILLIS: Millis = 5000;

const REQUESTS_MAX = 10;
const FOLLOWED: readonly number[] = [301, 302, 303, 307, 308];

/** Follows redirects while they stay on the probe's host. `count` is the number of this request. */
export function sendProbe(state: RuntimeState, target: Target, exchange: Exchange, count = 1): Answered {
  const result = sendOnce(state, target, exchange);
  const { answer } = result;
  if (exchange.kind !== "http" || answer.kind !== "http" || !FOLLOWED.includes(answer.status)) return result;
  const { location = "" } = answer;
  const next = redirected(exchange, location, target.ip);
  if (next === undefined) return result;
  const redirect = { url: urlOf(next, target.ip), address: `${target.ip}:${next.port}`, isOneTooMany: false };
  if (count === REQUESTS_MAX) return { ...result, redirect: { ...redirect, url: location, isOneTooMany: true } };
  const rest = sendProbe(state, target, next, count + 1);
  const last =
    "latencyMillis" in rest.answer
      ? { ...rest.answer, latencyMillis: rest.answer.latencyMillis + answer.latencyMillis }
      : rest.answer;
  return { ...result, redirect, ...rest, answer: last, logged: [...(result.logged ?? []), ...(rest.logged ?? [])] };
}

/** Returns undefined if the location is empty or on another host. */
function redirected(exchange: HttpExchange, location: string, ip: string): HttpExchange | undefined {
  if (location === "") return undefined;
  const headers = { ...exchange.headers, referer: urlOf(exchange, ip) };
  const [, scheme, host = "", path = ""] = /^(?:(https?):)?\/\/([^/?#]*)\/?([^#]*)/.exec(location) ?? [];
  if (host === "") {
    const directory = location.startsWith("/") ? "" : exchange.path.replace(/[^/?]*(?:\?.*)?$/, "");
    return { ...exchange, headers, path: directory + location };
  }
  const isTls = scheme === undefined ? exchange.isTls === true : scheme === "https";
  const [name, port = isTls ? 443 : 80] = host.split(":");
  return name === ip ? { ...exchange, headers, host, isTls, port: Number(port), path: `/${path}` } : undefined;
}

function urlOf({ isTls, host, port, path }: HttpExchange, ip: string): string {
  return `${isTls === true ? "https" : "http"}://${host === ip ? ip : `${ip}:${port}`}${path}`;
}

function sendOnce(state: RuntimeState, { ip, blocked, sandbox, now }: Target, exchange: Exchange): Answered {
  // The kubelet's loopback address is the node's, which kubeadm's probes use.
  const isLoopback = ip === "127.0.0.1";
  const client = isLoopback ? ip : probeSource(state, ip);
  if ((isLoopback || ip === state.settings.node.ip) && isBoundElsewhere(state, exchange.port, client))
    return { kind: "answered", answer: { kind: "refused" } };
  const pod = { ip: isLoopback ? state.settings.node.ip : ip, sandbox };
  const answer = blocked ?? podResponse(state, pod, withClientAddress(client, exchange), now);
  if (answer.kind !== "http") return { kind: "answered", answer };
  // The duration of a described image's requests does not apply to its health checks.
  if (answer.isInterruptible === true) return { kind: "answered", answer: { ...answer, latencyMillis: 0 } };
  if (answer.isRelayed === true) {
    const request = { ip, exchange, client, number: 0, now, timeLimitMillis: PROXY_PROBE_MILLIS };
    return { kind: "answered", answer: relayRequest(state, request), isMomentary: true };
  }
  const logged =
    sandbox?.view.ip === pod.ip ? probeEntries(state, sandbox, { ip, client, exchange, answer, at: now }) : [];
  return { kind: "answered", answer, ...(logged.length > 0 && { logged }) };
}

/** The kubelet reaches a Pod from the address of the node's bridge, if the Pod is behind one. */
function probeSource({ settings }: RuntimeState, ip: string): string {
  const isDirect = ip === settings.node.ip || settings.network?.underlay === "vpc";
  return isDirect ? settings.node.ip : formatIpv4(podCidrOf(settings).first + 1);
}
