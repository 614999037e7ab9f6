import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { openJudge } from "./quiz-judge.ts";

const LOOP = "while true; do kubectl get pods; done";
const QUESTION = { run: {}, parts: [], solution: "true" };
const COMPLETION = { insert: "ctl ", options: [] };
const MINUTE = 60_000;
const running = new Set<FakeWorker>();

/** It needs a minute to load, and never finishes a loop. */
class FakeWorker extends EventTarget {
  postMessage({ answer }: { readonly answer?: string }): void {
    const data =
      answer === undefined
        ? { kind: "completed", completion: COMPLETION }
        : { kind: "judged", judged: { kind: "right" } };
    const reply = new MessageEvent("message", { data });
    if (answer !== LOOP) setTimeout(() => this.dispatchEvent(reply), running.has(this) ? 0 : MINUTE);
    running.add(this);
  }

  terminate(): void {
    running.delete(this);
  }
}

beforeEach(() => {
  running.clear();
  vi.useFakeTimers();
  vi.stubGlobal("Worker", FakeWorker);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("a loop is stopped, and the time that the next worker needs to load does not count", async () => {
  const { judge } = openJudge(QUESTION);
  const kinds: string[] = [];
  for (const answer of [LOOP, "kubectl get pods"]) void judge(answer).then(({ kind }) => kinds.push(kind));
  await vi.runAllTimersAsync();
  expect([kinds, running.size]).toEqual([["stopped", "right"], 1]);
});

test("Tab during a loop is answered by the next worker", async () => {
  const { judge, complete } = openJudge(QUESTION);
  const replies = Promise.all([judge(LOOP), complete("kube")]);
  await vi.runAllTimersAsync();
  expect(await replies).toMatchObject([{ kind: "stopped" }, COMPLETION]);
});

test("closing the judge during a loop leaves no worker", async () => {
  const { judge, close } = openJudge(QUESTION);
  void judge(LOOP);
  void judge(LOOP);
  await vi.advanceTimersByTimeAsync(MINUTE + 1);
  close();
  await vi.runAllTimersAsync();
  expect(running.size).toBe(0);
});
