import {
  createServer as createHttpServer,
  type IncomingMessage,
  type RequestListener,
  type ServerResponse,
} from "node:http";
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from "node:http2";
import { createServer, type Server, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { AUTHORITY_CERTIFICATE } from "@workbook/engine";
import type { Credentials } from "./credentials.ts";
import { failReply } from "./http-handler.ts";

/** The first byte of a TLS connection. Source: RFC 8446, section 5.1: ContentType handshake. */
const HANDSHAKE = 22;

interface RequestHandlers {
  readonly request: (message: IncomingMessage, reply: ServerResponse) => Promise<void>;
  readonly upgrade: (message: IncomingMessage, socket: Duplex, head: Buffer) => void;
  /** Gets what a handler has thrown. That ends only its own request. */
  readonly onError: (error: unknown) => void;
}

export interface ApiListener {
  readonly server: Server;
  /** Ends the server and every connection. */
  readonly close: () => void;
}

/**
 * Serves two protocols on one port: TLS with optional HTTP/2, like a real cluster, and plain HTTP, like `kubectl
 * proxy`.
 * Go's client needs HTTP/2 to distinguish a watch that reached its deadline from a broken one.
 */
export function createListener({ certificate, key }: Credentials, handlers: RequestHandlers): ApiListener {
  const identity = { cert: certificate, key, ca: AUTHORITY_CERTIFICATE, requestCert: true, rejectUnauthorized: false };
  const request: RequestListener = (message, reply) => {
    handlers.request(message, reply).catch((error: unknown) => {
      handlers.onError(error);
      failReply(reply, error);
    });
  };
  const upgrade: RequestHandlers["upgrade"] = (message, socket, head) => {
    socket.on("error", () => socket.destroy());
    try {
      handlers.upgrade(message, socket, head);
    } catch (error) {
      handlers.onError(error);
      socket.destroy();
    }
  };
  const plain = createHttpServer(request);
  const secure = createSecureServer({ ...identity, allowHTTP1: true }, asHttp2Handler(request));
  const servers = [plain, secure];
  for (const httpServer of servers) httpServer.on("upgrade", upgrade);
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on("close", () => sockets.delete(socket));
    socket.on("error", () => socket.destroy());
    socket.once("readable", () => {
      const first: unknown = socket.read(1);
      if (!Buffer.isBuffer(first)) return;
      socket.unshift(first);
      (first[0] === HANDSHAKE ? secure : plain).emit("connection", socket);
    });
  });
  const close = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { server, close };
}

/** Node.js gives requests and replies of HTTP/2 the members of those of HTTP/1. Source: nodejs.org, http2, Compatibility API. */
function asHttp2Handler(request: RequestListener): (message: Http2ServerRequest, reply: Http2ServerResponse) => void {
  return request as unknown as (message: Http2ServerRequest, reply: Http2ServerResponse) => void;
}
