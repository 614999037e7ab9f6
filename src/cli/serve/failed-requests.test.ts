// Whatever a client sends, and whenever it hangs up, the next client is served.
import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { AUTHORITY_CERTIFICATE } from "@workbook/engine";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { credentialsFor } from "./credentials.ts";
import { startTestServer, type TestServerProcess } from "./served-for-tests.ts";

const PORT = 18_471;
const PODS = "/api/v1/namespaces/default/pods";
const admin = credentialsFor({ use: "client", name: "admin", groups: ["system:masters"] });
const TLS = { ca: AUTHORITY_CERTIFICATE, cert: admin.certificate, key: admin.key };
let server: TestServerProcess;

const get = (path: string) => fetch(`http://127.0.0.1:${PORT}${path}`);
const post = (path: string, body: string) =>
  fetch(`http://127.0.0.1:${PORT}${path}`, { method: "POST", headers: { "content-type": "application/json" }, body });

beforeAll(async () => {
  server = await startTestServer(PORT, "--speed", "max");
  await post(
    PODS,
    JSON.stringify({ metadata: { name: "web" }, spec: { containers: [{ name: "a", image: "nginx" }] } }),
  );
  for await (const events of (await get(`${PODS}?watch=true`)).body!)
    if (Buffer.from(events).includes('"ready":true')) break;
});
afterAll(() => server.stop());
afterEach(async () => expect((await get(`${PODS}/web`)).status).toBe(200));

/** Opens a shell in the Pod, with the protocol that Go's clients use. */
async function openShell(socket: Socket = connect(PORT, "127.0.0.1")): Promise<Socket> {
  const head = [`POST ${PODS}/web/exec?command=sh&stdin=true&stdout=true HTTP/1.1`, "Host: localhost"];
  socket.on("error", () => {}).write([...head, "Connection: Upgrade", "Upgrade: SPDY/3.1", "", ""].join("\r\n"));
  expect(String(await once(socket, "data"))).toContain("101 Switching");
  return socket;
}

test.each([
  ["a reset without a stream", "8003000300000000"],
  ["a new stream without its number", "8003000100000000"],
  ["headers that are not compressed", "800300010000000e00000001000000000000ffffffff"],
])("a stream with %s is closed", async (_, frame) => {
  const socket = await openShell();
  socket.write(Buffer.from(frame, "hex"));
  await once(socket, "close");
});

test("a stream over TLS is cut off", async () => {
  const connection = connect(PORT, "127.0.0.1");
  await openShell(connectTls({ ...TLS, socket: connection, servername: "localhost" }));
  await once(connection.resetAndDestroy(), "close");
});

test("requests over HTTP/2 are abandoned before their responses", async () => {
  const session = connectHttp2(`https://127.0.0.1:${PORT}`, TLS);
  await once(session, "connect");
  const streams = [PODS, `${PODS}?watch=true`, `${PODS}/web/log?follow=true`].map((path) =>
    session.request({ ":path": path }).on("error", () => {}),
  );
  for (const stream of streams) stream.close();
  const [headers] = await once(session.request({ ":path": PODS }), "response");
  session.destroy();
  expect(headers[":status"]).toBe(200);
});

test("an upload is abandoned", async () => {
  const socket = connect(PORT, "127.0.0.1");
  socket.end(`POST ${PODS} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n{`);
  await once(socket.resume(), "close");
});

test("a warning that names a field in Chinese arrives as UTF-8", async () => {
  const response = await post("/api/v1/namespaces/default/configmaps", '{"metadata":{"name":"a"},"名字":1}');
  expect(response.status).toBe(201);
  expect(Buffer.from(response.headers.get("warning")!, "latin1").toString()).toContain("名字");
});

test("a body that is nested too deeply for the engine gets an error", async () => {
  const deep = `${'{"a":'.repeat(9000)}1${"}".repeat(9000)}`;
  const response = await post("/api/v1/namespaces/default/configmaps", `{"metadata":{"name":"b"},"data":${deep}}`);
  expect(response.status).toBeGreaterThanOrEqual(400);
});
