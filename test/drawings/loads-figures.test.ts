// The figures on load balancing show what their texts say.
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Drawing } from "../../src/pictures/drawings/traffic/loads/drawing.tsx";
import type { Loads } from "../../src/pictures/drawings/traffic/loads/model.ts";
import { TRAVEL_MILLIS } from "../../src/pictures/drawings/traffic/loads/moment.ts";
import { run, specs } from "./play.ts";

const loadsOf = (id: string, settings = {}) => run(id, settings).pictures[0] as Loads;

function markupAt(data: Loads, share: number) {
  return renderToStaticMarkup(createElement(Drawing, { data, share, size: { width: 700, height: 340 } } as never));
}

function numbersAt(data: Loads, share: number, pattern: RegExp) {
  return [...markupAt(data, share).matchAll(pattern)].map((match) => Number(match[1]));
}

const openAt = ({ orders }: Loads, pod: string, time: number) =>
  orders.filter((order) => order.pod === pod && order.span!.at <= time && time < order.span!.at + order.span!.millis)
    .length;

test.each([
  ["connections-or-requests", { balance: "leastconn" }, { servers: 1, most: 73 }],
  ["connections-or-requests", { keepAlive: false }, { servers: 3, most: 25, fewest: 24, mostOpen: 8 }],
  ["connections-or-requests", { mode: "http", balance: "leastconn" }, { servers: 3, mostOpen: 4 }],
  ["one-connection-one-pod", {}, { connections: 1, servers: 1, most: 18 }],
  ["a-pick-for-each-connection", {}, { connections: 5, servers: 3, showsTrouble: false }],
  ["proxy-before-service", {}, { connections: 1, servers: 3, showsTrouble: false }],
  ["round-robin", {}, { connections: 1, most: 6, fewest: 6 }],
  ["stale-backends", {}, { most: 0, failed: 18 }],
  ["slow-pod-in-turn", {}, { most: 12, fewest: 12, mostOpen: 8 }],
  ["fewest-open-connections", {}, { fewest: 4, mostOpen: 2 }],
  ["read-the-request", {}, { servers: 3, showsTrouble: false }],
  ["read-the-request", { entry: "LoadBalancer" }, { servers: 2, failed: 0, showsTrouble: true }],
])("%s with %j", (id, settings, facts) => {
  expect(run(id, settings).values).toMatchObject(facts);
});

test("the opening figure keeps its connection on the first Pod, as its text says", () => {
  const busiest = [1, 2, 3].map((replicas) => run("one-connection-one-pod", { replicas }).values["busiest"]);
  expect(new Set(busiest).size).toBe(1);
});

test.each([
  ["one-connection-one-pod", [0, 1, 1]],
  ["round-robin", [0, 10, 18]],
])("%s counts the picks so far", (id, counts) => {
  const data = loadsOf(id);
  expect([0, 0.5, 1].flatMap((share) => numbersAt(data, share, />(\d+) picks?</g))).toEqual(counts);
});

test.each([
  ["round-robin", ["Service api-pods", "headless"]],
  ["read-the-request", ["api.example/v1 → api", "blog.example/ → blog"]],
])("%s shows what decides", (id, labels) => {
  const markup = markupAt(loadsOf(id), 1);
  expect(labels.filter((label) => !markup.includes(`>${label}<`))).toEqual([]);
});

test("one more connection leaves the earlier picks as they are, so the handle only adds a strand", () => {
  const [three, eight] = [3, 8].map((opened) => [
    ...new Map(
      loadsOf("a-pick-for-each-connection", { opened }).orders.map((one) => [one.connection, one.pod]),
    ).values(),
  ]);
  expect(eight).toHaveLength(8);
  expect(three).toEqual(eight!.slice(0, 3));
});

test("at layer 4, no connection leads to two Pods", () => {
  const { orders } = loadsOf("read-the-request", { entry: "LoadBalancer" });
  const podCounts = [...Map.groupBy(orders, ({ connection }) => connection).values()].map(
    (own) => new Set(own.map(({ pod }) => pod)).size,
  );
  expect(Math.max(...podCounts)).toBe(1);
});

test("the load balancer picks both nodes, but only the proxy's own for a Service with the policy Local", () => {
  const nodesOf = ({ orders }: Loads) => new Set(orders.map(({ entry }) => entry?.node));
  expect(nodesOf(loadsOf("read-the-request", { entry: "LoadBalancer" }))).toEqual(new Set(["worker-1", "worker-2"]));
  const ingress = loadsOf("read-the-request");
  expect(nodesOf(ingress)).toEqual(new Set([ingress.proxies[0]!.node]));
});

test("the slow Pod's cup has its open requests, and fills and drains", () => {
  const data = loadsOf("connections-or-requests", { mode: "http" });
  const times = [1510, 5010, 8010, 11_510];
  const open = times.map((time) => openAt(data, "api-3", time));
  const drawn = times.map((time) =>
    numbersAt(data, (time + TRAVEL_MILLIS) / data.stream!.length, />(\d+) open</g).at(-1),
  );
  expect(drawn).toEqual(open);
  expect(open.slice(1).map((count, index) => Math.sign(count - open[index]!))).toEqual([1, -1, 1]);
});

test.each([{}, { mode: "http" }, { mode: "http", balance: "leastconn" }])(
  "with %j, the run ends with the open requests from which it repeats",
  (settings) => {
    const data = loadsOf("connections-or-requests", settings);
    const { length, repeatsAt } = data.stream!;
    expect(length).toBe(specs.get("connections-or-requests")!.seconds! * 1000);
    const jumps = data.pods.map(({ name }) =>
      Math.abs(openAt(data, name, length - 1) - openAt(data, name, repeatsAt - 1)),
    );
    expect(jumps).toEqual([0, 0, 0]);
  },
);
