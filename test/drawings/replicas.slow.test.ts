import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { fillTemplate } from "../../src/pictures/explorable/explorable-rules.ts";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import { Drawing as Placement } from "../../src/pictures/drawings/scheduling/placement/drawing.tsx";
import { Drawing as Replicas } from "../../src/pictures/drawings/workloads/replicas/drawing.tsx";
import { valueAt } from "../../src/runtime/protocol/series.ts";
import type { ReplicaStory } from "../../src/pictures/drawings/workloads/replicas/story.ts";
import { run, specs } from "./play.ts";

const dataOf = (id: string, settings: Values = {}) => run(id, settings).pictures[0] as ReplicaStory;

test.each([
  ["run-and-restart", {}, "runs again", false],
  ["release-a-version", {}, "no customer notices", false],
  ["release-a-version", { tag: "2.0" }, "without a failed request", false],
  ["release-a-version", { strategy: "Recreate" }, "An outage", true],
  ["follow-the-labels", {}, "Only the shop's Pods", false],
  ["follow-the-labels", { selector: "app=store" }, "No Pod has that label", true],
  ["bad-release", { notice: 16 }, "Every Pod was replaced", true],
  ["drain-a-node", {}, "an outage", true],
  ["drain-a-node", { keep: 1 }, "Nothing is lost", false],
  ["ready-for-monday", { event: "crash", level: 2 }, "recovers", true],
])("%s with %j says %s, and draws the Pods and requests that the engine counts", (id, settings, verdict, loses) => {
  const { pictures, values, text } = run(id, settings);
  const { requests, pods } = pictures[0] as ReplicaStory;
  const lost = requests.filter(({ outcome }) => outcome !== "served").length;
  const ready = pods.filter(({ states }) => valueAt(states, 1) === "ready").length;
  expect(text).toContain(verdict);
  expect(lost > 0).toBe(loses);
  expect(values).toMatchObject({ requests: requests.length, lost, ready });
});

test("the Pods in use reach the budget's line, and never fall below it", () => {
  const { pods, budget, requests } = dataOf("drain-a-node", { keep: 2 });
  const inUse = requests.map(({ at }) => pods.filter(({ endpoint }) => valueAt(endpoint, at) === "ready").length);
  expect(valueAt(budget, 0)?.keeps).toBe(2);
  expect(Math.min(...inUse)).toBe(2);
});

test("Recreate draws no new Pod while an old one is left", () => {
  const { pods } = dataOf("release-a-version", { strategy: "Recreate", tag: "2.0" });
  const [[created]] = pods.find(({ group }) => group === 1)!.states;
  expect(pods.filter(({ group }) => group === 0).map(({ states }) => valueAt(states, created))).toEqual([
    "gone",
    "gone",
    "gone",
  ]);
});

test("a crash is drawn before its restart", () => {
  const [{ states }] = dataOf("run-and-restart").pods;
  expect(states.map(([, state]) => state).slice(-3)).toEqual(["ready", "crashed", "ready"]);
});

/** The markup of a figure's drawing at a share of its run. */
function painterOf(drawing: typeof Placement | typeof Replicas, id: string, settings: Values = {}) {
  const snapshot = run(id, settings);
  const [options] = fillTemplate(specs.get(id)!.pictures, snapshot.values);
  return (share: number) =>
    renderToStaticMarkup(createElement(drawing, { data: snapshot.pictures[0], options, snapshot, share }));
}

test.each([1, 4])("with %i applications, the crash takes a third of the run, and the last frame shows it", (count) => {
  const paint = painterOf(Placement, "run-and-restart", { count });
  const frames = Array.from({ length: 31 }, (_, index) => paint(index / 30));
  const down = frames.filter((frame) => /crashed|rotate\([\d.]+\)"><g/.test(frame) && !frame.includes("restarted"));
  expect(down.length).toBeGreaterThanOrEqual(10);
  expect(frames.at(-1)).toMatch(/>crashed<.*>restarted</);
});

test.each([
  ["release", ["probe"]],
  ["drain", ["budget"]],
])("a %s shows only what decides it", (event, expected) => {
  const frame = painterOf(Replicas, "ready-for-monday", { event, level: 2 })(1);
  expect(["probe", "budget"].filter((word) => frame.includes(`>${word}<`))).toEqual(expected);
});
