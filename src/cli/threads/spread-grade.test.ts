import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { type Lab, labOf, planSpread, starterOf, type Submission } from "@workbook/labs";
import { expect, test } from "vitest";
import { readLabs } from "../custom-labs/lab-directory.ts";
import { ROOT } from "../root.ts";
import { perform } from "./perform.ts";
import { spreadGrade } from "./spread-grade.ts";
import type { Thread } from "./start-thread.ts";
import type { GradeTask, TaskOutcome, ThreadTask } from "./task.ts";

const probes = labOf("probes/slow-starter")!;
const cafe = readLabs(join(ROOT, "static/example-labs/small-project")).find(({ lab }) => lab.stage?.number === 2)!;
const OUT_OF_MEMORY: TaskOutcome = { kind: "stopped", limit: "MemoryBytesMax 1" };

function taskOf(lab: Lab, submission: Submission, count: number): GradeTask {
  const source = lab === cafe.lab ? cafe.source : undefined;
  return { kind: "grade", lab: lab.id, source, submission, seed: lab.seed, count, cpuSeconds: 600 };
}

/** Performs real tasks in this thread, and copies their outcomes as a message would. */
function localThread(alter = (outcome: TaskOutcome): TaskOutcome | Promise<never> => outcome) {
  const thread = {
    played: [] as number[],
    isStopped: false,
    stop: () => void (thread.isStopped = true),
    perform: async (task: ThreadTask) => {
      await setImmediate();
      if (task.kind === "play") thread.played.push(...task.schedules);
      return alter(structuredClone(perform(task, () => {})));
    },
  };
  return thread;
}

const verdictOf = (outcome: TaskOutcome): unknown => (outcome.kind === "graded" ? outcome.report : outcome);

/** Hands out the batches from last to first. */
async function spread(lab: Lab, task: GradeTask, [first, ...others]: readonly Thread[], shares: number[] = []) {
  const plan = planSpread(lab, { count: task.count, cores: 1 });
  const reversed = { ...plan, batches: plan.batches.toReversed() };
  const monitor = { silenceMillisMax: 0, onShare: (share: number) => shares.push(share) };
  return verdictOf(await spreadGrade(task, reversed, { first: first!, others }, monitor));
}

test.each([
  ["a right answer", probes, probes.solution, 50],
  ["a wrong answer, which ends early", probes, starterOf(probes), 1000],
  ["a stage that fails one day", cafe.lab, starterOf(cafe.lab), 5],
  ["a stage that cannot be applied", cafe.lab, { files: { "deploy/a.yaml": "[" }, answers: {}, commands: [] }, 5],
])("%s has the same report and digest for any number of threads", async (_, lab, submission, count) => {
  const task = taskOf(lab, submission, count);
  const alone = verdictOf(perform(task, () => {}));
  expect(alone).toHaveProperty("digest");
  for (const length of [2, 3]) {
    const threads = Array.from({ length }, () => localThread());
    expect(await spread(lab, task, threads)).toEqual(alone);
    expect(threads.filter(({ played }) => played.length === 0 || played.length > 50)).toEqual([]);
  }
});

const right = taskOf(probes, probes.solution, 40);

test("another thread that fails or never starts changes nothing, and is stopped", async () => {
  const failing = localThread((outcome) => ("played" in outcome && outcome.played[0] ? OUT_OF_MEMORY : outcome));
  const threads = [localThread(), failing, localThread(() => new Promise(() => {}))];
  const shares: number[] = [];
  expect(await spread(probes, right, threads, shares)).toEqual(verdictOf(perform(right, () => {})));
  expect(shares).toEqual([0.25, 0.5, 0.75]);
  expect(threads.map(({ isStopped }) => isStopped)).toEqual([false, true, true]);
});

test("a limit of the first thread ends the grade", async () => {
  expect(await spread(probes, right, [localThread(() => OUT_OF_MEMORY)])).toEqual(OUT_OF_MEMORY);
});

test("the processor time of all threads counts against the answer", async () => {
  const slow = localThread((outcome) => ("played" in outcome ? { ...outcome, usedSeconds: 601 } : outcome));
  expect(await spread(probes, { ...right, count: 100 }, [localThread(), slow])).toMatchObject({
    limit: "CpuSecondsMax 600",
  });
});

test.each([
  ["first-steps/run-a-pod", 64, 1],
  ["project/open", 64, 1],
  ["probes/slow-starter", 2, 1],
  ["probes/slow-starter", 4, 2],
  ["project/release", 2, 2],
  ["project/git", 64, 4],
])("%s on %i cores gets %i threads", (id, cores, threads) => {
  const lab = labOf(id)!;
  expect(planSpread(lab, { count: lab.play.schedules, cores }).threads).toBe(threads);
});
