import { boot, workers } from "@workbook/engine";
import { DEFAULT_ENVIRONMENT, runToEnd, startExecution } from "@workbook/labs";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import { Drawing as Scores } from "../../src/pictures/drawings/scheduling/ranking/drawing.tsx";
import { Drawing as Zones } from "../../src/pictures/drawings/scheduling/zones/drawing.tsx";
import type { DutiesPicture } from "../../src/pictures/drawings/control-plane/duties/reader.ts";
import { roomsOf, type RoomsScene } from "../../src/pictures/drawings/pods/rooms/reader.ts";
import type { Bakery } from "../../src/pictures/drawings/pods/bakery/model.ts";
import type { Ranking } from "../../src/pictures/drawings/scheduling/ranking/reader.ts";
import type { Film } from "../../src/pictures/drawings/reading/film.ts";
import type { SightPicture } from "../../src/pictures/drawings/pods/sight/reader.ts";
import type { SitesPicture } from "../../src/pictures/drawings/control-plane/sites/reader.ts";
import type { ZonesPicture } from "../../src/pictures/drawings/scheduling/zones/reader.ts";
import { run } from "./play.ts";
import { officePod } from "../labs/small-labs.ts";

test.each<[string, Values, Values]>([
  ["shared-namespaces", {}, { network: true, hostname: true, processes: false, files: false }],
  ["shared-namespaces", { pids: true, volume: true }, { processes: true, files: true }],
  [
    "shared-namespaces",
    { together: false, pids: true, volume: true },
    { network: false, processes: false, files: false },
  ],
  ["missing-file", {}, { missing: 1 }],
  ["one-localhost", {}, { network: true }],
  ["one-localhost", { together: false }, { network: false }],
  ["one-volume", {}, { missing: 0 }],
  ["one-volume", { mounted: false }, { missing: 1 }],
  ["sandbox-outlives-both", {}, { sameAddress: true, restarts: 2 }],
  ["start-in-order", {}, { waiting: 0, ready: 1 }],
  ["start-in-order", { sidecar: false }, { waiting: 2, ready: 0 }],
  ["restart-or-replace", {}, { sameAddress: true, missing: 1, restarts: 1 }],
  ["restart-or-replace", { event: "replace" }, { sameAddress: false, missing: 3, restarts: 0 }],
  ["spread-over-zones", {}, { survivors: 0, stranded: 4 }],
  ["spread-over-zones", { rule: "require" }, { survivors: 2, south: "2" }],
])("%s with %j", (id, settings, facts) => {
  expect(run(id, settings).values).toMatchObject(facts);
});

test("a volume keeps its file throughout a restart", () => {
  const last = run("restart-or-replace").pictures[0] as Bakery;
  const scenes = [...last.earlier!, last];
  expect(scenes.map(({ shop, files }) => [shop.state, files!.baker[0]!.quality, files!.shop[1]!.quality])).toEqual([
    ["running", "fresh", "fresh"],
    ["stopped", "fresh", "missing"],
    ["running", "fresh", "missing"],
  ]);
});

test("an init container that has run is never shown as waiting again", () => {
  const states = (run("start-in-order").pictures[0] as RoomsScene[]).map(({ rooms }) => rooms[1]!.state);
  expect(states.lastIndexOf("waiting")).toBe(states.indexOf("running") - 1);
});

test("without options, the rooms show a lab's two containers reaching for one port", () => {
  const start = boot(workers(1), { seed: 1 });
  const steps = [{ path: "office.yaml", text: officePod(8080) }, "kubectl apply -f office.yaml", "sleep 100"];
  const execution = runToEnd(startExecution(start, steps), DEFAULT_ENVIRONMENT);
  expect(roomsOf({ start, execution }, { view: "rooms" }).data.at(-1)!.ports).toEqual([
    { container: "shop", port: 8080, isRefused: false },
    { container: "admin", port: 8080, isRefused: true },
  ]);
});

test.each([true, false])("each namespace hides one row, and none hides the memory: %s", (pid) => {
  const rows = run("walls-of-a-container", { pid, net: !pid }).pictures[0] as SightPicture;
  expect(rows.map(({ isSeen }) => isSeen)).toEqual([!pid, pid, true]);
  expect(rows.flatMap(({ own }) => own ?? [])).toEqual([pid ? "PID 1" : "loopback"]);
});

test.each([
  ["two", false],
  ["three", true],
])("with %s sites, the survivors fill the gaps only if the write succeeds", (layout, succeeds) => {
  const { members, quorum, isWritten } = run("lose-a-site", { layout }).pictures[0] as SitesPicture;
  expect([members.filter(({ isUp }) => isUp).length >= quorum, isWritten]).toEqual([succeeds, succeeds]);
});

test.each([
  ["stopped", ["heartbeat", "newPod", "logs", "restart"]],
  ["outgoing", ["heartbeat", "newPod", "logs"]],
  ["incoming", ["logs"]],
])("the kubelet's fault %s fails %j", (broken, failing) => {
  const { works } = run("cut-off-a-kubelet", { broken }).pictures[0] as DutiesPicture;
  expect(Object.entries(works).flatMap(([duty, isDone]) => (isDone ? [] : [duty]))).toEqual(failing);
});

test.each<Values>([{}, { prefers: true }, { tolerates: true }])(
  "the Pod is bound to the tallest bar with %j",
  (settings) => {
    const { pictures, values } = run("filter-and-score", settings);
    const { nodes } = (pictures[0] as Film<Ranking>).states[0]!;
    const heights = nodes.map(({ scores }) => scores.reduce((sum, { points }) => sum + points, 0));
    expect(nodes[heights.indexOf(Math.max(...heights))]!.name).toBe(values["chosen"]);
  },
);

const STILL = { options: {}, speed: 0, onClick: () => {} };

function numbersBefore(word: string, markup: string): number[] {
  return [...markup.matchAll(new RegExp(`>(\\d+) ${word}`, "g"))].map(([, number]) => Number(number));
}

test("the zones count Pods from their start until their power is cut", () => {
  const snapshot = run("spread-over-zones", { rule: "require" });
  const { pictures, values } = snapshot;
  const data = pictures[0] as ZonesPicture;
  const countsAt = (share: number) =>
    numbersBefore("running", renderToStaticMarkup(createElement(Zones, { ...STILL, snapshot, data, share })));
  expect(countsAt(0.3)).toEqual([0, 0]);
  expect(countsAt(0.68)).toEqual([values["stranded"], Number(values["south"])]);
  expect(countsAt(1)).toEqual([0, values["survivors"]]);
});

test("the points differ as the scheduler's totals do, and the winner loses a CPU when the Pod lands", () => {
  const snapshot = run("filter-and-score");
  const data = snapshot.pictures[0] as Film<Ranking>;
  const { nodes } = data.states[0]!;
  const size = { width: 590, height: 336 };
  const shown = (word: string, share: number) =>
    numbersBefore(word, renderToStaticMarkup(createElement(Scores, { ...STILL, size, snapshot, data, share })));
  expect(shown("points", 0.6)).toEqual([]);
  for (const share of [0.75, 1]) {
    const [disk, ssd] = shown("points", share);
    expect(disk! - ssd!).toBe(nodes[0]!.total! - nodes[2]!.total!);
  }
  expect(shown("CPU", 0.75)).toEqual([3, 4, 2]);
  expect(shown("CPU", 1)).toEqual([2, 4, 2]);
});
