import { expect, test } from "vitest";
import { allowedEvictions, limitsOf } from "./scale.ts";
import type { Budget, Member } from "./subject.ts";

test.each([
  [{ minAvailable: 10 }, 9],
  [{ minAvailable: 39 }, 1],
  [{ minAvailable: "95%" }, 1],
  [{ minAvailable: "98%" }, 0],
  [{ maxUnavailable: 15 }, 5],
  [{ maxUnavailable: 39 }, 11],
  [{ maxUnavailable: 40 }, 12],
])("a budget of %j for 40 Pods lets %i of 12 go", (spec, expected) => {
  expect(allowedEvictions({ object: { spec }, covered: 40, present: 40, running: 12 } as Budget)).toBe(expected);
});

test.each([
  ["Deployment", { maxUnavailable: "1%", maxSurge: 20 }, { maxUnavailable: 0, maxSurge: 6 }],
  ["Deployment", { maxUnavailable: "1%", maxSurge: 0 }, { maxUnavailable: 1, maxSurge: 0 }],
  ["StatefulSet", { maxUnavailable: "95%", partition: 20 }, { maxUnavailable: 11, partition: 6 }],
])("the limits of a %s, %j, shrink with its replicas", (kind, rollingUpdate, expected) => {
  const workload = { object: { kind, spec: { strategy: { rollingUpdate } } } };
  expect(limitsOf({ workload, desired: 40, replicas: 12 } as Member)).toEqual(expected);
});
