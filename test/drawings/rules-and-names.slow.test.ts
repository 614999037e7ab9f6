// The drawings `chain`, `answers`, `outputs` and `distance`, and `scaling` with CPU, in the book's figures.
import { expect, test } from "vitest";
import type { DistancePicture } from "../../src/pictures/drawings/control-plane/distance/reader.ts";
import type { OutputsPicture } from "../../src/pictures/drawings/general/outputs/reader.ts";
import type { AnswersPicture } from "../../src/pictures/drawings/network/answers/reader.ts";
import type { ChainPicture } from "../../src/pictures/drawings/network/chain/reader.ts";
import type { ScalingPicture } from "../../src/pictures/drawings/workloads/scaling/reader.ts";
import { run } from "./play.ts";

test("a chain has kube-proxy's rules in order, with a deleted Pod and without the new one", () => {
  const { rules, unmatched, unlisted } = run("rules-outlive-proxy").pictures[0] as ChainPicture;
  expect(rules.map(({ pod, probability, isStale }) => [pod, probability.toFixed(2), isStale])).toEqual([
    ["pod-a", "0.33", true],
    ["pod-b", "0.50", false],
    ["pod-c", "1.00", false],
  ]);
  expect([unmatched, unlisted]).toEqual([0, ["pod-d"]]);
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

test("the CPU that is drawn calls for as many Pods as the HPA runs", () => {
  const { demand, demandPerPod, pods } = run("ferry-storm").pictures[0] as ScalingPicture;
  expect([Math.ceil(demand.at(-1)!.value / demandPerPod), pods.at(-1)!.value]).toEqual([4, 4]);
});
