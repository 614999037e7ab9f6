import { describe, expect, test } from "vitest";
import { hashOf, variantFor, variantsOf } from "./item.ts";
import { itemWordsFor } from "../text/item-words.ts";
import { judgeItem } from "./judge-item.ts";
import type { Item } from "./quiz.ts";

const item: Item = {
  id: "detect",
  claims: [],
  asks: "run",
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

describe("the hash of a question", () => {
  const option = (id: string, isRight = false) => ({ id, isRight });
  const hashWith = (fields: object): string => hashOf({ ...item, ...fields });

  test("leaves out its sources, its misconceptions and the order of fields and options", () => {
    const beliefs = [{ value: 10, misconception: "a/b" }];
    const sources = { claims: ["1.1"], asks: "recall", key: { from: "source", url: "https://kubernetes.io" } };
    expect(hashWith({ ...sources, beliefs })).toBe(hashOf(item));
    expect(hashOf(Object.fromEntries(Object.entries(item).toReversed()) as Item)).toBe(hashOf(item));
    expect(hashWith({ facts: { a: 1, b: 2 } })).toBe(hashWith({ facts: { b: 2, a: 1 } }));
    const options = [option("a", true), option("b")];
    expect(hashWith({ kind: "single", options })).toBe(hashWith({ kind: "single", options: options.toReversed() }));
  });

  test.each([
    [{}, { right: 31 }],
    [{}, { tolerance: 1 }],
    [{}, { unit: "ms" }],
    [{}, { facts: { period: 11 } }],
    [{}, { variants: item.variants?.slice(1) }],
    [{ kind: "text", accepted: ["a"] }, { accepted: ["a", "b"] }],
    [{ kind: "single", options: [option("a", true), option("b")] }, { options: [option("a"), option("b", true)] }],
    [{ kind: "single", options: [option("a", true), option("b")] }, { options: [option("a", true), option("c")] }],
    [{ kind: "single", options: [option("a", true), option("b")] }, { kind: "multiple" }],
    [{ kind: "order", steps: ["a", "b"], before: [["a", "b"]] }, { before: [["b", "a"]] }],
    [{ kind: "match", left: ["a"], right: ["x", "y"], pairs: { a: "x" } }, { pairs: { a: "y" } }],
  ])("with %j changes with %j", (question, change) => {
    expect(hashWith({ ...question, ...change })).not.toBe(hashWith(question));
  });
});
