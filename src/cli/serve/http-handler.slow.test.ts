import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { boot, cluster } from "@workbook/engine";
import { expect, onTestFinished, test } from "vitest";
import { handleHttpRequest } from "./http-handler.ts";
import { PacedWorld } from "./paced-world.ts";

test("a watch whose client has stopped reading is disconnected", { timeout: 60_000 }, async () => {
  const paced = new PacedWorld(boot(cluster(0), { seed: 1 }), 0);
  const server = createServer((message, reply) => void handleHttpRequest(paced, message, reply)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const path = "/api/v1/namespaces/default/configmaps";
  const socket = connect(port, "127.0.0.1").on("error", () => {});
  onTestFinished(() => {
    socket.destroy();
    server.close().closeAllConnections();
    paced.close();
  });
  socket.write(`GET ${path}?watch=true HTTP/1.1\r\nHost: localhost\r\n\r\n`);
  const [, watch] = (await once(server, "request")) as [unknown, ServerResponse];
  const headers = { "content-type": "application/apply-patch+yaml" };
  for (let count = 0; count < 80 && !watch.destroyed; count++) {
    const data = { text: String(count).padEnd(1_000_000, "x") };
    const body = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "large" }, data });
    await (
      await fetch(`http://127.0.0.1:${port}${path}/large?fieldManager=test`, { method: "PATCH", headers, body })
    ).text();
  }
  expect(watch.destroyed).toBe(true);
});
