// Replays the learner's commands, and measures what they did to the customers' requests. Times are the cluster's own.
import {
  hostedFiles,
  machineChanges,
  type Millis,
  objectAt,
  record,
  resume,
  trace,
  type TraceLine,
  trafficOf,
  type World,
} from "@workbook/engine";
import type { Application } from "../application.ts";
import type { Gauge } from "../gauge.ts";
import { SLOW_MILLIS } from "../request-spans.ts";
import { isDirectEffect } from "../causal-chain.ts";
import { type ObservedRequest, type Observer, observerOf, type PodSample } from "./observe.ts";

export interface PostmortemAttempt {
  readonly commands: readonly TypedCommand[];
  /** They begin before the ticket, and end a little after the last command or the recovery. */
  readonly requests: readonly ObservedRequest[];
  /** In place of the requests, for any other measure. Its times count from the ticket. */
  readonly gauge?: Gauge;
  readonly pods: readonly PodSample[];
  readonly endsAt: Millis;
  /** Whether requests succeed at the end. */
  readonly isServing: boolean;
  /** The time from which every request succeeded. Undefined if none failed, or if they still do. */
  readonly recoveredAt: Millis | undefined;
  /** The failed requests that the cluster would have served without the learner's commands. */
  readonly ownFailures: readonly ObservedRequest[];
  /** The cluster once the last command has had its effects. */
  readonly settled: World;
}

export interface TypedCommand {
  readonly at: Millis;
  readonly line: string;
  /** Whether it changed the cluster, other than by a Pod for debugging. */
  readonly isChange: boolean;
}

/** If a third of the requests still fail, twelve in a row succeed less than once in a hundred times. */
const SUCCESSES_IN_A_ROW = 12;
/** As long as a grade waits for the service to recover. */
const SETTLE_MILLIS_MAX = 360_000;
const SETTLE_STEP_MILLIS = 20_000;
/** How long the record goes on after the last thing that happened. */
const TAIL_MILLIS = 40_000;

/** A recorded session has a `sleep` for each pause between two commands. */
function isPause(line: string): boolean {
  return /^sleep [\d.]+$/.test(line);
}

export function attemptOf(application: Application, start: World, end: World): PostmortemAttempt {
  const observer = observerOf(application);
  const commands = replayCommands(application, [start, end], observer);
  const hasChanges = commands.some(({ isChange }) => isChange);
  const hasRun = end.simulation.now > start.simulation.now || commands.length > 0;
  const settled = hasRun ? settle(application, end, observer) : end;
  const observed = observer.requests();
  const isServing = successesAtEnd(application, settled) >= (hasRun ? SUCCESSES_IN_A_ROW : 1);
  const recoveredAt = isServing ? recoveryOf(application, start, observed, commands) : undefined;
  const lastEvents = [commands.at(-1)?.at, recoveredAt, isServing ? observer.pods().at(-1)?.at : undefined];
  const lastEventAt = Math.max(...lastEvents.map((at) => at ?? start.simulation.now));
  const endsAt = Math.min(settled.simulation.now, lastEventAt + TAIL_MILLIS);
  const requests = observed.filter(({ at }) => at <= endsAt);
  const ownFailures = hasChanges ? ownFailuresOf(application, start, requests) : [];
  return { commands, requests, pods: observer.pods(), endsAt, isServing, recoveredAt, ownFailures, settled };
}

/** Where only some requests failed, a success may be luck, so a change soon after the last failure counts as the repair. */
function recoveryOf(
  application: Application,
  { simulation: { now: origin } }: World,
  requests: readonly ObservedRequest[],
  commands: readonly TypedCommand[],
): Millis | undefined {
  const areBad = requests.map(({ failure, millis }) => failure !== undefined || isTooSlow(application, millis));
  const first = areBad.indexOf(true);
  const last = areBad.lastIndexOf(true);
  const firstSuccess = last === -1 ? undefined : requests[last + 1]?.at;
  if (firstSuccess === undefined || firstSuccess <= origin) return undefined;
  const isPartial = requests.some(
    ({ at }, index) => index > first && index < last && at <= origin && areBad[index] === false,
  );
  const certainAt = requests[last + SUCCESSES_IN_A_ROW]?.at ?? Infinity;
  const repair = isPartial ? commands.findLast(({ at, isChange }) => isChange && at < certainAt) : undefined;
  return Math.max(firstSuccess, repair?.at ?? firstSuccess);
}

/** Each wait between two inputs is watched in a fork, which takes the same steps as the attempt itself. */
export function replayCommands(
  application: Application,
  [start, end]: readonly [World, World],
  observer: Observer,
): readonly TypedCommand[] {
  const recording = record(end);
  const inputs = recording.inputs.slice(record(start).inputs.length);
  const commands: TypedCommand[] = [];
  // `resume` yields the worlds before and after each input, and then the last one.
  const worlds = [start, ...resume(start, { ...recording, inputs })];
  observer.watch(start, worlds[1]?.simulation.now ?? 0);
  for (const [index, input] of inputs.entries()) {
    const [before = end, started = end, after = end] = worlds.slice(2 * index + 1, 2 * index + 4);
    observer.watch(started, after.simulation.now);
    if (input.kind === "command" && !isPause(input.line))
      commands.push({
        at: input.at,
        line: input.line,
        isChange: REDIS_CHANGE.test(input.line) || hasChanged(application, [start, before, after]),
      });
  }
  return commands;
}

/** These change a Redis server, which leaves no line in the trace. */
const REDIS_CHANGE = /\bredis-cli\b[^|;&]* (?:replicaof|slaveof|migrate|config set|set|del|unlink)\b(?! *(?:$|[|;&]))/i;

/** After a command has waited, as for `kubectl exec`, its writes have a cause, and only their user tells them apart. */
function isTyped({ cause, reason, facts }: TraceLine): boolean {
  return cause === 0 || (reason.startsWith("Object") && facts?.["user"] !== undefined);
}

/** A Pod that was there when the ticket arrived is not one of the learner's. */
function hasChanged(
  { workloads, delivery }: Application,
  [start, before, after]: readonly [World, World, World],
): boolean {
  const isAboutDebugPod = ({ object }: TraceLine): boolean =>
    object?.kind === "Pod" &&
    object.namespace !== "kube-system" &&
    objectAt(start, { plural: "pods", namespace: object.namespace ?? "", name: object.name }) === undefined &&
    !workloads.some(({ name }) => object.name.startsWith(`${name}-`));
  const lines = trace(after, before.simulation.trace?.line.id);
  return (
    lines.some((line) => isTyped(line) && isDirectEffect(line) && !isAboutDebugPod(line)) ||
    machineChanges(before, after).length > 0 ||
    (delivery !== undefined && hostedFiles(before, delivery.repository) !== hostedFiles(after, delivery.repository))
  );
}

/** A learner may ask for the grade straight after the repair, so the cluster runs on until the service is steady. */
function settle(application: Application, end: World, observer: Observer): World {
  const { now } = end.simulation;
  const isSteady = (world: World): boolean =>
    successesAtEnd(application, world) >= SUCCESSES_IN_A_ROW &&
    world.simulation.now - Math.max(now, observer.pods().at(-1)?.at ?? 0) >= TAIL_MILLIS;
  let world = end;
  // A recovery that begins just before the limit is followed until it is certain.
  const mayContinue = (): boolean =>
    world.simulation.now < now + SETTLE_MILLIS_MAX * (successesAtEnd(application, world) > 0 ? 1.5 : 1);
  while (!isSteady(world) && mayContinue()) world = observer.watch(world, world.simulation.now + SETTLE_STEP_MILLIS);
  return world;
}

function successesAtEnd(application: Application, world: World): number {
  const latest = trafficOf(world, application.customers.name)?.latest ?? [];
  return (
    latest.length - 1 - latest.findLastIndex(({ isServed, millis }) => !isServed || isTooSlow(application, millis))
  );
}

/** A slow response counts against the recovery only if the ticket is about that. */
function isTooSlow({ results }: Application, millis: Millis): boolean {
  return results?.includes("are-slow") === true && millis >= SLOW_MILLIS;
}

/**
 * Compares with a fork in which nobody types. Where only some requests fail, a command also changes which ones do, so a
 * failure at a place where the fork has failures too is not the learner's.
 */
function ownFailuresOf(
  application: Application,
  start: World,
  requests: readonly ObservedRequest[],
): readonly ObservedRequest[] {
  const failed = requests.filter(({ at, failure }) => at > start.simulation.now && failure !== undefined);
  const last = failed.at(-1);
  if (last === undefined) return [];
  const observer = observerOf(application);
  observer.watch(start, last.at + TAIL_MILLIS);
  const untouched = observer.requests();
  const places = new Set(untouched.map(({ failure }) => failure?.part));
  const served = new Set(untouched.filter(({ failure }) => failure === undefined).map(({ at }) => at));
  return failed.filter(({ at, failure }) => served.has(at) && !places.has(failure?.part));
}
