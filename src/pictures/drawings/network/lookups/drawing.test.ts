import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Drawing } from "./drawing.tsx";
import type { Lookup } from "./model.ts";

test.each([
  ["api.example.com", 5, "search list first"],
  ["api.example.com", 2, "the name itself first"],
  ["api.example.com.", 5, "Ends with a dot"],
  ["api.example.com.", 2, "Ends with a dot"],
])("%s with ndots %i is captioned: %s", (name, ndots, caption) => {
  const lookup = { name, queries: [], unsent: [], maxQueries: 1, isGood: false };
  expect(markupOf(lookup, ndots)).toContain(caption);
});

test("a Pod that has finished is at fault only if it sent no query", () => {
  const lookup = { name: "web", queries: [], unsent: [], maxQueries: 1, isGood: false };
  const queries = [{ name: "web", reply: "10.96.0.9", isFound: true }];
  expect(markupOf(lookup)).toContain("not running");
  expect(markupOf({ ...lookup, queries, isGood: true })).not.toContain("not running");
});

function markupOf(lookup: Lookup, ndots?: number) {
  const picture = createElement(Drawing, {
    data: { pod: "client", ndots, lookups: [lookup], isFailed: false },
    options: {},
    share: 1,
    size: { width: 600, height: 300 },
    snapshot: { now: 0, length: 0, pictures: [], values: {}, commands: [] },
    speed: 0,
    onClick: () => undefined,
  });
  return renderToStaticMarkup(picture);
}
