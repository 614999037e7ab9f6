// The conditions that may have a CEL expression.
import { truncateMiddle } from "../checks/truncate.ts";
import { evaluateCel, notSimulatedSince, trafficOf, type World } from "@workbook/engine";
import { fork } from "../checks/fork.ts";
import type { ConditionResult } from "../checks/goals.ts";
import { lastMove } from "../checks/reads.ts";
import type { CommandObservation } from "../model/lab.ts";
import { type Fact, phrase } from "../model/phrase.ts";
import type { ConditionSpec } from "./spec.ts";
import { toCachedCelValue, objectsMatching, variablesFor } from "./variables.ts";
import { setupErrorOf } from "./expected-failure.ts";

/** The object, command output or traffic that a condition examines, before its CEL expression is evaluated. */
interface Subject {
  /** Whether the condition holds, apart from its expression. */
  readonly isRight: boolean;
  readonly found: Fact;
  /** As CEL values. Absent if there is nothing to evaluate an expression on. */
  readonly variables?: Readonly<Record<string, unknown>>;
  /** Whether the subject is an empty list of objects. `found` then reports that. */
  readonly isEmpty?: boolean;
  /** Whether it could not be examined at all. */
  readonly isError?: boolean;
}

const FOUND_LENGTH_MAX = 200;

export function observe(
  condition: ConditionSpec,
  world: World,
  ran: readonly CommandObservation[] = [],
): ConditionResult {
  return evaluate(condition, subjectOf(condition, world, ran));
}

/** A condition on one object, which may come from a real cluster. */
export function observeObject(condition: ConditionSpec, stored: unknown): ConditionResult {
  return evaluate(condition, objectSubject(condition, stored));
}

function evaluate(condition: ConditionSpec, subject: Subject): ConditionResult {
  const { isRight, found, variables } = subject;
  if (subject.isError === true) return observation("error", found);
  // Without an expression to test, `observed` describes the subject's own failure.
  const showsFailure = condition.observed !== undefined && condition.cel === undefined;
  if (variables === undefined || (!isRight && !showsFailure)) return observation(isRight ? "holds" : "fails", found);
  const verdict = evaluateCel(condition.holds ?? condition.cel ?? "true", variables);
  if (verdict.kind === "failed") return observation("error", errorOf(verdict.message, subject));
  if (typeof verdict.value !== "boolean") return observation("error", phrase("not-boolean"));
  return withObserved(isRight && verdict.value ? "holds" : "fails", condition, { ...subject, variables });
}

function withObserved(
  result: ConditionResult["result"],
  condition: ConditionSpec,
  subject: Subject & Required<Pick<Subject, "variables">>,
): ConditionResult {
  const { found, variables } = subject;
  const observed = condition.observed === undefined ? undefined : evaluateCel(condition.observed, variables);
  if (observed?.kind === "failed") return observation(result, errorOf(observed.message, subject));
  const plain = observation(result, observed === undefined ? found : factOf(observed.value, subject));
  return condition.phrase === undefined ? plain : { ...plain, found: phrase(condition.phrase, { found: plain.found }) };
}

function factOf(value: unknown, { found, isEmpty }: Subject): Fact {
  if (value === "" && isEmpty === true) return found;
  return typeof value === "string" ? value : JSON.stringify(value);
}

/** An expression usually fails because the answer lacks an object or a field that it reads. */
function errorOf(message: string, { found, isEmpty }: Subject): Fact {
  if (isEmpty === true) return found;
  const [, field] = /^no such key: (\S+)$/.exec(message) ?? [];
  return field === undefined ? message : phrase("field-missing", { field });
}

function observation(result: ConditionResult["result"], found: Fact = ""): ConditionResult {
  if (typeof found !== "string") return { result, found };
  return { result, found: truncateMiddle(found.replace(/\s+/g, " ").trim(), FOUND_LENGTH_MAX) || phrase("nothing") };
}

function subjectOf(condition: ConditionSpec, world: World, ran: readonly CommandObservation[]): Subject {
  const {
    object,
    objects,
    command,
    holds,
    observed = "",
    namespace = "default",
    traffic = "",
    maxFailed = 0,
  } = condition;
  if (holds !== undefined) {
    const variables = {
      ...variablesFor(`${holds} ${observed}`, { world, namespace }),
      commands: toCachedCelValue(ran),
      ...(/\blast\b/.test(`${holds} ${observed}`) && { last: toCachedCelValue(lastMove({ ran })) }),
    };
    return { isRight: true, found: phrase("not-true"), variables };
  }
  if (command !== undefined) return commandSubject(world, command, condition);
  if (objects !== undefined) {
    const matching = objectsMatching(world, objects, condition);
    const found = matching.map(({ metadata }) => metadata.name).join(", ") || phrase("none-of", { type: objects });
    return {
      isRight: true,
      found,
      isEmpty: matching.length === 0,
      variables: { objects: matching.map(toCachedCelValue) },
    };
  }
  if (object !== undefined) {
    const [type, name] = object.split("/");
    const stored = objectsMatching(world, type, condition).find(({ metadata }) => metadata.name === name);
    return objectSubject(condition, stored);
  }
  const { requests = 0, failed = 0 } = trafficOf(world, traffic) ?? {};
  // An expression replaces the default limit.
  const isRight = failed <= maxFailed || (condition.cel !== undefined && condition.maxFailed === undefined);
  return {
    isRight,
    found: phrase("requests-failed", { failed, requests }),
    variables: { requests: BigInt(requests), failed: BigInt(failed) },
  };
}

function objectSubject({ object = "", absent, cel }: ConditionSpec, stored: unknown): Subject {
  if (typeof stored !== "object" || stored === null)
    return { isRight: absent === true, found: phrase("does-not-exist", { object }) };
  const found = phrase(cel === undefined ? "exists" : "is-different", { object });
  return {
    isRight: absent !== true,
    found,
    variables: { object: toCachedCelValue(stored), json: cel?.includes("json") === true ? JSON.stringify(stored) : "" },
  };
}

function commandSubject(world: World, command: string, condition: ConditionSpec): Subject {
  const { fails = false, contains = "" } = condition;
  const { world: after, outputs } = fork(world, [{ command }]);
  const { stdout = "", stderr = "", exitCode = 0 } = outputs[0] ?? {};
  const output = `${stdout}${stderr}`;
  if (fails && exitCode !== 0) {
    const error = notSimulatedSince(world, after).length > 0 ? output : setupErrorOf(world, condition);
    if (error !== undefined) {
      const found = phrase("nothing-tested", { error: observation("error", error).found });
      return { isRight: false, isError: true, found };
    }
  }
  return {
    isRight: fails === (exitCode !== 0) && output.includes(contains),
    found: output.trim() === "" ? phrase("no-output", { exitCode }) : output,
    variables: { stdout: stdout.trim(), stderr: stderr.trim(), exitCode: BigInt(exitCode) },
  };
}
