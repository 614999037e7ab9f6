import { expect, test, vi } from "vitest";
import { after, fakeWorkers } from "../../../test/sessions/fake-workers.ts";
import { createChecker } from "./checker.ts";
import type { OnProgress, RunResults } from "../protocol/evaluation.ts";

const ANSWER = { files: {}, answers: {}, commands: [] };
const DAYS = [0, 1, 2, 3, 4];
const FAILING_DAY = 3;

/** A checker of a stage with five days. Its result is the list of days that were played in advance. */
function setUp(secondWorker: "works" | "fails" | "never starts") {
  const days: number[][] = [[], [], []];
  const workers = fakeWorkers((self, index) => {
    const behavior = index === 0 ? "works" : secondWorker;
    if (behavior === "never starts") self.state = "stuck";
    return {
      evaluate: ({ played }) =>
        played?.map(({ schedule }) => schedule).toSorted((a, b) => a - b) ?? {
          kind: "plan",
          plan: { threads: 2, batches: DAYS.map((day) => [day]) },
        },
      play: ({ schedules }) => {
        self.spend(100 * schedules.length);
        if (days[index].push(...schedules) > 0 && behavior === "fails") throw new Error("failed");
        return schedules.map((schedule) => ({ schedule, passed: schedule !== FAILING_DAY }));
      },
    };
  });
  const { evaluate, cancel } = createChecker("project/any", false);
  const checkOnce = async (onProgress?: OnProgress) => {
    const checked = evaluate({ submission: ANSWER }, onProgress);
    await after(0.1, checked);
    await vi.dynamicImportSettled();
    return after(1, checked);
  };
  return { days, check: checkOnce, cancel, states: () => workers.map(({ state }) => state) };
}

test("two workers share the days, and the next check begins with the day that failed", async () => {
  const { days, check, states } = setUp("works");
  expect(await check()).toEqual(DAYS);
  expect(days).toEqual([[0, 2, 4], [1, 3], []]);
  expect(states()).toEqual(["working", "ended"]);
  const progress: [number, RunResults][] = [];
  await check(({ share, runs }) => progress.push([share, runs]));
  expect(progress[0]).toEqual([0.2, [undefined, undefined, undefined, false, undefined]]);
  expect(progress.at(-1)).toEqual([1, [true, true, true, false, true]]);
});

test.each([
  ["fails", [0, 2, 3, 4]],
  ["never starts", DAYS],
] as const)("a check ends although its second worker %s", async (behavior, played) => {
  const { check, states } = setUp(behavior);
  expect(await check()).toEqual(played);
  expect(states()[1]).toBe("ended");
});

test("cancelling a check ends its further workers, and no more days are played", async () => {
  const { days, check, cancel, states } = setUp("works");
  expect(await check(cancel)).toEqual({ kind: "cancelled" });
  expect([days.flat(), states()]).toEqual([
    [0, 1],
    ["working", "ended"],
  ]);
});
