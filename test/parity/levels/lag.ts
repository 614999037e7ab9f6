// Stands between kube-proxy and the API server, and delays the responses by the milliseconds in the file `lag`.
import { readFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

createServer((client) => {
  const server = connect(6443, "127.0.0.1");
  let written: Promise<unknown> = Promise.resolve();
  client.on("error", () => server.destroy()).pipe(server);
  server.on("error", () => client.destroy());
  server.on("data", (chunk) => {
    written = Promise.all([written, sleep(Number(readFileSync("lag", "utf8")))]).then(() => client.write(chunk));
  });
}).listen(6444, "0.0.0.0");
