import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { pipeline } from "node:stream";
import { goRegexp } from "@workbook/engine/go-regexp";
import type { ClusterClient } from "../cluster-client/client.ts";
import { goErrorMessage } from "../cluster-client/go-errors.ts";
import { InvalidInput } from "../invalid.ts";
import type { ProxyRequest } from "./cluster-server.ts";

/** Only this machine may use the proxy. */
const LOOPBACK = "127.0.0.1";

/** `kubectl proxy`: passes local HTTP requests on to an API server, with the user's credentials. Not modeled: --www, upgrades to streams. */
export async function openProxy(
  client: ClusterClient,
  { port, filter }: ProxyRequest,
): Promise<{ readonly port: number; readonly close: () => void }> {
  const accepts = filter === undefined ? () => true : filterOf(filter);
  const forward = async (message: IncomingMessage, reply: ServerResponse): Promise<void> => {
    // Resolves `..` first, so that the filter sees the path that the API server will see.
    const { pathname, search } = new URL(`http://${LOOPBACK}/${(message.url ?? "").replace(/^\/+/, "")}`);
    if (!accepts(message, pathname)) {
      reply.writeHead(403, { "content-type": "text/plain; charset=utf-8" }).end("Forbidden\n");
      return;
    }
    const { host: _, ...headers } = message.headers;
    const upstream = await client.begin(message.method ?? "GET", client.urlOf({ path: pathname + search }), headers);
    reply.on("close", () => upstream.destroy());
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      message.pipe(upstream.on("response", resolve).on("error", reject));
    });
    reply.writeHead(response.statusCode ?? 502, response.headers).flushHeaders();
    pipeline(response, reply, () => {});
  };
  const server = createServer((message, reply) => {
    forward(message, reply).catch((error: unknown) => {
      if (reply.headersSent) reply.destroy();
      else reply.writeHead(502).end(`${goErrorMessage(error, client.server)}\n`);
    });
  });
  await new Promise<void>((done, fail) => {
    server.once("error", fail);
    server.listen(port, LOOPBACK, done);
  });
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return { port: (server.address() as AddressInfo).port, close };
}

/** Source: kubectl pkg/proxy/proxy_server.go FilterServer. The check of the host keeps web pages out (DNS rebinding). */
function filterOf(filter: NonNullable<ProxyRequest["filter"]>): (message: IncomingMessage, path: string) => boolean {
  const isHost = matcherOf(filter.acceptHosts);
  const isPath = matcherOf(filter.acceptPaths);
  const isRejectedPath = matcherOf(filter.rejectPaths);
  const isRejectedMethod = matcherOf(filter.rejectMethods);
  return ({ method = "", headers: { host = "" } }, encoded) => {
    const path = encoded.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
    return !isRejectedPath(path) && !isRejectedMethod(method) && isPath(path) && isHost(host.replace(/:\d+$/, ""));
  };
}

function matcherOf(list: string): (text: string) => boolean {
  const patterns = list.split(",").map((source) => {
    const pattern = goRegexp.compile(source);
    if ("problem" in pattern)
      throw new InvalidInput(`proxy: "${list}" is not a list of regular expressions: ${pattern.problem}`);
    return pattern;
  });
  return (text) => patterns.some((pattern) => pattern.find(text, 0) !== undefined);
}
