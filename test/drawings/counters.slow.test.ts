// The counters in the drawings, as they are rendered during a run.
import { exec, viewFacts } from "@workbook/engine";
import { keyframesOf } from "@workbook/labs";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { settingsOf } from "../../src/pictures/explorable/explorable-rules.ts";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import { Drawing as Lanes } from "../../src/pictures/drawings/general/lanes/drawing.tsx";
import { Drawing as Linked } from "../../src/pictures/drawings/general/linked/drawing.tsx";
import { Drawing as Replicas } from "../../src/pictures/drawings/workloads/replicas/drawing.tsx";
import { TRAVEL_MILLIS } from "../../src/pictures/drawings/traffic/spread/traffic.ts";
import { Drawing as Spread } from "../../src/pictures/drawings/traffic/spread/drawing.tsx";
import type { LanesPicture } from "../../src/pictures/drawings/general/lanes/model.ts";
import type { ReplicaStory } from "../../src/pictures/drawings/workloads/replicas/story.ts";
import type { SpreadPicture } from "../../src/pictures/drawings/traffic/spread/spread.ts";
import { clusterFacts } from "../../src/pictures/drawings/reading/cluster-facts.ts";
import { beginRun } from "../../src/pictures/worker/explorable/run.ts";
import { snapshotOf } from "../../src/pictures/worker/explorable/snapshot.ts";
import { worldAt } from "../../src/runtime/simulation/timeline.ts";
import { play, run, specs } from "./play.ts";
import { CONNECTION_EACH, PROXY_BEFORE_SERVICE } from "./spread-specs.ts";

const SIZE = { width: 640, height: 260 };

const draw = (view: unknown, data: unknown, options: unknown, share: number) =>
  renderToStaticMarkup(
    createElement(view as (props: Record<string, unknown>) => null, { data, options, share, size: SIZE }),
  );

test.each(["", "-H 'connection:close'"])("curl %s draws the connections that conntrack lists", (flags) => {
  const spec = PROXY_BEFORE_SERVICE;
  const { pictures, values } = play({
    ...spec,
    run: [`kubectl exec client -- curl -si ${flags} 'http://front/?[1-4]'`],
    read: { table: "ssh worker-1 conntrack -L" },
  });
  const data = pictures[0] as SpreadPicture;
  const sources = String(values["table"]).match(/(?<=tcp[^=]*=)\S+/g)!;
  const tracked = [...Map.groupBy(sources, (source) => source).values()].map(({ length }) => length);
  const countsAt = (share: number) =>
    draw(Spread, data, spec.pictures[0], share)
      .match(/\d+(?= connection)/g)!
      .map(Number);
  expect(countsAt(0)).toEqual([0, 0]);
  expect(countsAt((data.requests[2]!.at - 1) / data.length)).toEqual(tracked.map((count) => Math.min(2, count)));
  expect(countsAt(1)).toEqual(tracked);
});

test("each Pod counts the requests that it has finished", () => {
  const data = play(CONNECTION_EACH).pictures[0] as SpreadPicture;
  for (const share of [0.1, 0.4, 0.7, 1]) {
    const done = data.requests.filter(({ at }) => at + TRAVEL_MILLIS <= share * data.length);
    expect(
      draw(Spread, data, { servers: [] }, share)
        .match(/(?<=font-size="20"[^>]*>)\d+/g)!
        .map(Number),
    ).toEqual(data.servers.map(({ name }) => done.filter(({ server }) => server === name).length));
  }
});

test.each([
  ["team=web", "to blog"],
  ["app=store", "failed"],
])("with %s, the requests that miss the shop are counted", (selector, label) => {
  const data = run("follow-the-labels", { selector }).pictures[0] as ReplicaStory;
  for (const share of [0.3, 0.6, 1]) {
    const missed = data.requests.filter(
      ({ at, pod = -1 }) => at <= share && data.pods[pod]?.name.startsWith("shop") !== true,
    );
    expect(draw(Replicas, data, specs.get("follow-the-labels")!.pictures[0], share)).toContain(
      `>${missed.length} ${label}<`,
    );
  }
});

/** A figure's recording beside its drawing. Times count from the start of the run. */
function record(id: string, view: unknown, settings: Values) {
  const spec = specs.get(id)!;
  const recorded = beginRun(spec, settingsOf(spec, settings));
  const { pictures, length } = snapshotOf(recorded);
  const { now } = recorded.start.simulation;
  return {
    length,
    data: pictures[0],
    worldAfter: (millis: number) => worldAt({ marks: keyframesOf(recorded.execution) }, now + Math.round(millis)),
    numberAt: (share: number, pattern: RegExp) =>
      Number(pattern.exec(draw(view, pictures[0], spec.pictures[0], share))?.[1]),
  };
}

test("the Service's scene counts the requests that have been lost so far", () => {
  const noHook = { preStop: 0, keepAlive: false };
  const { data, numberAt } = record("lost-requests", Lanes, noHook);
  const { window, service } = data as LanesPicture;
  const shares = [0.3, 0.4, 1];
  const lost = shares.map((share) => service!.requests.filter(({ at, isOk }) => !isOk && at <= share * window.to));
  expect(shares.map((share) => numberAt(share, />(\d+) lost</))).toEqual(lost.map(({ length }) => length));
  expect(lost.at(-1)).toHaveLength(Number(run("lost-requests", noHook).values["lost"]));
  for (const { at, pod } of lost.at(-1)!) {
    expect(pod).toBe(2);
    expect(at >= service!.closedAt && at <= service!.reroutedAt).toBe(true);
  }
});

test("the lanes count the seconds since the crash and the taint, until the Pod is replaced", () => {
  const { length, worldAfter, numberAt } = record("wait-or-replace", Lanes, {});
  const timeAt = (millis: number, command: string) =>
    Date.parse(exec(worldAfter(millis), command).stdout.trim()) / 1000;
  const clock = "date -u +%FT%TZ";
  const crashed = timeAt(29_000, clock);
  const tainted = timeAt(length, "kubectl get node worker-1 -o jsonpath='{.spec.taints[-1].timeAdded}'");
  const replaced = timeAt(
    length,
    "kubectl get pods --field-selector=spec.nodeName=worker-2 -o jsonpath='{..running.startedAt}'",
  );
  for (const share of [0.4, 0.6, 0.8, 1]) {
    const now = timeAt(share * length, clock);
    // Timestamps have whole seconds.
    expect(Math.abs(numberAt(share, /down for (\d+) s/) - (Math.min(now, replaced) - crashed))).toBeLessThanOrEqual(1);
    expect(Math.abs(numberAt(share, /waits (\d+) s/) - Math.min(now - tainted, 300))).toBeLessThanOrEqual(1);
  }
});

test.each<[string, Values]>([
  ["release-a-version", { strategy: "Recreate" }],
  ["drain-a-node", {}],
  ["bad-release", {}],
])("%s with %j counts the requests that have failed so far", (id, settings) => {
  const { length, worldAfter, numberAt } = record(id, Replicas, settings);
  const shares = [0, 0.23, 0.47, 0.71, 1];
  // The drawing counts a request when it is sent, and the engine when the next one is due.
  const interval = 1000 / Number(/"ratePerSecond":(\d+)/.exec(JSON.stringify(specs.get(id)))![1]);
  const lost = shares.map(
    (share) => clusterFacts(viewFacts.cluster(worldAfter(Math.min(length, share * length + interval))))["lost"],
  );
  expect(shares.map((share) => numberAt(share, />(\d+) failed</))).toEqual(lost);
  expect(lost.at(-1)).toBeGreaterThan(0);
});

test("only the Pods that already exist write to a volume", () => {
  const [data] = run("who-am-i", { design: "own" }).pictures;
  expect(draw(Linked, data, {}, 0.1).match(/<circle[^>]*data-color[^>]*r="8"/g)).toHaveLength(2);
});
