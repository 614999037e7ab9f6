// What a client of the API server finds when it connects to an address.
import { lookupProblem } from "./dial-problem.ts";
import type { HostNames } from "./x509/host-names.ts";

/** How long such a connection may take. A real client waits longer before it reports the same error. */
export const DIAL_MILLIS = 1000;

/** `certified` has the names in the server's certificate, if they were read. `problem` is the error of Go's net package. */
export type DialResult =
  | { readonly apiServerIp: string; readonly certified?: HostNames }
  | { readonly problem: string };

export interface Dialed {
  readonly host: string;
  readonly port: number;
}

/** The host and port of a URL; undefined unless it is one of HTTP. */
export function dialedBy(url: string): Dialed | undefined {
  const [, scheme, host = "", port] = /^(https?):\/\/([^/:]+)(?::(\d+))?/.exec(url) ?? [];
  if (scheme === undefined) return undefined;
  return { host, port: Number(port ?? (scheme === "https" ? 443 : 80)) };
}

/** `answer` is that to a TCP handshake, and is undefined if the host's name is unknown. */
export function dialResultOf(
  { host, port }: Dialed,
  answer: { readonly kind: string; readonly apiServerIp?: string } | undefined,
): DialResult {
  if (answer === undefined) return { problem: lookupProblem(host) };
  if (answer.apiServerIp !== undefined) return { apiServerIp: answer.apiServerIp };
  if (answer.kind === "accepted")
    return { problem: `not simulated: API requests to ${host}:${port}, where another program listens` };
  const errors: Readonly<Record<string, string>> = {
    refused: "connect: connection refused",
    unreachable: "connect: no route to host",
  };
  return { problem: `dial tcp ${host}:${port}: ${errors[answer.kind] ?? "i/o timeout"}` };
}
