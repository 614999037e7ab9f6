import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { Lifetimes } from "./lifetimes.tsx";

function drawn(end: number): string {
  const spans = [{ from: 0, to: end, health: "ready", label: "Ready" }] as const;
  return renderToStaticMarkup(<Lifetimes pods={[{ name: "web", spans, marks: [] }]} end={end} />);
}

it.each([50, 6250, 10_000, 130_000])("draws a Pod that still runs after %i ms to the end of the axis", (end) => {
  expect(drawn(end)).toContain("left:0.00%;width:100.00%");
});

it("puts the ticks on the scale of the bars, and none beyond their end", () => {
  const ticks = [...drawn(6250).matchAll(/left:([\d.]+)%">(\d+) s</g)].map(([, left, at]) => `${at}: ${left}`);
  expect(ticks).toEqual(["0: 0.00", "2: 32.00", "4: 64.00", "6: 96.00"]);
});

it("draws a period without length", () => {
  expect(drawn(0)).not.toContain("NaN");
});
