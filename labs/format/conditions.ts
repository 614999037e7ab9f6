import type { World } from "@workbook/engine";
import { noApiToken } from "../checks/api-token.ts";
import { amountWithin } from "../checks/pod-amount.ts";
import { endpoints, serves, unexposed } from "../checks/network/backends.ts";
import { trialsAfter } from "../checks/network/connections.ts";
import { fork } from "../checks/fork.ts";
import {
  absent,
  type Condition,
  field,
  evaluateCondition,
  libraryImage,
  type ConditionResult,
  prints,
} from "../checks/goals.ts";
import { permissionsWithin } from "../checks/permissions.ts";
import { hasRead } from "../checks/reads.ts";
import { shopCondition } from "./shop/condition.ts";
import type { ObjectPlace, CommandObservation } from "../model/lab.ts";
import { type Fact, phrase } from "../model/phrase.ts";
import { resourceNamed } from "./cluster.ts";
import { observe, observeObject } from "./expressions.ts";
import { patternOf } from "./pattern.ts";
import { policyCondition } from "./policy-condition.ts";
import type { ConditionSpec } from "./spec.ts";
import { omitUndefined } from "./omit-undefined.ts";
import {
  allPings,
  getsReply,
  pingBetween,
  throughRouters,
  untranslated,
  notTunneled,
} from "../checks/network/pings.ts";

/** A condition of `lab.yaml`, which fails with the message `reason`. */
export function conditionOf(spec: ConditionSpec, reason: string): Condition {
  const { after = [] } = spec;
  const condition =
    namedCondition(spec, reason) ?? applicationCondition(spec, reason) ?? expressionCondition(spec, reason);
  if (after.length === 0) return condition;
  const steps = after.map((command) => ({ command }));
  const afterSteps = (world: World): World => fork(world, steps).world;
  const { observe: observeCondition } = condition;
  return {
    reason,
    inWorld: (world, ran) => evaluateCondition(condition, afterSteps(world), ran),
    ...omitUndefined({
      observe:
        observeCondition &&
        ((world: World, ran?: readonly CommandObservation[]) => observeCondition(afterSteps(world), ran)),
    }),
  };
}

function namedCondition(spec: ConditionSpec, reason: string): Condition | undefined {
  const { object, command, matches, permissions, connection, policies } = spec;
  if (object !== undefined && spec.absent === true) return absent(reason, placeOf(object, spec));
  if (object !== undefined && spec.field !== undefined)
    return field(reason, placeOf(object, spec), spec.field, expectedValueOf(spec));
  if (command !== undefined && matches !== undefined) return prints(reason, [command], patternOf(matches));
  if (spec.read !== undefined) return readCondition(spec.read, reason);
  if (permissions !== undefined) return permissionsWithin(reason, permissions);
  if (connection !== undefined) {
    const { from, to, port } = connection;
    return trialsAfter()(reason, (trial) => (spec.fails === true ? trial.fails : trial.opens)(from, to, port));
  }
  if (spec.ping !== undefined) return pingCondition(spec.ping, reason);
  return policies && policyCondition(policies, reason);
}

function readCondition(id: string, reason: string): Condition {
  return { reason, inWorld: (_, ran = []) => (hasRead({ ran }, id) ? undefined : phrase("nothing")) };
}

function pingCondition(ping: NonNullable<ConditionSpec["ping"]>, reason: string): Condition {
  const { from, to, address, routers, without = [] } = ping;
  const judges = without.map((feature) => (feature === "nat" ? untranslated : notTunneled));
  if (routers !== undefined) judges.push(throughRouters(routers));
  return allPings(reason, (world) => [pingBetween(world, from, to, address)], getsReply, ...judges);
}

function applicationCondition(spec: ConditionSpec, reason: string): Condition | undefined {
  if (spec.shop !== undefined) return shopCondition(reason, spec.shop, spec.namespace);
  if (spec.serves !== undefined) return serves(reason, spec.serves, patternOf(spec.matches ?? ""));
  if (spec.endpoints !== undefined) return endpoints(reason, spec.endpoints.service, spec.endpoints.pods);
  if (spec.amount !== undefined) return amountWithin(reason, spec.amount, spec.namespace);
  if (spec.noApiToken !== undefined) return noApiToken(reason, spec.noApiToken);
  return spec.unexposed === undefined ? undefined : unexposed(reason, spec.unexposed, spec.serviceType);
}

function expressionCondition(spec: ConditionSpec, reason: string): Condition {
  const foundIn = ({ result, found }: ConditionResult): Fact | undefined => (result === "holds" ? undefined : found);
  const condition: Condition = {
    reason,
    observe: (world, ran) => observe(spec, world, ran),
    inWorld: (world, ran) => foundIn(observe(spec, world, ran)),
  };
  if (spec.object === undefined) return condition;
  return {
    ...condition,
    place: placeOf(spec.object, spec),
    inObject: (object) => foundIn(observeObject(spec, object)),
  };
}

function placeOf(object: string, { namespace }: ConditionSpec): ObjectPlace {
  const [type, name = ""] = object.split("/");
  const { group, plural = type, namespaced } = resourceNamed(type) ?? {};
  if (namespaced === undefined) return { plural, name, ...omitUndefined({ group, namespace }) };
  return { plural, name, ...omitUndefined({ namespace: namespaced ? namespace : "" }) };
}

function expectedValueOf({ equals, matches, image }: ConditionSpec): string | RegExp {
  if (matches !== undefined) return patternOf(matches);
  if (image === undefined) return String(equals);
  const [name, version = ""] = image.split(":");
  return libraryImage(name, version);
}
