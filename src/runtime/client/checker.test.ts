import { expect, test, vi } from "vitest";
import { after, fakeWorkers } from "../../../test/sessions/fake-workers.ts";
import { noticesText } from "../../text/notices.ts";
import { PART_NOT_LOADED } from "../protocol/load-failure.ts";
import { createChecker } from "./checker.ts";
import { newWorker } from "./new-worker.ts";

const REPORT = { kind: "evaluated" };
const answer = (...commands: string[]) => ({ submission: { files: {}, answers: {}, commands } });

function setUp(shouldWarmUp = false) {
  const workers = fakeWorkers((self) => ({
    prepareCheck: () => self.spend(5000),
    evaluate: ({ submission: { commands }, picture }) => {
      if (commands.includes("hang")) self.state = "stuck";
      if (commands.includes("offline") || picture !== undefined)
        self.post({ kind: "broken", message: PART_NOT_LOADED });
      return REPORT;
    },
  }));
  return { workers, checker: createChecker("probes/slow-starter", shouldWarmUp) };
}

test("a worker that cannot go on says so at once", async () => {
  const failed = { kind: "failed", message: noticesText.checkNotLoaded() };
  expect(await after(0.1, setUp().checker.evaluate(answer("offline")))).toEqual(failed);
});

test("a drawing that cannot be downloaded does not cost the grade", async () => {
  expect(await after(0.1, setUp().checker.evaluate({ ...answer(), picture: {} }))).toEqual({
    ...REPORT,
    drawing: { kind: "error", message: noticesText.checkNotLoaded() },
  });
});

test("a stuck check is stopped and says so, and the next one is graded", async () => {
  const { checker } = setUp();
  const failed = { kind: "failed", message: expect.stringContaining("no progress for 60 s") };
  expect(await after(61, checker.evaluate(answer("hang")))).toEqual(failed);
  expect(await after(0.1, checker.evaluate(answer()))).toEqual(REPORT);
});

test("a corrected answer does not wait for the limit of a stuck one", async () => {
  const { checker } = setUp();
  const stuck = checker.evaluate(answer("hang"));
  await after(1, stuck);
  expect(await after(4, Promise.all([stuck, checker.evaluate(answer())]))).toEqual([{ kind: "cancelled" }, REPORT]);
});

test("an idle checker lends its worker, and does not end it afterwards", async () => {
  const { workers, checker } = setUp();
  const checked = checker.evaluate(answer());
  checker.lend();
  newWorker();
  expect(workers).toHaveLength(2);
  await after(0.1, checked);
  checker.lend();
  checker.detach()?.close();
  newWorker();
  expect(workers.map(({ state }) => state)).toEqual(["working", "working"]);
});

test("a checker that has applied the learner's commands does not warm up with the solution", async () => {
  const { workers, checker } = setUp(true);
  checker.prepareCheck(answer("kubectl get pods").submission);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(workers).toMatchObject([{ received: [{ method: "prepareCheck" }] }]);
});

test("later commands wait for the cluster's start, so that the checker does not simulate it", async () => {
  const { workers, checker } = setUp();
  checker.prepareCheck(answer().submission, new Promise((resolve) => void setTimeout(resolve, 1000, ["start"])));
  checker.prepareCheck(answer("kubectl get pods").submission);
  await vi.advanceTimersByTimeAsync(2000);
  expect(workers[0].received.map(({ method, args }) => [method, args.start])).toEqual([
    ["load", undefined],
    ["prepareCheck", ["start"]],
    ["prepareCheck", undefined],
  ]);
});

test("a checker lends its worker while that applies commands, so that no other repeats them", async () => {
  const { workers, checker } = setUp();
  checker.prepareCheck(answer("kubectl get pods").submission);
  await vi.advanceTimersByTimeAsync(1000);
  checker.lend();
  newWorker();
  expect(workers).toHaveLength(1);
});
