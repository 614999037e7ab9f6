import { expect, test, vi } from "vitest";
import { after, fakeWorkers } from "../../../test/sessions/fake-workers.ts";
import { PART_NOT_LOADED } from "../protocol/load-failure.ts";
import { makeWorker } from "./new-worker.ts";

const LIMIT = { secondsMax: 10 };
const done = (value: unknown) => ({ kind: "done", value });

function setUp() {
  const workers = fakeWorkers((self) => ({
    echo: (value) => value,
    fail: () => {
      throw new Error("no such lab");
    },
    hang: () => (self.state = "stuck"),
    spend: (seconds: number) => self.spend(seconds * 1000),
    download: (seconds: number) => {
      self.post({ kind: "loading", isLoading: true });
      self.spend(seconds * 1000);
      self.post({ kind: "loading", isLoading: false });
    },
    *steps(seconds: readonly number[], onProgress) {
      for (const step of seconds) {
        self.spend(step * 1000);
        onProgress(step);
        yield;
      }
      return "all";
    },
  }));
  const worker = makeWorker();
  return { workers, worker, call: worker.call, states: () => workers.map(({ state }) => state) };
}

test("each call gets its own progress and result, and an error leaves the worker in use", async () => {
  const { call, states } = setUp();
  const progress: number[] = [];
  const calls = [call("steps", [1, 2], { onProgress: (step) => progress.push(step) }), call("fail"), call("echo", 7)];
  const replies = await after(4, Promise.all(calls));
  expect(replies).toEqual([done("all"), { kind: "failed", message: "no such lab" }, done(7)]);
  expect([progress, states(), vi.getTimerCount()]).toEqual([[1, 2], ["working"], 0]);
});

test("a stuck call is stopped, and a new worker answers the calls before and after it", async () => {
  const { call, states } = setUp();
  const calls = Promise.all([call("steps", [1, 1]), call("hang", 0, LIMIT), call("echo", 7)]);
  expect(await after(9, calls)).toBe("pending");
  expect(await after(5, calls)).toEqual([done("all"), { kind: "stopped", seconds: 10 }, done(7)]);
  expect(states()).toEqual(["ended", "working"]);
});

test.each([
  ["yields keeps its worker", "steps", Array.from({ length: 99 }, () => 1), ["working"]],
  ["is stuck costs its worker", "hang", 0, ["ended", "working"]],
])("a cancelled call that %s, and does not hold up the next", async (_, method, args, expected) => {
  const { worker, call, states } = setUp();
  const controller = new AbortController();
  const onProgress = vi.fn();
  const first = call(method, args, { signal: controller.signal, onProgress });
  await after(0.5, first);
  controller.abort();
  expect(await after(0, first)).toEqual({ kind: "cancelled" });
  expect(await after(4, call("echo", 7))).toEqual(done(7));
  expect([states(), worker.isIdle(), onProgress.mock.calls]).toEqual([expected, true, []]);
});

test("long work goes on while it makes progress, and a download does not count", async () => {
  const { call } = setUp();
  expect(await after(46, call("steps", [8, 8, 8, 8, 8], LIMIT))).toEqual(done("all"));
  expect(await after(61, call("download", 60, LIMIT))).toEqual(done(undefined));
  expect(await after(301, call("download", 999, LIMIT))).toEqual({ kind: "failed", message: PART_NOT_LOADED });
});

test("time in a hidden tab does not count", async () => {
  const { call } = setUp();
  vi.stubGlobal("document", { hidden: true });
  expect(await after(601, call("spend", 600, LIMIT))).toEqual(done(undefined));
});

test.each([
  ["reports an error", (worker) => worker.dispatchEvent(new Event("error")), /script could not be loaded/],
  ["lacks a part", (worker) => worker.post({ kind: "broken", message: "offline" }), /offline/],
])("a worker that %s fails its calls at once, and is replaced for the next", async (_, kill, message) => {
  vi.stubGlobal("ErrorEvent", class extends Event {});
  const { workers, call, states } = setUp();
  const pending = call("steps", [5]);
  kill(workers[0]);
  expect(await after(0.1, pending)).toEqual({ kind: "failed", message: expect.stringMatching(message) });
  expect(await after(1, call("echo", 7))).toEqual(done(7));
  expect(states()).toEqual(["ended", "working"]);
});

test("a cluster's worker is not replaced, because the new one would have no cluster", async () => {
  const { worker, call, states } = setUp();
  const onEnd = vi.fn();
  const send = worker.connect({ onEvent: () => {}, onEnd });
  send({ kind: "hang" });
  const stopped = { kind: "stopped", seconds: 10 };
  expect(await after(11, Promise.all([call("echo", 1, LIMIT), call("echo", 2)]))).toEqual([stopped, stopped]);
  send({ kind: "reset" });
  expect([await call("echo", 3), onEnd.mock.calls, states()]).toEqual([stopped, [[stopped]], ["ended"]]);
});
