// The CEL variables that describe a whole cluster. Each is computed only if the expression names it.
import { celValue, evaluateCel, type KubernetesObject, objectsIn, trace, type TraceLine } from "@workbook/engine";
import { trafficOf, type World } from "@workbook/engine";
import { inSeconds } from "../authoring/steps.ts";
import { countReadyPods } from "../checks/pod-lines.ts";
import { resourceNamed } from "./cluster.ts";
import type { ConditionSpec } from "./spec.ts";

export type Variables = Readonly<Record<string, unknown>>;

interface VariableContext {
  readonly world: World;
  /** The start of a run. Without it, `events` begin when the cluster boots. */
  readonly start?: World;
  readonly namespace?: string;
}

export function variablesFor(expression: string, { world, start, namespace = "default" }: VariableContext): Variables {
  const byKey = (name: string, valueOf: (key: string) => unknown): Variables =>
    Object.fromEntries(keysIn(expression, name).map((key) => [key, valueOf(key)]));
  const lines = /\bevents\b/.test(expression) ? trace(world, start?.simulation.trace?.line.id) : [];
  return {
    cluster: byKey("cluster", (type) => objectsMatching(world, type, { namespace }).map(toCachedCelValue)),
    before: byKey("before", (type) => objectsMatching(start ?? world, type, { namespace }).map(toCachedCelValue)),
    ready: byKey("ready", (app) => BigInt(countReadyPods(world, app))),
    traffic: byKey("traffic", (client) => {
      const { requests = 0, failed = 0 } = trafficOf(world, client) ?? {};
      return celValue({ requests, failed });
    }),
    events: lines.map((line) => eventOf(line, start)),
  };
}

/** The keys that follow a variable, as `cluster.pods` or as `ready["web-1"]`. */
export function keysIn(expression: string, variable: string): readonly string[] {
  const uses = expression.matchAll(new RegExp(`(?<![\\w."'/-])${variable}(?:\\.(\\w+)|\\[["']([^"']+)["']\\])`, "g"));
  return [...uses].map(([, dotted, quoted]) => dotted ?? quoted ?? "");
}

export function eventOf(line: TraceLine, start: World | undefined): Variables {
  const { id, cause, reason, actor, object, facts = {}, at } = line;
  const { kind = "", name = "", namespace = "" } = object ?? {};
  return {
    id: BigInt(id),
    cause: BigInt(cause),
    reason,
    actor,
    kind,
    name,
    namespace,
    facts: toCachedCelValue(facts),
    verb: facts["verb"] ?? "",
    user: facts["user"] ?? "",
    seconds: inSeconds(at - (start?.simulation.now ?? 0)),
  };
}

/** Evaluates an expression, and throws if it fails, because that is a mistake of the lab's author. */
export function evaluateOrThrow(expression: string, variables: Variables): unknown {
  const result = evaluateCel(expression, variables);
  if (result.kind === "failed") throw new RangeError(`\`${expression}\` cannot be evaluated: ${result.message}`);
  return result.value;
}

const converted = new WeakMap<object, unknown>();

/** Objects are immutable, and a check that looks every second mostly sees the same ones again. */
export function toCachedCelValue(object: object): unknown {
  const value = converted.get(object) ?? celValue(object);
  converted.set(object, value);
  return value;
}

/** The objects of a type that have the labels, and are in the namespace or in none. `*` is every namespace. */
export function objectsMatching(
  world: World,
  type: string,
  { namespace = "default", selector = {} }: Pick<ConditionSpec, "namespace" | "selector">,
): readonly KubernetesObject[] {
  const { group = "", plural = type } = resourceNamed(type) ?? {};
  return objectsIn(world, { group, plural }).filter(
    ({ metadata }) =>
      [metadata.namespace ?? namespace, "*"].includes(namespace) &&
      Object.entries(selector).every(([key, value]) => metadata.labels?.[key] === value),
  );
}
