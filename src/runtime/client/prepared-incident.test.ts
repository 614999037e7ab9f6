import { afterEach, expect, test, vi } from "vitest";
import { newWorker } from "./new-worker.ts";
import { prepareIncident } from "./prepared-incident.ts";

class FakeWorker extends EventTarget {
  static latest: FakeWorker;
  postMessage = vi.fn();
  terminate = vi.fn();

  constructor() {
    super();
    FakeWorker.latest = this;
  }
}

function prepare() {
  vi.stubGlobal("Worker", FakeWorker);
  const prepared = prepareIncident({ kind: "daily", date: "2026-04-22", level: 2 });
  const worker = FakeWorker.latest;
  const data = { kind: "incident", id: 0, answer: { kind: "draw", lab: "incident/a" } };
  return { prepared, worker, reply: () => worker.dispatchEvent(new MessageEvent("message", { data })) };
}

afterEach(() => vi.unstubAllGlobals());

test("the worker that has booted the drawn incident is the next one to be used", () => {
  const { prepared, worker, reply } = prepare();
  reply();
  expect(worker.postMessage).toHaveBeenLastCalledWith({ kind: "boot", lab: "incident/a" });
  prepared.take();
  prepared.discard();
  expect(worker.terminate).not.toHaveBeenCalled();
  expect(newWorker()).toBe(worker);
});

test("a worker is ended if its incident is not wanted, or if it still owes a reply", () => {
  const unwanted = prepare();
  unwanted.reply();
  unwanted.prepared.discard();
  const early = prepare();
  early.prepared.take();
  for (const { worker } of [unwanted, early]) expect(worker.terminate).toHaveBeenCalledOnce();
  expect([unwanted.worker, early.worker]).not.toContain(newWorker());
});
