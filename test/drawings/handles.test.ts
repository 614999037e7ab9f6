// The figures with a handle: what the engine finds at each stop, and what the page draws from the recording.
import { createElement } from "react";
import { prerender } from "react-dom/static";
import { stringify } from "yaml";
import { describe, expect, test } from "vitest";
import { loadComponent } from "../../src/pictures/drawings/load.ts";
import type { AddressMap, Cable } from "../../src/pictures/drawings/addresses/address-map/model.ts";
import type { LanesPicture } from "../../src/pictures/drawings/general/lanes/model.ts";
import { Driver } from "../../src/pictures/explorable/explorable-driver.ts";
import { handleOf } from "../../src/pictures/explorable/handle.ts";
import { recordedEngine } from "../../src/pictures/explorable/recorded-engine.ts";
import { cardOf, readExplorable } from "../../src/tools/site-data/explorables.ts";
import { specs } from "./play.ts";

const THRESHOLDS = {
  "ferry-storm": "4 Pods or more: Below the target",
  "a-pick-for-each-connection": "4 or more: No overload in this run",
  "startup-probe-goes-first": "45 s or more: The start completes",
  "hook-waits-for-the-proxy": "3 s or more: No request fails",
  "a-cut-between-members": "4 or more: confirmed",
  "grace-runs-out": "9 s or more: All orders saved",
  "free-bits": "/26 or more: Handed to the gateway",
};

const cards = new Map([...specs].flatMap(([id, spec]) => (spec.handle === undefined ? [] : [[id, cardOf(spec)]])));

function runsOf(id: string) {
  const { spec, first, otherRuns } = cards.get(id)!;
  return [first, ...otherRuns!].toSorted((one, other) => one.values[spec.handle] - other.values[spec.handle]);
}

test.each([
  ["ferry-storm", [4, 5, 6]],
  ["a-pick-for-each-connection", [4, 5, 6, 7, 8]],
  ["startup-probe-goes-first", [45, 60, 75, 90]],
  ["hook-waits-for-the-proxy", [3, 4, 5]],
  ["grace-runs-out", [9, 10, 11]],
  ["free-bits", [26, 27, 28, 29]],
  ["how-far-the-ping-gets", [3]],
  ["through-the-chains", [1, 2, 3, 4]],
])("%s does not fail at %j, as its chapter says", (id, values) => {
  const card = cards.get(id)!;
  const { stops } = handleOf(card, { snapshot: card.first, hasActed: false })!;
  expect(stops.filter(({ tone }) => tone !== "bad").map(({ value }) => value)).toEqual(values);
});

test("more requests fail with each second that kube-proxy lags", () => {
  const runs = runsOf("signal-wins-the-race");
  expect(runs.map(({ pictures }) => Math.round((pictures[0] as LanesPicture).exit!.reroutedAt / 1000))).toEqual([
    1, 2, 3,
  ]);
  expect(runs.map(({ values }) => values["lost"])).toEqual([6, 14, 19]);
});

test("a longer prefix in the Pod only moves the loss to its node", () => {
  const losses = runsOf("free-bits").map(({ pictures }) => ((pictures[0] as AddressMap).scene as Cable).losses.join());
  expect(losses).toEqual(["web", "web", "worker-1", "worker-1", "worker-1", "worker-1"]);
});

test("exactly the requests after SIGTERM fail, and each one that is counted has a face", () => {
  for (const { pictures, values } of runsOf("hook-waits-for-the-proxy")) {
    const { requests, sigtermAt } = (pictures[0] as LanesPicture).exit!;
    const failed = requests.filter(({ isOk }) => !isOk);
    expect(failed).toEqual(requests.filter(({ at }) => at > sigtermAt));
    expect(failed).toHaveLength(values["lost"]);
  }
});

test("each second of the grace period saves one more order, and the lost ones lie beyond the exit", () => {
  const runs = runsOf("grace-runs-out");
  expect(runs.map(({ values }) => values["ordersLost"])).toEqual([4, 3, 2, 1, 0, 0, 0]);
  for (const { pictures } of runs) {
    const { orders, exitAt } = (pictures[0] as LanesPicture).exit!;
    expect(orders.map(({ isOk }) => isOk)).toEqual(orders.map(({ at }) => at < exitAt));
  }
});

describe.each([...cards])("%s", (id, card) => {
  const { spec } = card;

  test("shows the outcome of each move at once, without playing", async () => {
    const driver = new Driver(card, () => recordedEngine(card));
    driver.allowMotion(true);
    for (const { values, pictures } of runsOf(id)) {
      driver.set(spec.handle, values[spec.handle]);
      await Promise.resolve();
      expect(driver.current()).toMatchObject({ share: 1, isPlaying: false, isAwaited: false, snapshot: { pictures } });
    }
  });

  test("draws one slider, its verdict and the threshold at each stop, and invites the touch only at first", async () => {
    const [options] = spec.pictures;
    const Drawing = await loadComponent(options.view);
    for (const snapshot of runsOf(id)) {
      const hasActed = snapshot !== card.first;
      const handle = handleOf(card, { snapshot, hasActed })!;
      const size = { width: 758, height: options.height };
      const settable = { controls: spec.controls, settings: snapshot.values, onSet() {}, onClick() {} };
      const props = { ...settable, data: snapshot.pictures[0], options, snapshot, share: 1, speed: 0, size, handle };
      const markup = await new Response((await prerender(createElement(Drawing, props))).prelude).text();
      expect(markup.match(/aria-valuenow="\d+"/g)).toEqual([`aria-valuenow="${snapshot.values[spec.handle]}"`]);
      expect(markup).toContain(`>${handle.result.text}<`);
      expect(/>([^<]* or more: [^<]*)</.exec(markup)?.[1]).toBe(THRESHOLDS[id]);
      expect(markup.includes(">drag<")).toBe(!hasActed);
      expect(markup).not.toContain("NaN");
    }
  });
});

test.each([
  [{ inline: false }, "a figure with a handle must be inline"],
  [{ handle: "mask" }, 'the handle "mask" must name a control with min and max'],
  [{ caption: "Drag it." }, "has no caption, seconds or readouts"],
  [{ seconds: 3 }, "has no caption, seconds or readouts"],
  [{ controls: { prefix: { label: "Prefix", min: 8, max: 30, value: 24 } } }, "with up to 12 settings"],
  [{ handle: undefined }, "an explorable without a handle needs a caption"],
])("a figure with %j is refused", (change, message) => {
  expect(() => readExplorable(stringify({ ...specs.get("free-bits"), ...change }))).toThrow(message);
});
