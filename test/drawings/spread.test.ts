import { expect, test } from "vitest";
import type { SpreadPicture } from "../../src/worker/explorable/spread/spread.ts";
import { run } from "./play.ts";

test.each([
  ["connections-or-requests", { balance: "leastconn" }, { servers: 1, most: 36 }],
  ["connections-or-requests", { keepAlive: false }, { servers: 3, most: 12, mostOpen: 4 }],
  ["connections-or-requests", { mode: "http", balance: "leastconn" }, { servers: 3, fewest: 3, mostOpen: 1 }],
  ["one-connection-one-pod", {}, { connections: 1, servers: 1, most: 12 }],
  ["read-the-request", { layer: 4 }, { servers: 1, most: 6 }],
  ["proxy-before-service", {}, { servers: 3, failed: 0 }],
  ["stale-backends", { replace: false }, { connections: 2, most: 3, fewest: 3, failed: 0 }],
  ["stale-backends", {}, { most: 2, failed: 3 }],
])("%s with %j", (id, settings, facts) => {
  expect(run(id, settings).values).toMatchObject(facts);
});

test("each request is drawn to the Pod that responded", () => {
  const { pictures, commands } = run("one-connection-one-pod", { keepAlive: false });
  const { requests } = pictures[0] as SpreadPicture;
  expect(requests.map(({ server }) => server)).toEqual(commands[0]!.output.match(/(?<=Hostname: ).*/g));
  expect(new Set(requests.map(({ connection }) => connection)).size).toBe(12);
});

test("a proxy sorts requests by path", () => {
  const { requests } = run("read-the-request", { layer: 7 }).pictures[0] as SpreadPicture;
  expect(new Set(requests.map(({ path, server }) => `${path} ${server}`))).toEqual(new Set(["/a app-a", "/b app-b"]));
});
