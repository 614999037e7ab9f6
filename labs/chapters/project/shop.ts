// Finds the parts of the learner's shop by their label `app`, because all names are the learner's choice.
import { containerLogs, objectsIn, podStatusCell, type Stored, trafficOf, type World } from "@workbook/engine";
import { evaluateCondition } from "../../checks/goals.ts";
import { ruleFailure } from "../../checks/objects.ts";
import { shopCondition } from "../../format/shop/condition.ts";
import type { ShopLimits } from "../../format/spec.ts";
import { truncateMiddle } from "../../checks/truncate.ts";
import type { Failure } from "../../model/lab.ts";
import { type Fact, phrase } from "../../model/phrase.ts";

/** The programs that run all the time. */
export const SERVERS: readonly string[] = ["web", "api", "worker"];

const QUOTE_LENGTH_MAX = 140;

export function allPodsIn(world: World): readonly Stored.Pod[] {
  return objectsIn(world, { plural: "pods", namespace: "default" }) as readonly Stored.Pod[];
}

export function programOf({ metadata }: Stored.Pod): string {
  return metadata.labels?.["app"] ?? "";
}

/** The Pods of a program that are not being deleted. */
export function podsOf(world: World, program: string): readonly Stored.Pod[] {
  return allPodsIn(world).filter((pod) => programOf(pod) === program && pod.metadata.deletionTimestamp === undefined);
}

export function isReady({ status }: Stored.Pod): boolean {
  return status.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True") === true;
}

export function runsVersion({ spec }: Stored.Pod, version: string): boolean {
  return spec.containers.some(({ image = "" }) => image.endsWith(`/tea-shop:${version}`));
}

/** How many visits to the page have failed on this day, if more than `maxFailed` have. */
export function failedVisits(world: World, maxFailed: number = 0): Fact | undefined {
  const { requests = 0, failed = 0 } = trafficOf(world, "visitors") ?? {};
  return failed > maxFailed ? phrase("visits-failed", { failed, total: requests }) : undefined;
}

/** Fails if a measure is beyond its limit. The message gets it as `found`, and what these programs show as `cause`. */
export function shopFailure(
  world: World,
  reason: string,
  limits: ShopLimits,
  programs: readonly string[],
): Failure | undefined {
  const found = evaluateCondition(shopCondition(reason, limits), world);
  return found === undefined ? undefined : ruleFailure(reason, { found, cause: causeIn(world, programs) });
}

/** What the learner would find with kubectl. List each program before those that it calls. */
export function causeIn(world: World, programs: readonly string[]): Fact {
  const missing = programs.find((program) => podsOf(world, program).length === 0);
  if (missing !== undefined) return phrase("program-missing", { program: missing });
  const pods = programs.flatMap((program) => podsOf(world, program));
  const unwell = pods.find((pod) => !isReady(pod) && pod.status.phase !== "Succeeded");
  if (unwell !== undefined) return stateOf(world, unwell);
  return lastErrorOf(world, pods) ?? phrase("no-error-logged");
}

function stateOf(world: World, pod: Stored.Pod): Fact {
  const facts = { pod: pod.metadata.name, status: podStatusCell(pod) };
  const { state = {}, lastState = {} } = pod.status.containerStatuses?.[0] ?? {};
  if (state.running !== undefined) return phrase("pod-not-ready", facts);
  const hasRun = (state.terminated ?? lastState.terminated) !== undefined;
  const error = hasRun ? lastErrorOf(world, [pod]) : undefined;
  if (error !== undefined) return error;
  const detail = hasRun ? undefined : state.waiting?.message;
  return detail === undefined
    ? phrase("pod-has-status", facts)
    : phrase("pod-waits", { ...facts, detail: truncateMiddle(detail, QUOTE_LENGTH_MAX) });
}

const LOG_LINES = 10;

/** The end of the log of a Pod's first container. It needs no command, so the story and the replay do not show it. */
export function lastLinesOf(world: World, { metadata, spec }: Stored.Pod): readonly string[] {
  const runs = containerLogs(world).filter(
    ({ namespace, pod, container }) =>
      namespace === metadata.namespace && pod === metadata.name && container === spec.containers[0]?.name,
  );
  const latest = runs.toSorted((one, other) => (one.lines[0]?.at ?? -1) - (other.lines[0]?.at ?? -1)).at(-1);
  return (latest?.lines ?? []).slice(-LOG_LINES).map(({ text }) => text);
}

/** Each error with the name of its Pod, in the order of the Pods. */
export function errorsOf(
  world: World,
  pods: readonly Stored.Pod[],
): readonly (readonly [pod: string, error: string])[] {
  return pods.flatMap((pod) =>
    lastLinesOf(world, pod)
      .flatMap((line) => / (?:ERROR|FATAL) +(.+)$/.exec(line)?.[1] ?? [])
      .map((error) => [pod.metadata.name, error] as const),
  );
}

/** The error of the last Pod that has logged one. */
function lastErrorOf(world: World, pods: readonly Stored.Pod[]): Fact | undefined {
  const [pod, error] = errorsOf(world, pods).at(-1) ?? [];
  if (pod === undefined || error === undefined) return undefined;
  return phrase("pod-logs", { pod, error: truncateMiddle(error, QUOTE_LENGTH_MAX) });
}
