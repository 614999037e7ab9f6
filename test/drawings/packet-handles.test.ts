// The figures with a handle in the chapters on CNI and on a packet's life.
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { CallsPicture } from "../../src/pictures/drawings/network/journey/calls/model.ts";
import { ChainsScene } from "../../src/pictures/drawings/network/journey/chains-scene.tsx";
import { passagesOf } from "../../src/pictures/drawings/network/journey/passage.ts";
import type { Plugboard } from "../../src/pictures/drawings/network/plugboard/model.ts";
import { run, specs } from "./play.ts";

const chains = run("through-the-chains");
const data = chains.pictures[0] as CallsPicture;

test("the same packet reaches api with the rule, and the router without it", () => {
  const sent = { source: "10.244.0.3", destination: "10.96.0.80" };
  expect(passagesOf(data)).toMatchObject([
    {
      request: sent,
      newDestination: "10.244.1.2",
      nextHop: { name: "worker-2" },
      end: { name: "api" },
      hasArrived: true,
    },
    { request: sent, newDestination: undefined, nextHop: { name: "gateway" }, hasArrived: false },
  ]);
});

test.each([
  [0, "web", []],
  [1, "PREROUTING", ["line-through", "no rule"]],
  [2, "routing", ["line-through", "no rule", "via worker-2"]],
  [4, "api", ["line-through", "no rule", "via worker-2", "Lost"]],
])("stop %i is called %s, and shows only what has happened by then", (hop, name, shown) => {
  const snapshot = { ...chains, values: { hop } };
  const handle = { name: "hop", stops: [], result: { text: "" }, isTouched: true };
  const settable = { controls: specs.get("through-the-chains")!.controls, settings: { hop }, onSet() {}, onClick() {} };
  const size = { width: 758, height: 345 };
  const props = { ...settable, data, snapshot, handle, size, options: {}, share: 1, speed: 0 };
  const markup = renderToStaticMarkup(createElement(ChainsScene, props));
  expect(markup).toContain(`aria-valuetext="${name}"`);
  expect(["line-through", "no rule", "via worker-2", "Lost"].filter((text) => markup.includes(text))).toEqual(shown);
});

test("a request with SNAT is refused, because the scene would hide it", () => {
  const trips = data.trips.map((trip) => ({
    ...trip,
    beats: trip.beats.map((beat) => (beat.kind === "rewrite" ? { ...beat, side: "source" as const } : beat)),
  }));
  expect(() => passagesOf({ ...data, trips })).toThrow("other NAT than DNAT");
});

test.each([
  [0, "unplugged", []],
  [1, "unowned", ["veth"]],
  [2, "unanswered", ["veth", "address"]],
  [3, "replied", ["veth", "address", "gateway"]],
])("with %i parts, the ping to api ends as %s", (parts, ending, names) => {
  const { pods, nodes } = run("how-far-the-ping-gets", { parts }).pictures[0] as Plugboard;
  expect(pods).toMatchObject([{ address: "10.244.1.2", ping: { ending } }]);
  expect(nodes.home.gateway).toBe("10.244.1.1");
  expect(Object.entries(pods[0]!.has).flatMap(([part, has]) => (has ? [part] : []))).toEqual(names);
});
