import { afterEach, expect, test, vi } from "vitest";
import type { FromWorker, ToWorker } from "../protocol/protocol.ts";
import { createChecker } from "./checker.ts";
import { readAlong } from "./experiment.ts";
import { openJudge } from "../../features/quiz/quiz-judge.ts";
import { newWorker } from "./new-worker.ts";

/** A worker that answers what it is asked with one message. */
function answering(answer: FromWorker): void {
  class FakeWorker extends EventTarget {
    postMessage({ kind }: ToWorker): void {
      if (kind !== "prepare") queueMicrotask(() => this.dispatchEvent(new MessageEvent("message", { data: answer })));
    }

    terminate(): void {}
  }
  vi.stubGlobal("Worker", FakeWorker);
}

afterEach(() => vi.unstubAllGlobals());

test("a worker that cannot go on says so at once", async ({ onTestFinished }) => {
  // No timer fires, so the answer cannot come from a time limit.
  vi.useFakeTimers({ toFake: ["setTimeout", "setInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const failed: FromWorker = { kind: "failed", message: "offline" };
  answering(failed);
  const checker = createChecker("probes/slow-starter");
  expect(await checker.check({ files: {}, answers: {}, commands: [] })).toEqual(failed);
  checker.close();
  expect(await readAlong("any", [])).toEqual(failed);
  expect(await openJudge({ run: {}, parts: [] }).judge("true")).toEqual(failed);
});

test("an idle checker lends its worker, and does not end it afterwards", async () => {
  answering({ kind: "checked", id: 0, checked: { kind: "cancelled" } });
  const posted = vi.spyOn(Worker.prototype, "postMessage");
  const ended = vi.spyOn(Worker.prototype, "terminate");
  const checker = createChecker("probes/slow-starter");
  const checked = checker.check({ files: {}, answers: {}, commands: [] });
  const [own] = posted.mock.contexts;
  checker.lend();
  expect(newWorker()).not.toBe(own);
  await checked;
  checker.lend();
  checker.close();
  expect(newWorker()).toBe(own);
  expect(ended).not.toHaveBeenCalled();
});
