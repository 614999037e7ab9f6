import { afterEach, expect, test, vi } from "vitest";
import type { ToWorker } from "../protocol/protocol.ts";
import { createChecker } from "./checker.ts";
import type { RunResults } from "../protocol/session.ts";

const ANSWER = { files: {}, answers: {}, commands: [] };
const DAYS = [0, 1, 2, 3, 4];
const FAILING_DAY = 3;

/** A checker of a stage with five days. Its result is the list of days that were played in advance. */
function setUp(secondWorker: "works" | "fails" | "never starts") {
  const workers: FakeWorker[] = [];
  class FakeWorker extends EventTarget {
    readonly behavior = workers.push(this) === 1 ? "works" : secondWorker;
    readonly days: number[] = [];
    isEnded = false;

    postMessage(message: ToWorker): void {
      if (this.behavior === "never starts") return;
      const data = this.replyTo(message);
      setTimeout(() => this.isEnded || this.dispatchEvent(new MessageEvent("message", { data })));
    }

    replyTo(message: ToWorker): object {
      if (message.kind === "check" && message.played !== undefined)
        return { kind: "checked", checked: message.played.map(({ schedule }) => schedule).toSorted((a, b) => a - b) };
      if (message.kind === "check") return { kind: "plan", plan: { threads: 2, batches: DAYS.map((day) => [day]) } };
      if (message.kind !== "play") return {};
      if (this.days.push(...message.schedules) > 0 && this.behavior === "fails") return { kind: "failed" };
      const played = message.schedules.map((schedule) => ({ schedule, passed: schedule !== FAILING_DAY }));
      return { kind: "played", played };
    }

    terminate(): void {
      this.isEnded = true;
    }
  }
  vi.stubGlobal("Worker", FakeWorker);
  return { workers, checker: createChecker("project/any", false) };
}

afterEach(() => vi.unstubAllGlobals());

test("two workers share the days, and the next check begins with the day that failed", async () => {
  const { workers, checker } = setUp("works");
  expect(await checker.check(ANSWER)).toEqual(DAYS);
  expect(workers).toMatchObject([
    { days: [0, 2, 4], isEnded: false },
    { days: [1, 3], isEnded: true },
  ]);
  const progress: [number, RunResults][] = [];
  await checker.check(ANSWER, (share, runs) => progress.push([share, runs]));
  expect(progress[0]).toEqual([0.2, [undefined, undefined, undefined, false, undefined]]);
  expect(progress.at(-1)).toEqual([1, [true, true, true, false, true]]);
});

test.each([
  ["fails", [0, 2, 3, 4]],
  ["never starts", DAYS],
] as const)("a check ends although its second worker %s", async (behavior, played) => {
  const { workers, checker } = setUp(behavior);
  expect(await checker.check(ANSWER)).toEqual(played);
  expect(workers[1]?.isEnded).toBe(true);
});

test("cancelling a check ends all its workers", async () => {
  const { workers, checker } = setUp("works");
  expect(await checker.check(ANSWER, checker.cancel)).toEqual({ kind: "cancelled" });
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, true]);
});
