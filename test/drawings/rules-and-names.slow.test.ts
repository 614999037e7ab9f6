// The drawings `chain`, `answers`, `outputs` and `distance` in the book's figures.
import { expect, test } from "vitest";
import type { DistancePicture } from "../../src/pictures/drawings/control-plane/distance/reader.ts";
import type { OutputsPicture } from "../../src/pictures/drawings/general/outputs/reader.ts";
import type { AnswersPicture } from "../../src/pictures/drawings/network/answers/reader.ts";
import type { ChainPicture } from "../../src/pictures/drawings/network/chain/reader.ts";
import { run } from "./play.ts";

test("a chain has kube-proxy's rules in order, with a deleted Pod and without the new one", () => {
  const { rules, unmatched, unlisted } = run("rules-outlive-proxy").pictures[0] as ChainPicture;
  expect(rules.map(({ pod, probability, isStale }) => [pod, probability.toFixed(2), isStale])).toEqual([
    ["pod-a", "0.33", true],
    ["pod-b", "0.50", false],
    ["pod-c", "1.00", false],
  ]);
  expect([unmatched, unlisted]).toEqual([0, [{ pod: "pod-d", address: "10.244.0.5" }]]);
});

test.each([
  [1, true, true],
  [2, true, false],
  [3, false, true],
])("at step %i, kube-proxy is stopped: %s, and the rules match the EndpointSlice: %s", (step, isStopped, isEqual) => {
  const { rules, slice } = run("rules-outlive-proxy", { step }).pictures[0] as ChainPicture;
  const isSame = rules.map(({ address }) => address).join() === slice!.addresses.toSorted().join();
  expect([slice!.isProxyStopped, isSame]).toEqual([isStopped, isEqual]);
});

test.each([
  ["which-name-server", { policy: "ClusterFirst" }, 0, ["found", "found, forwarded"]],
  ["which-name-server", { policy: "Default" }, 1, ["NXDOMAIN", "found"]],
  ["two-hops", { fault: "upstream" }, 0, ["found", "SERVFAIL, forwarded"]],
  ["two-hops", { fault: "coredns" }, 0, ["timeout", "timeout"]],
])("%s with %j says which server gave each answer", (id, settings, server, outcomes) => {
  const { asked, answers } = run(id, settings).pictures[0] as AnswersPicture;
  expect(asked).toBe(server);
  expect(answers.map(({ outcome, isForwarded }) => outcome + (isForwarded ? ", forwarded" : ""))).toEqual(outcomes);
});

test("an output that returns gets a second bar", () => {
  const [prices, offers] = (run("back-in-time").pictures[0] as OutputsPicture).rows;
  expect(prices.map(({ value }) => value)).toEqual(["configmap/", "deleted", "configmap/"]);
  expect(offers.map(({ value }) => value)).toEqual(["NotFound", "configmap/", "NotFound"]);
});

test.each([
  [false, "etcd-3"],
  [true, "etcd-5"],
])("with center 2 down: %s, the write is committed at the reply of %s", (down, member) => {
  const { replies, committedAt } = run("the-distant-vote", { down }).pictures[0] as DistancePicture;
  expect(committedAt).toBe(replies.find(({ from }) => from === member)?.arrivesAt);
});

test("a cached address fails until the next lookup that is drawn", () => {
  const { rows, events } = run("cached-answer").pictures[0] as OutputsPicture;
  const stale = rows[1].find(({ value }) => value.endsWith("stale"))!;
  expect(events[1].map(({ from }) => from)).toEqual([stale.to - 30_000, stale.to]);
});

test.each([
  [false, ["1 3", "1 2 4"]],
  [true, ["1", "1 2 3 4"]],
])("with fencing: %s, the two cities end with the orders %j", (fenced, orders) => {
  const { events } = run("two-primaries", { fenced }).pictures[0] as OutputsPicture;
  expect(events.map((row) => row.at(-1)!.value)).toEqual(orders);
});

test("the ferry's release needs both the probe and the preStop sleep", () => {
  const [bare, probed, both] = [0, 1, 2].map((level) => Number(run("release-without-loss", { level }).values["lost"]));
  expect([bare > probed, probed > 1, both]).toEqual([true, true, 0]);
});
