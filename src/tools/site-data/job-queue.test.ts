import { expect, test } from "vitest";
import { JobQueue } from "./job-queue.ts";

function makeQueue() {
  const threads: string[][] = [];
  const queue = new JobQueue<string>(() => {
    const log: string[] = [];
    threads.push(log);
    const run = async (job: string) => {
      if (job === "fatal") throw new Error("out of memory");
      log.push(job);
    };
    return { run, close: () => log.push("closed") };
  });
  return { queue, threads };
}

test("urgent jobs overtake the waiting ones, and no job runs twice", async () => {
  const { queue, threads } = makeQueue();
  await Promise.all([
    queue.add([..."abcde"], "normal"),
    queue.add([..."ea"], "urgent"),
    queue.add([..."df"], "urgent"),
  ]);
  await queue.add(["b"], "urgent");
  expect(threads).toEqual([[..."aedfbc"]]);
});

test.each([
  { jobs: 0, allowed: 4, started: 0 },
  { jobs: 3, allowed: 4, started: 1 },
  { jobs: 3, allowed: 0, started: 1 },
  { jobs: 500, allowed: 4, started: 4 },
])("$jobs jobs start $started of $allowed threads", async ({ jobs, allowed, started }) => {
  const { queue, threads } = makeQueue();
  const done = queue.add(
    Array.from({ length: jobs }, (_, index) => String(index)),
    "normal",
  );
  queue.allowThreads(allowed);
  await done;
  expect(threads.flat()).toHaveLength(jobs);
  queue.close();
  expect(threads.map((log) => log.at(-1))).toEqual(Array(started).fill("closed"));
});

test("the failure of a thread is reported", async () => {
  await expect(makeQueue().queue.add(["fatal", "next"], "normal")).rejects.toThrow("out of memory");
});
