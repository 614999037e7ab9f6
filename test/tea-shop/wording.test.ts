import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { readTree } from "../structure/tree.ts";

const texts = readTree("labs/chapters/project").filter(({ path }) => /project\/\w+\/text\/en\.yaml$/.test(path));

test("a cause is a clause, which neither begins a sentence nor has a capital in the middle of one", () => {
  const phrases = texts.flatMap(({ text }) => Object.values<string>(parse(text).phrases ?? {}));
  const clauses = phrases.filter((phrase) => !phrase.endsWith("."));
  expect(clauses.length).toBeGreaterThan(0);
  expect(clauses.filter((clause) => /^(?!Flux|Gateway)[A-Z]/.test(clause))).toEqual([]);
  expect(texts.flatMap(({ text }) => text.match(/.*\. \{cause\}/g) ?? [])).toEqual([]);
});

test("each stage has the words of its reward", () => {
  const catalog: object = JSON.parse(readFileSync("src/features/project/text/en/project.json", "utf8"));
  const ids = texts.flatMap((_, index) => [`achieved.${index + 1}`, `threat.${index + 1}`]);
  expect(ids.filter((id) => !(id in catalog))).toEqual([]);
});
