// Two copies of the learner's program add to the same account concurrently, and neither update may be lost.
import { truncateMiddle } from "../../../checks/truncate.ts";
import { type Fault, objectAt, outcomeOf, type World } from "@workbook/engine";
import { observe, SCENARIO, show } from "../../../authoring/steps.ts";
import { atTheEnd, never } from "../../../checks/temporal.ts";
import { logUnrecorded } from "../../../checks/step-log.ts";
import type { Drawn, Evidence, Failure, Submission } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";
import { AMOUNT, ATTEMPTS_MAX, lostUnderStress, trialsOf } from "./trials.ts";

/** How many copies of the program run. Source: the files of the lab. */
const WRITERS = 2;

/** The first program starts at this time, after the opening balance has been written. */
const FIRST_MILLIS = 1000;

const RUNS: readonly Run[] = [
  {
    steps: [
      SCENARIO,
      show("kubectl get configmap account -o json | jq .data"),
      observe("unlocked", ({ world }) => {
        const total = totalOf(world);
        if (total === WRITERS * AMOUNT) return "both";
        return total === AMOUNT ? "one" : "none";
      }),
    ],
  },
];

export const code: LabCode = {
  faults: (drawn) => [
    ...(openingBalanceOf(drawn) === 0
      ? []
      : [{ atMillis: 0, told: "saved", steps: [{ background: setOpeningBalance(drawn) }] }]),
    { atMillis: FIRST_MILLIS, told: "first", steps: [slowdown(drawn), { background: "node add.ts" }] },
    {
      atMillis: FIRST_MILLIS + (drawn["gapMillis"] ?? 0),
      told: "second",
      steps: [{ background: "node add.ts" }],
    },
  ],
  checks: {
    "nothing-lost": atTheEnd(nothingLost),
    "no-storm": never(tooManyWrites),
    "owner-kept": atTheEnd(ownerKept),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "nothing-lost/twice",
      checks: ["nothing-lost"],
      fits: ({ world, drawn }) => {
        const excess = totalOf(world) - openingBalanceOf(drawn) - WRITERS * AMOUNT;
        return excess > 0 && excess <= WRITERS * AMOUNT;
      },
    },
    {
      reason: "nothing-lost/broken",
      checks: ["nothing-lost"],
      fits: ({ world }) => /(Syntax|Reference|Type|Range)Error/.test(errorsOf(world)),
    },
    {
      reason: "nothing-lost/crashed",
      checks: ["nothing-lost"],
      fits: ({ world }) => errorsOf(world) !== "",
    },
    {
      reason: "nothing-lost/blind",
      checks: ["nothing-lost"],
      misconception: "etcd/optimism-protects-always",
      fits: ({ world, drawn }) => totalOf(world) === openingBalanceOf(drawn) + AMOUNT && errorsOf(world) === "",
    },
  ],
};

/** The opening balance varies by schedule, so a hard-coded total fails. */
function openingBalanceOf(drawn: Drawn): number {
  return drawn["savings"] ?? 0;
}

function setOpeningBalance(drawn: Drawn): string {
  return `kubectl patch configmap account --type=merge -p '{"data":{"total":"${openingBalanceOf(drawn)}"}}'`;
}

/** Adds the schedule's latency to API requests. */
function slowdown(drawn: Drawn): Fault {
  const addedMillis = drawn["lagMillis"] ?? 0;
  return { kind: "lag", id: "slow-line", from: "laptop", to: "control-plane", addedMillis };
}

interface Account {
  readonly data?: { readonly total?: string; readonly owner?: string };
}

function accountIn(world: World): Account["data"] {
  const ref = { plural: "configmaps", namespace: "default", name: "account" };
  return (objectAt(world, ref) as Account | undefined)?.data;
}

function totalOf(world: World): number {
  return Number(accountIn(world)?.total ?? Number.NaN);
}

/** Returns the stderr of all commands that failed. */
function errorsOf(world: World): string {
  const commands = Array.from({ length: world.visitors }, (_, index) => index + 1);
  return commands
    .map((command) => outcomeOf(world, command))
    .filter(({ exitCode, stderr }) => exitCode !== 0 && stderr !== "")
    .map(({ stderr }) => truncateMiddle(stderr.trim(), 400))
    .join("; ");
}

function nothingLost({ world, drawn, before, submission }: Evidence): Failure | undefined {
  // This check has no replay, because its trials are not part of the schedule.
  logUnrecorded(world);
  const wanted = openingBalanceOf(drawn) + WRITERS * AMOUNT;
  if (totalOf(world) === wanted) return lostUnderStress(trialsOf(before, submission));
  return {
    kind: "failed",
    reason: "nothing-lost",
    facts: { total: accountIn(world)?.total ?? phrase("no-total"), wanted, said: errorsOf(world) },
    object: "configmap/account",
  };
}

/** More writes than two programs with fifty tries each could need. */
function tooManyWrites({ lines, before, submission, isOver }: Evidence): Failure | undefined {
  const writes = lines.filter((line) => line.reason === "ObjectUpdated" && line.object?.name === "account").length;
  if (writes <= WRITERS * ATTEMPTS_MAX) return isOver ? checkRetryLimit(before, submission) : undefined;
  return { kind: "failed", reason: "no-storm", facts: { writes, most: WRITERS * ATTEMPTS_MAX } };
}

function ownerKept({ world, before, submission }: Evidence): Failure | undefined {
  const owner = accountIn(world)?.owner;
  if (owner === "ada") {
    const { hasFixedOwner } = trialsOf(before, submission);
    return hasFixedOwner ? { kind: "failed", reason: "owner-kept/fixed", facts: {} } : undefined;
  }
  return { kind: "failed", reason: "owner-kept", facts: { owner: owner ?? phrase("nothing") } };
}

function checkRetryLimit(world: World, submission: Submission): Failure | undefined {
  return trialsOf(world, submission).attempts <= ATTEMPTS_MAX + 1
    ? undefined
    : { kind: "failed", reason: "no-storm/unbounded", facts: { most: ATTEMPTS_MAX } };
}
