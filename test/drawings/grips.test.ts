// The parts of a drawing that set a control, and the links that hold the settings.
import { expect, test } from "vitest";
import { overridesIn, queryOf, settingsOf } from "../../src/pictures/explorable/explorable-rules.ts";
import { sliderOf, valueAfterKey } from "../../src/pictures/drawings/kit/controls/slider.ts";
import { isFittedAfter } from "../../src/pictures/drawings/network/plugboard/loose-part.tsx";
import { specs } from "./play.ts";

test("a grip sets only the values that its slider has", () => {
  const set: unknown[] = [];
  const { controls } = specs.get("restart-loop")!;
  const slider = sliderOf({ controls, settings: { start: 55 }, onSet: (_, value) => set.push(value) }, "start")!;
  for (const wanted of [-20, 42.4, 42.6, 900]) slider.set(wanted);
  for (const key of ["ArrowUp", "ArrowLeft", "Home", "End"]) slider.set(valueAfterKey(slider, key)!);
  expect(set).toEqual([5, 40, 45, 60, 60, 50, 5, 60]);
  expect([slider.text, valueAfterKey(slider, "Tab")]).toEqual(["55 s", undefined]);
  expect(sliderOf({ controls }, "start")).toBeUndefined();
});

test.each([
  ["a tap fits a loose part", false, 2, true],
  ["a tap takes a fitted part out", true, 0, false],
  ["a short drag falls back", false, -40, false],
  ["a drag near its place fits it", false, -70, true],
  ["a drag to the shelf takes it out", true, 90, false],
])("%s", (_, isFitted, y, expected) => {
  expect(isFittedAfter({ loose: { x: 0, y: 100 }, fitted: { x: 0, y: 0 } }, isFitted, { x: 0, y })).toBe(expected);
});

const spec = specs.get("connect-a-pod")!;
const opened = (query: string) => settingsOf(spec, overridesIn(spec, query));

test("a link from the time when the Pod began connected opens what it did then", () => {
  const connected = { count: 2, veth: true, address: true, gateway: true };
  expect(opened("?from=worker-2")).toEqual({ ...connected, from: "worker-2", route: false });
  expect(opened("?route=true")).toEqual({ ...connected, from: "pod", route: true });
  expect([opened(""), opened("?utm_source=mail")]).toEqual([settingsOf(spec), settingsOf(spec)]);
});

test.each([{}, { veth: true }, { count: 3 }, { from: "pod", route: false, veth: true, address: true, gateway: true }])(
  "the link to %j opens those settings",
  (overrides) => {
    const settings = settingsOf(spec, overrides);
    expect(opened(queryOf(spec, settings))).toEqual(settings);
  },
);

test("a link names only what differs from the defaults", () => {
  expect([queryOf(specs.get("pod-cidrs")!, { mask: 26 }), queryOf(spec, {})]).toEqual(["?mask=26", ""]);
});
