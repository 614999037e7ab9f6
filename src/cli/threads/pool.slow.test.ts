import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { performAll } from "./pool.ts";
import type { ThreadTask } from "./task.ts";
import { limitForTimeout } from "./start-thread.ts";

const LAB = "probes/four-mechanisms";
const right: ThreadTask = {
  kind: "grade",
  lab: LAB,
  submission: labOf(LAB)?.solution ?? { files: {}, answers: {}, commands: [] },
  seed: 245,
  count: 1,
  cpuSeconds: 60,
};
const none: ThreadTask = { ...right, lab: "probes/none" };
/** It says nothing until it has booted a cluster and graded an answer. */
const slow: ThreadTask = { kind: "repeat", lab: "certificates/join-a-node", times: 1000 };
const patient = (): number => 120_000;

test("a thread does one task after another, in order, and a broken one does not end it", async () => {
  const shares: number[] = [];
  const options = { threads: 1, silenceMillisMax: patient, onShare: (share: number) => shares.push(share) };
  const [first, second, third] = await performAll([right, none, right], options);
  expect(first).toMatchObject({ kind: "graded", report: { passed: true } });
  expect(second).toMatchObject({ kind: "broken", message: "there is no lab probes/none" });
  expect(third).toMatchObject({ kind: "graded", report: { passed: true } });
  expect(shares.at(-1)).toBe(1);
});

test("a grade reports every schedule, so that a slow machine does not take it for silent", async () => {
  const shares: number[] = [];
  const options = { threads: 1, silenceMillisMax: patient, onShare: (share: number) => shares.push(share) };
  await performAll([{ ...right, count: 4 }], options);
  expect(shares).toEqual(expect.arrayContaining([0.25, 0.5, 0.75]));
});

test("two threads give what one gives", async () => {
  const reports = async (threads: number): Promise<unknown> => {
    const outcomes = await performAll([right, right, right], { threads, silenceMillisMax: patient });
    return outcomes.map((outcome) => (outcome.kind === "graded" ? outcome.report : outcome));
  };
  expect(await reports(2)).toEqual(await reports(1));
});

test("a task that says nothing is stopped, and the next one gets a new thread", async () => {
  const silence = (task: ThreadTask): number => (task === slow ? 1 : 120_000);
  const [first, second] = await performAll([slow, right], { threads: 1, silenceMillisMax: silence });
  expect(first).toEqual({ kind: "stopped", limit: "SilenceMillisMax 1" });
  expect(second).toMatchObject({ kind: "graded" });
});

test("an answer is stopped at its limit of processor time, even before its first test run", async () => {
  const commands = [
    "while true; do kubectl create deployment d$RANDOM --image=nginx:1.27 --replicas=100; sleep 1; done",
  ];
  const submission = { files: {}, answers: {}, commands };
  const runaway = { ...right, lab: "components/follow-a-deployment", submission, cpuSeconds: 1 } as ThreadTask;
  const outcomes = await performAll([runaway, right], { threads: 1, silenceMillisMax: () => Infinity });
  expect(outcomes).toMatchObject([{ kind: "stopped", limit: "CpuSecondsMax 1" }, { report: { passed: true } }]);
});

test("silence is blamed on an answer only if it has used up its processor time", () => {
  const task = { ...right, cpuSeconds: 5 } as ThreadTask;
  expect([6, 55].map((used) => limitForTimeout(task, 60_000, used))).toEqual([
    "SilenceMillisMax 60000",
    "CpuSecondsMax 5",
  ]);
});

test("a task that needs more memory than there is is stopped, with the limit's name", async () => {
  const memoryBytesMax = 8 * 1024 * 1024;
  const [outcome] = await performAll([right], { silenceMillisMax: patient, memoryBytesMax });
  expect(outcome).toEqual({ kind: "stopped", limit: "MemoryBytesMax 8388608" });
});
