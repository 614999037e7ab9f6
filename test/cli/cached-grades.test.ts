import { join } from "node:path";
import { expect, test } from "vitest";
import { gradeTwice } from "./compare-cached.ts";

const OWN_LABS = join(import.meta.dirname, "../../static/example-labs");

test.each([
  ["a level", ["start", "etcd/three-sites"]],
  ["a lab with files", ["start", "probes/slow-starter"]],
  ["a lab on a new machine", ["start", "certificates/join-a-node"]],
  ["a teacher's lab", ["start", "custom/recover-from-a-hang", "--labs", OWN_LABS, "--assignment"]],
  ["a stage", ["start", "project/open"]],
  ["an incident", ["incident", "--seed=1"]],
  ["a paper", ["exam", "ckad", "--seed=1", "--domain=networking"]],
])("%s has the same report from a cached cluster as from a simulated one", (_, start) => {
  const { simulated, cached, entries, wasSimulatedAgain } = gradeTwice([start]);
  expect(simulated).toContainEqual(expect.objectContaining({ passed: true }));
  expect([entries > 0, wasSimulatedAgain]).toEqual([true, false]);
  expect(cached).toEqual(simulated);
});
