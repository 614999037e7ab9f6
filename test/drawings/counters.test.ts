// The counters in the drawings of requests, as they are rendered during a run.
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Replicas } from "../../src/views/replicas/replicas.tsx";
import { TRAVEL_MILLIS } from "../../src/views/spread/layout.ts";
import { Spread } from "../../src/views/spread/spread.tsx";
import type { ReplicaStory } from "../../src/worker/explorable/replicas/replicas.ts";
import type { SpreadPicture } from "../../src/worker/explorable/spread/spread.ts";
import { play, run, specs } from "./play.ts";

const draw = (view: unknown, data: unknown, options: unknown, share: number) =>
  renderToStaticMarkup(createElement(view as (props: Record<string, unknown>) => null, { data, options, share }));

test.each(["", "-H 'connection:close'"])("curl %s draws the connections that conntrack lists", (flags) => {
  const spec = specs.get("proxy-before-service")!;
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
  const data = run("connections-or-requests", { mode: "http" }).pictures[0] as SpreadPicture;
  for (const share of [0.1, 0.4, 0.7, 1]) {
    const done = data.requests.filter(({ at, millis }) => at + millis + TRAVEL_MILLIS <= share * data.length);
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
    const missed = data.requests.filter(([at, pod]) => at <= share && data.pods[pod]?.name.startsWith("shop") !== true);
    expect(draw(Replicas, data, specs.get("follow-the-labels")!.pictures[0], share)).toContain(
      `>${missed.length} ${label}<`,
    );
  }
});
