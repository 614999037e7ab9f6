// The figures whose handle divides a row: of etcd's members, of the components, and of containers.
import { expect, test } from "vitest";
import type { RaftPicture } from "../../src/pictures/drawings/control-plane/raft/model.ts";
import type { RelayPicture } from "../../src/pictures/drawings/control-plane/relay/model.ts";
import type { Bakery } from "../../src/pictures/drawings/pods/bakery/model.ts";
import { run } from "./play.ts";

test.each([
  [1, ["failed", "confirmed"], "599999", "timed out"],
  [2, ["failed", "confirmed"], "559999", "timed out"],
  [3, ["failed", "failed"], "555555", "timed out"],
  [4, ["confirmed", "failed"], "777755", "confirmed"],
  [5, ["confirmed", "failed"], "777775", "confirmed"],
])("with %i members left of the cut, the writes end as %j", (left, outcomes, copies, verdict) => {
  const { pictures, text } = run("a-cut-between-members", { left });
  const { members, shops } = (pictures[0] as RaftPicture).frames.at(-1)!.scene;
  expect(shops[0]!.steps!.map(({ outcome }) => outcome)).toEqual(outcomes);
  expect(members.map(({ value }) => value).join("")).toBe(copies);
  expect(members.map(({ hasQuorum }) => hasQuorum)).toEqual(members.map(({ value }) => value !== "5"));
  expect(text).toBe(verdict);
});

test.each([
  [0, "etcd", { pods: 0 }],
  [1, "kube-controller-manager", { desired: 1, pods: 0 }],
  [2, "kube-scheduler", { pods: 1, scheduled: 0 }],
  [3, "kubelet", { scheduled: 1, ready: 0 }],
  [4, undefined, { ready: 1 }],
])("a break after %i steps holds the change at %s", (steps, stopped, facts) => {
  const { pictures, values } = run("first-missing-step", { steps });
  const { visits, outage } = pictures[0] as RelayPicture;
  expect(values).toMatchObject(facts);
  expect(outage?.component).toBe(stopped);
  expect(visits.find(({ outcome }) => outcome !== "done")?.component).toBe(stopped);
});

test.each([
  [1, false, []],
  [2, true, []],
  [3, true, ["queue"]],
  [4, true, ["queue", "database"]],
])("a Pod of %i containers is replaced with exactly those", (inside, isServed, losers) => {
  const { row, visit } = run("replaced-together", { inside }).pictures[0] as Bakery;
  expect(row!.map(({ isReplaced }) => isReplaced)).toEqual(row!.map((_, index) => index < inside));
  expect(row!.filter(({ file }) => file!.isLost).map(({ name }) => name)).toEqual(losers);
  expect(visit!.hasPassed).toBe(isServed);
});
