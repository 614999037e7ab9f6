import { majorityOf } from "@workbook/engine";
import { observe } from "../../../authoring/steps.ts";
import { answerTo, propertyOf } from "../../../model/answer.ts";
import { behavior } from "../../../checks/temporal.ts";
import { quantityOf } from "../../../model/quantity.ts";
import type { Evidence, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run, Truth } from "../../../model/run.ts";
import type { Step } from "../../../scenario/step.ts";
import { crash, followersFirst, killMembers, withMembers, writeConfigMap } from "../../../chapters/etcd/members.ts";

const SIZES = ["1", "2", "3", "4", "5", "6", "7", "8", "9"] as const;

/** The number of member failures that the cluster must tolerate. Source: the task. */
const FAILURES = 2;

/** A larger answer is rejected without a simulation. */
const SIZE_MAX = 9;

const RUNS: readonly Run[] = SIZES.map(Number).map((size): Run => {
  const spare = size - majorityOf(size);
  return {
    start: () => withMembers(size),
    steps: [
      crashMembers(size, 0, spare),
      "kubectl create configmap one",
      crashMembers(size, spare, spare + 1),
      "kubectl create configmap two",
      observe(`table/${size}`, ({ results: [first, second] }) => {
        const tolerates = first?.exitCode === 0 && second?.exitCode !== 0 ? spare : Number.NaN;
        return { quorum: size - tolerates, tolerates };
      }),
    ],
  };
});

export const code: LabCode = {
  checks: {
    survives: behavior(checkClusterSize),
  },
  runs: RUNS,
  calculated,
};

/** Boots a cluster of the learner's size, kills two members, and tries a write. */
function checkClusterSize(evidence: Evidence): Judgement {
  const size = quantityOf(answerTo(evidence, "size"), "count");
  if (size === undefined || !Number.isInteger(size) || size < 1 || size > SIZE_MAX) {
    return { kind: "failed", reason: "survives/no-size", facts: {} };
  }
  if (size > FAILURES && toleratesFailures(size, FAILURES)) return { kind: "passed" };
  return {
    kind: "failed",
    reason: "survives",
    facts: { size, left: Math.max(size - FAILURES, 0), quorum: majorityOf(size) },
  };
}

/** Crashes the members from `from` up to `to`, counting the followers first. A single member runs beside the API server. */
function crashMembers(size: number, from: number, to: number): Step {
  return ({ start }) => {
    if (from === to) return [];
    const hosts = size === 1 ? ["control-plane"] : followersFirst(start, size).slice(from, to);
    return [crash(...hosts), "sleep 10"];
  };
}

function calculated({ table }: Truth): Truth {
  const tolerated = (size: number): number => Number(propertyOf(propertyOf(table, String(size)), "tolerates"));
  return {
    size: SIZES.map(Number).find((size) => tolerated(size) >= FAILURES) ?? Number.NaN,
    fourth: tolerated(4) === tolerated(3) ? "only-the-quorum" : "two-may-die",
  };
}

/** Whether a cluster of `members` still accepts writes after `dead` of them fail. */
function toleratesFailures(members: number, dead: number): boolean {
  const world = withMembers(members);
  return writeConfigMap(killMembers(world, followersFirst(world, members).slice(0, dead)), "after").isWritten;
}
