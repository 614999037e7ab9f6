import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { ApiRequest, ApiResponse, FromServer } from "@workbook/engine";
import { createWebSocketStream, type WebSocket, WebSocketServer } from "ws";
import { CHANNEL_PROTOCOLS } from "./channels.ts";
import { CommandChannels } from "./command-channels.ts";
import { CommandStreams } from "./command-streams.ts";
import { ForwardChannels } from "./forward-channels.ts";
import { ForwardStreams } from "./forward-streams.ts";
import { identityOf } from "./http-handler.ts";
import { apiRequestOf } from "./http-request.ts";
import { isLocalRequest } from "./loopback.ts";
import type { PacedWorld } from "./paced-world.ts";

/** How kubectl forwards ports: SPDY inside a WebSocket. Source: KEP-4006. */
const TUNNEL_PROTOCOL = "SPDY/3.1+portforward.k8s.io";

/** That name has a `/`, which `ws` refuses in the header as RFC 6455 does: it is offered to `ws` under this name. */
const TUNNEL_TOKEN = "portforward.k8s.io";

/** Delivers an exchange's messages to the client over the negotiated protocol. */
interface StreamTransport {
  receive(update: FromServer): void;
}

/** Turns HTTP upgrades into streams of the world: exec, attach and port-forward, in a WebSocket or in SPDY. */
export function createUpgradeHandler(
  paced: PacedWorld,
): (message: IncomingMessage, socket: Duplex, head: Buffer) => void {
  const server = new WebSocketServer({
    noServer: true,
    handleProtocols: (offered) =>
      offered.has(TUNNEL_TOKEN)
        ? TUNNEL_PROTOCOL
        : (CHANNEL_PROTOCOLS.find((protocol) => offered.has(protocol)) ?? false),
  });
  return (message, socket, head) => {
    if (!isLocalRequest(message)) return refuse(socket, FORBIDDEN);
    const waiting: FromServer[] = [];
    let transport: StreamTransport | undefined;
    const receive = (update: FromServer): void => {
      try {
        if (transport === undefined) waiting.push(update);
        else transport.receive(update);
      } catch {
        socket.destroy(); // One client's failure must not reach the world, which would stop.
      }
    };
    const request = { ...apiRequestOf(message, Buffer.alloc(0)), method: "GET" as const };
    const exchange = paced.open(request, identityOf(message), receive);
    paced.answerNow();
    const first = waiting.shift();
    if (first?.kind !== "response" || first.response.code >= 300) return refuse(socket, first);
    const begin = (created: StreamTransport): void => {
      transport = created;
      for (const update of waiting.splice(0)) receive(update);
    };
    socket.on("close", () => paced.hangUp(exchange));
    const isForward = request.path.endsWith("/portforward");
    if (message.headers.upgrade?.toLowerCase() === "spdy/3.1") {
      acceptSpdy(message, socket, head);
      if (isForward) begin(new ForwardStreams(paced, exchange, socket));
      else begin(new CommandStreams(paced, exchange, { tunnel: socket, query: request.query }));
      return;
    }
    const isTunnel = offeredBy(message, "sec-websocket-protocol").includes(TUNNEL_PROTOCOL);
    if (isTunnel) message.headers["sec-websocket-protocol"] = TUNNEL_TOKEN;
    server.handleUpgrade(message, socket, head, (client) => {
      client.on("error", () => client.terminate());
      if (isTunnel) begin(new ForwardStreams(paced, exchange, tunnelIn(client)));
      else if (isForward)
        begin(new ForwardChannels(paced, exchange, { client, connection: socket, ports: portsOf(request) }));
      else begin(new CommandChannels(paced, exchange, { client, connection: socket, query: request.query }));
    });
  };
}

function tunnelIn(client: WebSocket): Duplex {
  const tunnel = createWebSocketStream(client);
  tunnel.on("error", () => client.terminate());
  return tunnel;
}

/** `ports=80,81`, or the parameter several times. */
function portsOf({ query }: ApiRequest): readonly number[] {
  const ports = (query?.["ports"] ?? "").split(/[,\0]/).map(Number);
  return ports.filter((port) => Number.isInteger(port) && port > 0 && port < 65_536);
}

function offeredBy(message: IncomingMessage, header: string): readonly string[] {
  return String(message.headers[header] ?? "").split(/, */);
}

/**
 * Completes the SPDY upgrade with the best protocol that the client offers. Source: k8s.io/streaming pkg/httpstream
 * Handshake; v4 is the latest remotecommand protocol over SPDY.
 */
function acceptSpdy(message: IncomingMessage, socket: Duplex, head: Buffer): void {
  const offered = offeredBy(message, "x-stream-protocol-version");
  const version = offered.find((protocol) => protocol === "v4.channel.k8s.io") ?? offered[0] ?? "";
  const lines = ["HTTP/1.1 101 Switching Protocols", "Connection: Upgrade", "Upgrade: SPDY/3.1"];
  socket.write([...lines, `X-Stream-Protocol-Version: ${version}`, "", ""].join("\r\n"));
  if (head.length > 0) socket.unshift(head);
}

const FORBIDDEN: FromServer = {
  kind: "response",
  id: 0,
  response: { code: 403, body: "Forbidden: loopback only\n" },
};

function refuse(socket: Duplex, update: FromServer | undefined): void {
  const response: ApiResponse =
    update?.kind === "response" ? update.response : { code: 500, body: "the stream did not open" };
  const isText = typeof response.body === "string";
  const body = typeof response.body === "string" ? response.body : JSON.stringify(response.body);
  const head = [
    `HTTP/1.1 ${response.code} Refused`,
    `content-type: ${isText ? "text/plain" : "application/json"}`,
    `content-length: ${Buffer.byteLength(body)}`,
    "connection: close",
  ];
  socket.end(`${head.join("\r\n")}\r\n\r\n${body}`);
}
