// Resolves the URLs that commands connect to, and opens local ports on the learner's machine.
import { lookupProblem } from "../../api/dial-problem.ts";
import { commandAddress } from "./command-jobs.ts";
import type { CommandSettings, NamedServer } from "./command-settings.ts";
import type { CommandAnswer, CommandAsk } from "./command.ts";

const LOCAL = "http://localhost:";

/** The URL of a port of the learner's own machine. */
export function localUrl(port: string | number): string {
  return `${LOCAL}${port}`;
}

/** The control plane of a topology with one cluster. */
const API_SERVER = /^https?:\/\/(?:192\.168\.64\.2|control-plane|cluster-endpoint):6443\/?$/;

/** Where a request goes; undefined if nothing listens there. A command without a kubeconfig names no URL. */
export function serverAt({ servers = [], server }: CommandSettings, to = ""): NamedServer | undefined {
  const named = servers.find(({ url }) => url === to);
  if (named !== undefined) return named;
  const isDefaultServer = ["", server].includes(to) || to.endsWith(`//${server}`) || API_SERVER.test(to);
  return isDefaultServer ? { url: to, address: server } : undefined;
}

/** Returns the error of Go's net package for a URL that `serverAt` cannot resolve. */
export function dialFailure({ calls = [] }: CommandSettings, to = ""): string {
  const [, host = "", port = ":443"] = /^\w+:\/\/([^/:]*)(:\d+)?/.exec(to) ?? [];
  if (["localhost", "127.0.0.1", "192.168.64.2"].includes(host) || calls.some(({ place }) => place === host))
    return "connection refused";
  if (/[a-z]/i.test(host)) return lookupProblem(host);
  return `dial tcp ${host}${port}: ${host.startsWith("192.168.64.") ? "connect: no route to host" : "i/o timeout"}`;
}

/** Whether a request goes to the API server's TLS port without TLS. */
export function isPlainHttp(to = ""): boolean {
  return to.startsWith("http:") && API_SERVER.test(to);
}

/** The start of the ephemeral port range. Source: Linux, ip_local_port_range. */
const FIRST_FREE_PORT = 32_768;

function firstFree(isTaken: (port: number) => boolean): number {
  let port = FIRST_FREE_PORT;
  while (isTaken(port)) port += 1;
  return port;
}

/**
 * Opens a local port that forwards to an API server, for `kubectl proxy` and `kubectl port-forward`. The result is
 * `missing` if the port is in use.
 */
export function listen(
  settings: CommandSettings,
  { port: requestedPort, to, tunnel }: Extract<CommandAsk, { readonly kind: "proxy" }>,
): { readonly listener?: NamedServer; readonly answer: CommandAnswer } {
  const isTaken = (port: number): boolean => (settings.servers ?? []).some(({ url }) => url === localUrl(port));
  const port = requestedPort === 0 ? firstFree(isTaken) : requestedPort;
  const server = serverAt(settings, to);
  if (server === undefined || isTaken(port)) return { answer: { kind: "missing" } };
  const { own } = settings;
  const owned = tunnel && own && { tunnel: { ...tunnel, owner: commandAddress(own.machine, own.command) } };
  return {
    listener: { url: localUrl(port), address: server.address, ...owned },
    answer: { kind: "listening", port },
  };
}

/** A client's request to a local port of `kubectl port-forward`. The reply is a `connected` message. */
export interface LocalConnection {
  readonly kind: "local-connection";
  readonly id: number;
  readonly port: number;
  readonly exchange: unknown;
}

/** On this channel, `kubectl port-forward` reads the local port of each new connection. */
export const CONNECTION_CHANNEL = 0;

/** A `call` to a local URL with this prefix reaches the port-forward that owns the port. */
export const TUNNEL_SCHEME = "tunnel+";
