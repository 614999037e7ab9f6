// Two situations that the timing of two programs does not produce: every write conflicts, and a stored write times out.
import { objectAt, type World } from "@workbook/engine";
import { logUnrecorded } from "../../../checks/step-log.ts";
import { exec, writeFile } from "../../../checks/unrecorded.ts";
import type { Failure, Submission } from "../../../model/lab.ts";

/** What the program adds, and how often it may retry. Source: the task. */
export const AMOUNT = 100;
export const ATTEMPTS_MAX = 50;

const PATH = '"/api/v1/namespaces/default/configmaps/account"';

/** Another client changes the account just before each write. It stores its count as the total, and gives up beyond the limit. */
const RIVAL = `let attempts = 0;
function around(write) {
  if (attempts <= ${ATTEMPTS_MAX + 1}) {
    attempts++;
    api.patch(${PATH}, { data: { total: String(attempts), attempts: String(attempts) } }, "merge");
  }
  try {
    return write();
  } catch (error) {
    api.patch(${PATH}, { data: { refused: "1" } }, "merge");
    throw error;
  }
}`;

const SAVINGS = 1000;
/** Source: the set-up of the lab. */
const FIRST_OWNER = "ada";
/** An owner that the program cannot know in advance. */
const OWNER = "grace";

/** The first write is stored, but its response is lost. */
const TIMEOUT = `api.patch(${PATH}, { data: { total: "${SAVINGS}", owner: "${OWNER}" } }, "merge");
let isFirst = true;
function around(write) {
  const result = write();
  if (!isFirst) return result;
  isFirst = false;
  throw { code: 504, reason: "Timeout", message: "Timeout: request did not complete within the allotted timeout" };
}`;

interface TrialResults {
  /** How many writes the program sent against the rival. */
  readonly attempts: number;
  /**
   * Whether the program overwrote the rival after a conflict. The schedules catch a program that never detects
   * conflicts.
   */
  readonly hasOverwrittenRival: boolean;
  readonly addedDespiteTimeout: number;
  readonly hasFixedOwner: boolean;
}

/** The results depend on the program alone, so all schedules share them. */
const trialsCache = new WeakMap<Submission, TrialResults>();

export function trialsOf(world: World, submission: Submission): TrialResults {
  logUnrecorded(world);
  const trials = trialsCache.get(submission) ?? runTrials(world, submission.files["add.ts"] ?? "");
  trialsCache.set(submission, trials);
  return trials;
}

export function lostUnderStress({ hasOverwrittenRival, addedDespiteTimeout }: TrialResults): Failure | undefined {
  if (hasOverwrittenRival) return { kind: "failed", reason: "nothing-lost/unchecked", facts: {} };
  return addedDespiteTimeout > AMOUNT ? { kind: "failed", reason: "nothing-lost/timeout", facts: {} } : undefined;
}

function runTrials(world: World, program: string): TrialResults {
  const contested = runIntercepted(world, RIVAL, program);
  const attempts = numberIn(contested, "attempts");
  const timedOut = runIntercepted(world, TIMEOUT, program);
  return {
    attempts,
    hasOverwrittenRival:
      numberIn(contested, "refused") > 0 && ![attempts, attempts + AMOUNT].includes(numberIn(contested, "total")),
    addedDespiteTimeout: numberIn(timedOut, "total") - SAVINGS,
    hasFixedOwner: textIn(timedOut, "owner") === FIRST_OWNER && numberIn(timedOut, "total") === SAVINGS + AMOUNT,
  };
}

/** Runs the program with each of its writes passed through the function `around`. */
function runIntercepted(world: World, around: string, program: string): World {
  const text = `${around}
function program(api, sleep) {
${program}
}
program({
  get: (path) => api.get(path),
  list: (path) => api.list(path),
  update: (path, object) => around(() => api.update(path, object)),
  patch: (path, change, type) => around(() => api.patch(path, change, type)),
  apply: (path, object, options) => around(() => api.apply(path, object, options)),
}, () => {});
`;
  return exec(writeFile(world, "/home/learner/trial.ts", text), "node trial.ts").world;
}

function numberIn(world: World, key: string): number {
  return Number(textIn(world, key) ?? 0);
}

function textIn(world: World, key: string): string | undefined {
  const account = objectAt(world, { plural: "configmaps", namespace: "default", name: "account" }) as
    | { readonly data?: Readonly<Record<string, string>> }
    | undefined;
  return account?.data?.[key];
}
