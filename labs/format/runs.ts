// Turns the `runs` of `lab.yaml` into scenario steps, and evaluates their CEL observations.
import { celValue, evaluateCel, type TraceLine, type World } from "@workbook/engine";
import { inSeconds, observe, timeUntil } from "../authoring/steps.ts";
import { fork } from "../checks/fork.ts";
import type { Run } from "../model/run.ts";
import type { TruthValue } from "../scenario/recording.ts";
import type { Seen, Step } from "../scenario/step.ts";
import { forEachCase } from "./each.ts";
import { addressesIn, resolveStep, withNames } from "./names.ts";
import type { ObservationSpec, RunSpec, StepSpec } from "./spec.ts";
import { eventOf, evaluateOrThrow, type Variables, variablesFor } from "./variables.ts";
import { omitUndefined } from "./omit-undefined.ts";

export function buildRuns(specs: readonly RunSpec[]): readonly Run[] {
  // Runs that begin with the same start and step objects take those steps only once.
  const sharedStart = memoizeByJson(buildStart);
  const sharedSteps = memoizeByJson(stepsOf);
  return specs.flatMap(forEachCase).map(({ start, steps }) => ({
    ...omitUndefined({ start: sharedStart(start) }),
    steps: steps.flatMap(expandStep).flatMap((step) => sharedSteps(step)),
  }));
}

function memoizeByJson<Spec, Built>(build: (spec: Spec) => Built): (spec: Spec) => Built {
  const cache = new Map<string, Built>();
  return (spec) => {
    const key = JSON.stringify([spec]);
    const built = cache.get(key) ?? build(spec);
    cache.set(key, built);
    return built;
  };
}

function buildStart(start: RunSpec["start"]): Run["start"] {
  return typeof start === "object" ? (world) => fork(world, start).world : start;
}

export function expandStep(step: StepSpec): readonly StepSpec[] {
  return typeof step === "object" && "observe" in step ? forEachCase(step) : [step];
}

export function stepsOf(step: StepSpec): readonly Step[] {
  if (typeof step === "object" && "observe" in step) return buildObservation(step);
  if (typeof step === "object" && "limitSeconds" in step)
    return [{ until: (seen) => evaluate(step.until, seen) === true, limitMillis: step.limitSeconds * 1000 }];
  return [(seen) => [resolveStep(step, seen)]];
}

/**
 * An observation stores the true answer to the question that `observe` names. It has one of four forms:
 *
 * - `timeUntil: CONDITION` waits, and gives the time until the condition holds.
 * - `order: { ID: TEST, … }` gives the ids in the order of the first event that passes each test.
 * - `cel: EXPRESSION` alone gives the expression's value now.
 * - `cel` with `first: TEST` or `last: TEST` gives its value for the first or last `event` that passes the test.
 */
function buildObservation(spec: ObservationSpec): readonly Step[] {
  const { observe: path, timeUntil: condition, order, cel = "", first, last } = spec;
  if (condition !== undefined) return timeUntil(path, (seen) => evaluate(condition, seen) === true);
  if (order !== undefined) return [observe(path, (seen) => sortByFirstEvent(order, seen))];
  const eventTest = first ?? last;
  if (eventTest === undefined) return [observe(path, (seen) => evaluate(cel, seen))];
  const findLine = (seen: Seen): TraceLine => findEvent(eventTest, seen, first === undefined ? "findLast" : "find");
  return [observe(path, (seen) => evaluate(cel, seen, { event: eventOf(findLine(seen), seen.start) }), findLine)];
}

function sortByFirstEvent(tests: Readonly<Record<string, string>>, seen: Seen): readonly string[] {
  const found = Object.entries(tests).map(([id, test]) => [id, findEvent(test, seen, "find").id] as const);
  return found.toSorted(([, one], [, other]) => one - other).map(([id]) => id);
}

/** Events have different facts, so one for which the test cannot be evaluated does not match. */
function findEvent(test: string, seen: Seen, search: "find" | "findLast"): TraceLine {
  const [expression, variables] = prepareExpression(test, seen);
  const line = seen.lines[search]((candidate) => {
    const result = evaluateCel(expression, { ...variables, event: eventOf(candidate, seen.start) });
    return result.kind === "value" && result.value === true;
  });
  if (line === undefined) throw new RangeError(`\`${test}\` is true for no event`);
  return line;
}

/** The variables that an observation has beside those of `variables.ts`. */
export const OBSERVATION_VARIABLES: Readonly<Record<string, (seen: Seen) => unknown>> = {
  stdout: ({ stdout }) => stdout.trim(),
  stderr: ({ stderr }) => stderr.trim(),
  exitCode: ({ exitCode }) => exitCode,
  results: ({ results }) =>
    results.map((result) => ({ ...result, stdout: result.stdout.trim(), stderr: result.stderr.trim() })),
  owners: ({ world }) => Object.fromEntries(addressesIn(world)),
  packets: ({ lines, world }) => listPacketSteps(lines, world),
  lastPackets: ({ recent, world }) => listPacketSteps(recent, world),
};

/** Each step of each packet. `from` and `to` are the owners of its addresses, or the addresses if they have none. */
function listPacketSteps(lines: readonly TraceLine[], world: World): readonly unknown[] {
  const owners = new Map<unknown, string>(addressesIn(world));
  return lines.flatMap(({ reason, facts }) => {
    const packet = { kind: "", source: "", destination: "", row: "", ...facts };
    const [from, to] = [packet.source, packet.destination].map((address) => owners.get(address) ?? address);
    return reason === "PacketPassed" ? [{ ...packet, from, to }] : [];
  });
}

function evaluate(source: string, seen: Seen, extraVariables: Variables = {}): TruthValue | boolean {
  const [expression, variables] = prepareExpression(source, seen);
  return evaluateOrThrow(expression, { ...variables, ...extraVariables }) as TruthValue | boolean;
}

function prepareExpression(source: string, seen: Seen): readonly [expression: string, variables: Variables] {
  const { start, previous, world } = seen;
  const expression = withNames(source, start);
  const used = Object.entries(OBSERVATION_VARIABLES).filter(([name]) => expression.includes(name));
  const observed = Object.fromEntries(used.map(([name, read]) => [name, celValue(read(seen))]));
  const seconds = inSeconds(world.simulation.now - previous.simulation.now);
  return [expression, { ...variablesFor(expression, { world, start }), ...observed, seconds }];
}
