import { DRILL_EXAMPLE, type DrillId, type DrillPlan, planDrills, replayDrill } from "@workbook/labs";
import { expect, test } from "vitest";
import { valueAt } from "../../../runtime/protocol/series.ts";
import { storyOf } from "./story.ts";

const plan = planDrills(DRILL_EXAMPLE) as DrillPlan;

function replay(drill: DrillId, planned = plan) {
  const drawn = { lagMillis: 2000, eventMillis: 5000, waitSeconds: 0 };
  const run = replayDrill(planned, { workload: "deployment/shop", drill, drawn });
  return { facts: run.observed.facts, story: storyOf(run) };
}

test.each(["rollout", "bad-release", "drain"] as const)("the picture of %s counts what the verdict counts", (drill) => {
  const { facts, story } = replay(drill);
  expect(facts?.["lost"]).toBeGreaterThan(0);
  expect(valueAt(story.requests, story.length)).toEqual([facts?.["requests"], facts?.["lost"]]);
});

test("in a rollout, old Pods lose requests after they stop, and new ones until they listen", () => {
  const losses = replay("rollout").story.pods.map(({ isNew, isLosing, states }) => {
    const [from = 0, to = 0] = isLosing.map(([at]) => at);
    return [isNew, valueAt(states, (from + to) / 2), valueAt(states, to + 100)];
  });
  const old = [false, expect.stringMatching(/stopping|absent/), "absent"];
  expect(losses).toEqual([old, old, [true, "starting", "serving"], [true, "starting", "serving"]]);
});

test("among many Pods, the gaps in the sample of requests do not interrupt a loss", () => {
  const files = {
    "a.yaml": Object.values(DRILL_EXAMPLE.files)
      .join("---\n")
      .replace(/replicas: \d+/, "replicas: 8"),
  };
  const { pods } = replay("rollout", planDrills({ files, assumptions: { startSeconds: 18 } }) as DrillPlan).story;
  // A state is seen at the next look, and the looks are a hundredth of the run apart.
  const ends = pods
    .filter(({ isNew }) => isNew)
    .map(({ isLosing, states }) => isLosing.slice(1).map(([at]) => valueAt(states, at + 400)));
  expect(ends).toEqual(Array.from({ length: 8 }, () => ["serving"]));
});

test("a node that loses power takes its Pods down at that moment", () => {
  const { nodes, pods, events } = replay("node-loss").story;
  const at = events[0]?.at ?? 0;
  expect(nodes.map(({ states }) => valueAt(states, at + 1))).toEqual(["down", "ready", "ready"]);
  expect(pods.map(({ states }) => [valueAt(states, at - 1), valueAt(states, at + 1)])).toEqual([
    ["serving", "down"],
    ["serving", "down"],
  ]);
});
