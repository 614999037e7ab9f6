import { expect, test, vi } from "vitest";
import { fakeWorkers } from "../../../test/sessions/fake-workers.ts";
import { openJudge } from "./quiz-judge.ts";

const LOOP = "while true; do kubectl get pods; done";
const QUESTION = { run: {}, parts: [], solution: "true" };
const COMPLETION = { insert: "ctl ", options: [] };
const MINUTE = 60_000;

/** Each worker needs a minute to load, and never finishes a loop. Returns the number of workers that are left. */
function setUp(): () => number {
  const workers = fakeWorkers((self) => {
    let isLoaded = false;
    return {
      completeInQuiz: () => COMPLETION,
      judge: ({ answer }) => {
        self.post({ kind: "loading", isLoading: true });
        self.spend(isLoaded ? 0 : MINUTE);
        self.post({ kind: "loading", isLoading: false });
        isLoaded = true;
        if (answer === LOOP) self.state = "stuck";
        return { kind: "right" };
      },
    };
  });
  return () => workers.filter(({ state }) => state !== "ended").length;
}

test("a loop is stopped, and the time that the next worker needs to load does not count", async () => {
  const running = setUp();
  const { judge } = openJudge(QUESTION);
  const kinds: string[] = [];
  for (const answer of [LOOP, "kubectl get pods"]) void judge(answer).then(({ kind }) => kinds.push(kind));
  await vi.runAllTimersAsync();
  expect([kinds, running()]).toEqual([["stopped", "right"], 1]);
});

test("Tab during a loop is answered by the next worker", async () => {
  setUp();
  const { judge, complete } = openJudge(QUESTION);
  const replies = Promise.all([judge(LOOP), complete("kube")]);
  await vi.runAllTimersAsync();
  expect(await replies).toMatchObject([{ kind: "stopped" }, COMPLETION]);
});

test("closing the judge during a loop leaves no worker", async () => {
  const running = setUp();
  const { judge, close } = openJudge(QUESTION);
  void judge(LOOP);
  void judge(LOOP);
  await vi.advanceTimersByTimeAsync(MINUTE + 1);
  close();
  await vi.runAllTimersAsync();
  expect(running()).toBe(0);
});
