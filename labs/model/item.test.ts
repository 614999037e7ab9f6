import { describe, expect, test } from "vitest";
import { hashOf, variantFor, variantsOf } from "./item.ts";
import { itemWordsFor } from "../text/item-words.ts";
import { judgeItem } from "./judge-item.ts";
import type { Item } from "./quiz.ts";

const item: Item = {
  id: "detect",
  claims: [],
  asks: "run",
  asksConfidence: false,
  key: { from: "engine", experiment: "detect" },
  kind: "number",
  unit: "s",
  right: 30,
  tolerance: 0,
  beliefs: [],
  facts: { period: 10 },
  variants: [
    { facts: { period: 5 }, question: { kind: "number", unit: "s", right: 15, tolerance: 0, beliefs: [] } },
    { facts: { period: 20 }, question: { kind: "number", unit: "s", right: 60, tolerance: 0, beliefs: [] } },
  ],
};

describe("the forms of an item", () => {
  test("keep its id and have keys of their own", () => {
    const forms = variantsOf(item);
    expect(forms.map((form) => [form.id, form.facts])).toEqual([
      ["detect", { period: 10 }],
      ["detect", { period: 5 }],
      ["detect", { period: 20 }],
    ]);
    expect(forms.map((form) => judgeItem(form, "15 s").isRight)).toEqual([false, true, false]);
  });

  test("come one after another, from a first one that the seed chooses", () => {
    const seen = [0, 1, 2].map((attempt) => variantFor(item, 7, attempt).facts?.["period"]);
    expect(new Set(seen).size).toBe(3);
    expect(variantFor(item, 7, 3)).toEqual(variantFor(item, 7, 0));
    const firsts = Array.from({ length: 60 }, (_, seed) => variantFor(item, seed, 0).facts?.["period"]);
    expect(new Set(firsts).size).toBe(3);
  });

  test("fill their facts into the words", () => {
    const words = {
      stem: "periodSeconds {period}?",
      options: { a: "{period} s" },
      explanations: { right: "3 × {period}" },
    };
    const filled = itemWordsFor(variantsOf(item)[1] ?? item, words);
    expect(filled).toMatchObject({ stem: "periodSeconds 5?", options: { a: "5 s" }, explanations: { right: "3 × 5" } });
  });
});

test("a hash is of the question: another key is another item", () => {
  expect(hashOf(item)).toMatch(/^[0-9a-f]{16}$/);
  expect(hashOf({ ...item })).toBe(hashOf(item));
  expect(hashOf({ ...item, asksConfidence: true })).not.toBe(hashOf(item));
});
