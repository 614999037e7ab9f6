// The local port of `kubectl port-forward`. Each connection gets a WebSocket with a data channel and an error channel.
// Source: k8s.io/kubelet pkg/cri/streaming/portforward/websocket.go.
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import type { WebSocket } from "ws";
import { PORT_ERROR_CHANNEL } from "../serve/forwarded-requests.ts";

interface Tunnel {
  readonly localPort: number;
  readonly podPort: number;
  readonly connect: () => Promise<WebSocket>;
  /** Tells kubectl of a connection or an error. */
  readonly report: (channel: number, text: string) => void;
}

/** Source: engine/clients/library/listeners.ts. */
const CONNECTION_CHANNEL = 0;
const DATA_CHANNEL = 0;

export async function openTunnel({
  localPort,
  podPort,
  connect,
  report,
}: Tunnel): Promise<{ readonly port: number; readonly close: () => void }> {
  const clients = new Set<Socket>();
  const fail = (problem: unknown): void =>
    report(PORT_ERROR_CHANNEL + podPort, problem instanceof Error ? problem.message : String(problem));
  const server = createServer((client) => {
    clients.add(client);
    client.on("error", () => client.destroy()).on("close", () => clients.delete(client));
    report(CONNECTION_CHANNEL, String(client.localPort));
    connect().then((socket) => relay(client, socket, fail), fail);
  });
  await once(server.listen(localPort, "127.0.0.1"), "listening");
  const close = (): void => {
    server.close();
    for (const client of clients) client.destroy();
  };
  return { port: (server.address() as AddressInfo).port, close };
}

function relay(client: Socket, socket: WebSocket, fail: (problem: unknown) => void): void {
  // The first message of each channel is the port's number.
  const begun = new Set<number | undefined>();
  socket.on("message", (message: Buffer) => {
    const [channel] = message;
    if (!begun.has(channel)) begun.add(channel);
    else if (channel === DATA_CHANNEL) client.write(message.subarray(1));
    else fail(message.toString("utf8", 1));
  });
  socket.on("error", fail).on("close", () => client.end());
  socket.on("open", () => {
    if (client.destroyed) socket.terminate();
    client.on("data", (bytes: Buffer) => socket.send(Buffer.concat([Buffer.of(DATA_CHANNEL), bytes])));
    client.on("close", () => socket.terminate());
  });
}
