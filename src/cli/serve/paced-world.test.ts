import { ADMIN, type ApiRequest, boot, cluster, objectsIn, trace } from "@workbook/engine";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { PacedWorld } from "./paced-world.ts";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
});

afterEach(() => {
  vi.useRealTimers();
});

const WATCH = { method: "GET", path: "/api/v1/pods", query: { watch: "true" } } as const;

/** How far the world's clock goes in that time of the wall's. */
function passed(paced: PacedWorld, millis: number): number {
  const began = paced.world.simulation.now;
  vi.advanceTimersByTime(millis);
  return paced.world.simulation.now - began;
}

test("between commands a second is a second; while a client waits, time is hurried", () => {
  const paced = new PacedWorld(boot(cluster(1), { seed: 1 }), 20);
  expect(passed(paced, 1000)).toBe(1000);
  const watch = paced.open(WATCH, ADMIN.identity, () => undefined);
  paced.answerNow();
  expect(passed(paced, 1000)).toBeGreaterThan(15_000);
  paced.hangUp(watch);
  expect(passed(paced, 1000)).toBeLessThanOrEqual(1000);
  paced.close();
});

test("an exchange is over with its answer: nobody waits, and time is not hurried", () => {
  const paced = new PacedWorld(boot(cluster(1), { seed: 1 }), 20);
  paced.open({ method: "GET", path: "/api/v1/pods" }, ADMIN.identity, () => undefined);
  paced.answerNow();
  expect(passed(paced, 1000)).toBeLessThanOrEqual(1000);
  paced.close();
});

test("whoever hears something gets a moment to act on it", () => {
  const paced = new PacedWorld(boot(cluster(1), { seed: 1 }), 100);
  let heard = 0;
  paced.open(WATCH, ADMIN.identity, () => heard++);
  paced.answerNow();
  vi.advanceTimersByTime(500);
  const pod = { metadata: { name: "p" }, spec: { containers: [{ name: "c", image: "nginx" }] } };
  paced.open({ method: "POST", path: "/api/v1/namespaces/default/pods", body: pod }, ADMIN.identity, () => undefined);
  paced.answerNow();
  expect(heard).toBeGreaterThan(0);
  expect(passed(paced, 40)).toBeLessThanOrEqual(40);
  paced.close();
});

test("a watch lasts as long as its client wants by its own clock", () => {
  const paced = new PacedWorld(boot(cluster(1), { seed: 1 }), 20);
  const heard: string[] = [];
  const watch = { ...WATCH, query: { watch: "true", timeoutSeconds: "2" } };
  paced.open(watch, ADMIN.identity, (letter) => heard.push(letter.kind));
  paced.answerNow();
  vi.advanceTimersByTime(1500);
  expect(heard).toEqual(["response"]);
  vi.advanceTimersByTime(1000);
  expect(heard).toEqual(["response", "closed"]);
  paced.close();
});

test("a world without a speed stands still between requests", () => {
  const paced = new PacedWorld(boot(cluster(1), { seed: 1 }), 0);
  expect(passed(paced, 1000)).toBe(0);
  paced.close();
});

test("a served cluster drops its trace, its inputs, old revisions and expired Events", () => {
  const paced = new PacedWorld(boot(cluster(1), { seed: 1 }), 3600);
  const ask = (request: ApiRequest): number => {
    let code = 0;
    paced.open(request, ADMIN.identity, (letter) => (code = letter.kind === "response" ? letter.response.code : code));
    paced.answerNow();
    return code;
  };
  const path = "/api/v1/namespaces/default/configmaps";
  ask({ method: "POST", path, body: { metadata: { name: "counter" } } });
  const resourceVersion = objectsIn(paced.world, { plural: "configmaps" }).at(0)?.metadata.resourceVersion ?? "";
  for (let count = 0; count < 1100; count++)
    ask({
      method: "PUT",
      path: `${path}/counter`,
      body: { metadata: { name: "counter" }, data: { count: `${count}` } },
    });
  const history = (): string => JSON.stringify(paced.world.simulation.residents);
  const event = { metadata: { name: "old" }, involvedObject: { kind: "ConfigMap", namespace: "default" } };
  expect(ask({ method: "POST", path: "/api/v1/namespaces/default/events", body: event })).toBe(201);
  ask(WATCH);
  while (paced.world.simulation.now < 3_000_000) passed(paced, 20);
  expect(objectsIn(paced.world, { plural: "events" })).not.toEqual([]);
  while (paced.world.simulation.now < 4_500_000) passed(paced, 20);
  expect(objectsIn(paced.world, { plural: "events" })).toEqual([]);
  expect(paced.world.inputs).toBeNull();
  expect(trace(paced.world).length).toBeLessThan(100);
  expect(Number(/"compactRevision":(\d+)/.exec(history())?.[1])).toBeGreaterThan(Number(resourceVersion));
  expect(paced.failure).toBeUndefined();
  paced.close();
});

test("a request on which the engine throws gets an error, and the next one is served", () => {
  const paced = new PacedWorld(boot(cluster(1), { seed: 1 }), 1);
  const codes: number[] = [];
  const post = (body: object): void => {
    const request = { method: "POST", path: "/api/v1/namespaces/default/configmaps", body } as const;
    paced.open(request, ADMIN.identity, (message) => message.kind === "response" && codes.push(message.response.code));
    isArmed = true;
    paced.answerNow();
  };
  let isArmed = false;
  post({
    metadata: { name: "a" },
    get data() {
      if (isArmed) throw new Error("a bug");
      return {};
    },
  });
  post({ metadata: { name: "a" } });
  expect([codes, paced.failure]).toEqual([[500, 201], undefined]);
  paced.close();
});
