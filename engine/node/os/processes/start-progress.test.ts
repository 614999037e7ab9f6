import { expect, test } from "vitest";
import { configureFromEnvironment } from "../../applications/images/configure.ts";
import { webApp } from "../../applications/images/teaching.ts";
import { contextForTests } from "./context-for-tests.ts";
import { advanceServer, openServer, serverNextAt } from "./server.ts";
import type { ServerTask } from "./task.ts";

function logOf(environment: Record<string, string>) {
  const context = contextForTests();
  const program = configureFromEnvironment(webApp.servers["web-app"]!, Object.entries(environment));
  let server = openServer(program, 1, context) as ServerTask;
  for (let now = serverNextAt(server, 0); now !== undefined; now = serverNextAt(server, now))
    // A server may be advanced twice at the same time.
    for (const _ of [1, 2]) server = advanceServer(server, { ...context, now }) as ServerTask;
  return context.log.map(({ at, text }) => `${at} ${text}`);
}

test("a server with records logs each step of its start once", () => {
  expect(logOf({ RECORDS: "120000", SELF_CHECK_RECORDS: "24000", READY_SECONDS: "4" })).toEqual([
    "0 web-app: starting",
    "1 web-app: health endpoint /livez succeeds if the process responds",
    "1 web-app: health endpoint /ready succeeds if it has warmed up",
    "1 web-app: health endpoint /healthz succeeds if it has warmed up",
    "5000 web-app: loaded 50000 of 120000 records after 5 s",
    "10000 web-app: loaded 100000 of 120000 records after 10 s",
    "12000 web-app: loaded 120000 records after 12 s",
    "12000 web-app: listening on port 8080 after 12 s",
    "16000 web-app: warmed up after 16 s",
    "16000 web-app: each self-check takes 2400 ms",
  ]);
});

test("it lists its health endpoints under the names that it was given", () => {
  const log = logOf({ RECORDS: "10", HEALTH_PATHS: "/healthz,/status,/ready", DEPENDS_ON: "db:5432" });
  expect(log.filter((line) => line.includes("endpoint"))).toEqual([
    "1 web-app: health endpoint /healthz succeeds if the process responds",
    "1 web-app: health endpoint /status succeeds if it has warmed up",
    "1 web-app: health endpoint /ready succeeds if it has warmed up and db:5432 responds",
  ]);
});

test.each(["", "many", "-5"])("with RECORDS=%s it logs only that it starts", (RECORDS) => {
  expect(logOf({ RECORDS })).toEqual(["0 web-app: starting"]);
});
