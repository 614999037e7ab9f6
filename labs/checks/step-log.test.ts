import { boot, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import type { Evidence } from "../model/lab.ts";
import { exec, fork } from "./fork.ts";
import { prints, firstUnmet } from "./goals.ts";
import { atTheEnd } from "./temporal.ts";
import { ruleFailure } from "./objects.ts";
import { memoizeByWorld } from "./network/pings.ts";
import { keepStepsLeadingTo, stepsToReplay, withLog } from "./step-log.ts";
import { exec as execDirectly } from "./unrecorded.ts";

const start = boot({ ...workers(1), bootstrap: "minimal", controllers: [] }, { seed: 1 });
const given = { world: start, before: { ...start }, submission: {}, isOver: true } as Evidence;
const KILL = { kind: "kill", process: "worker-1/kubelet" } as const;
const cachedEcho = memoizeByWorld((world) => exec(world, "echo a"));

test.each<[string, (evidence: Evidence) => unknown, string[] | undefined]>([
  ["reads only", ({ world }) => world.simulation.now, []],
  [
    "takes steps one after another",
    ({ world }) => exec(fork(world, [KILL, "sleep 0.005"]).world, "echo a"),
    ["input", "wait", "echo a"],
  ],
  ["repeats a step", ({ world }) => [exec(world, "echo a"), exec(world, "echo a")], ["echo a"]],
  [
    "has a condition that holds before the one that fails",
    ({ world }) => firstUnmet(world, prints("", ["echo a"], /a/), prints("", ["echo b"], /a/)),
    ["echo b"],
  ],
  ["tries two things from one moment", ({ world }) => [exec(world, "echo a"), exec(world, "echo b")], undefined],
  [
    "names the deciding one of two attempts",
    ({ world }) => keepStepsLeadingTo([exec(world, "echo a"), exec(world, "echo b")][1]!.world),
    ["echo b"],
  ],
  [
    "uses a result that another check has cached",
    ({ world }) => [withLog(() => cachedEcho(world)), cachedEcho(world)],
    ["echo a"],
  ],
  ["starts from before the run", ({ before }) => exec(before, "echo a"), undefined],
  ["calls the engine itself", ({ world }) => execDirectly(world, "echo a"), undefined],
  ["calls the engine after a step", ({ world }) => execDirectly(exec(world, "echo a").world, "echo b"), undefined],
])("the steps of a check that %s", (_, rule, expected) => {
  const check = atTheEnd((evidence) => {
    rule(evidence);
    return ruleFailure("any");
  });
  const { log } = withLog(() => check.judge(given));
  expect(stepsToReplay(log, given)?.map((step) => ("line" in step ? step.line : step.kind))).toEqual(expected);
});
