import { globSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { labs, misconceptions, quizzes, words } from "../index.ts";
import { idsNamedIn, needsLabel } from "../model/prediction.ts";
import { casesOf } from "../verify/cases.ts";
import { experiments } from "../catalog/contents.ts";
import shared from "./en.json" with { type: "json" };
import { chapterFiles, chapterIds } from "../../src/lab-files/chapters.ts";
import { fill } from "./words.ts";

const countWords = (text: string): number => text.split(/\s+/).length;
const countSentences = (text: string): number => text.replaceAll(/`[^`]*`/g, "code").split(/[.?!][”"*]*\s+\S/).length;

describe.each(labs.map((lab) => [lab.id, lab] as const))("%s", (id, lab) => {
  const own = words.labs[id];

  test("has words for every check, prediction, option and move", () => {
    expect(Object.keys(own?.checks ?? {}).toSorted()).toEqual(lab.checks.map((check) => check.id).toSorted());
    expect(Object.keys(own?.predictions ?? {}).toSorted()).toEqual(lab.predictions.map((one) => one.id).toSorted());
    for (const prediction of lab.predictions) {
      const named = idsNamedIn(prediction);
      const worded = Object.keys(own?.predictions[prediction.id]?.options ?? {});
      expect(named.filter((name) => needsLabel(name) && !worded.includes(name))).toEqual([]);
      expect(worded.filter((name) => !named.includes(name))).toEqual([]);
    }
    const simplest = Object.fromEntries(
      Object.entries(lab.play.parameters).map(([name, { simplest }]) => [name, simplest]),
    );
    const told = lab.play.moves(simplest, undefined as never).flatMap((move) => move.told ?? []);
    expect(told.filter((name) => own?.story[name] === undefined)).toEqual([]);
  });

  test("has a message for every diagnosis and every mistake", () => {
    const reasons = [...lab.diagnoses.map((one) => one.reason), ...casesOf(lab).mistakes.map((one) => one.reason)];
    expect(reasons.filter((reason) => own?.messages[reason] === undefined)).toEqual([]);
  });

  test("keeps its messages below 60 words", () => {
    const long = Object.entries(own?.messages ?? {}).filter(
      ([, { expected, observed, next }]) => `${expected} ${observed} ${next}`.split(/\s+/).length > 60,
    );
    expect(long.map(([reason]) => reason)).toEqual([]);
  });

  test("says what happened in one sentence, and with the next step in 40 words", () => {
    for (const { happened, next } of Object.values(own?.messages ?? {})) {
      if (happened === undefined) continue;
      expect(countSentences(happened), happened).toBe(1);
      expect(countWords(`${happened} ${next}`), happened).toBeLessThanOrEqual(40);
    }
  });

  test("has steps of at most two sentences and 40 words, with no facts and at most one command after them", () => {
    for (const step of Object.values(own?.steps ?? {})) {
      const prose = step.trim().replace(/\n\n`[^`\n]+`$/, "");
      expect(prose).not.toMatch(/\n\n|\{\w+\}/);
      expect(countSentences(prose), prose).toBeLessThanOrEqual(2);
      expect(countWords(prose), prose).toBeLessThanOrEqual(40);
    }
  });

  test("has terms in both languages", () => {
    expect(own?.terms.every(({ chinese }) => /\p{Script=Han}/u.test(chinese))).toBe(true);
  });

  // test/labs/series.test.ts has the rules for levels.
  if (lab.level !== undefined) return;

  test("has three hints, and reports at least three checks", () => {
    expect(own?.hints.filter((hint) => hint.length > 20)).toHaveLength(3);
    expect(lab.checks.length).toBeGreaterThanOrEqual(3);
  });
});

test("no explanation in a quiz begins like an item of a numbered list", () => {
  const items = Object.values(words.quizzes).flatMap((quiz) => Object.values(quiz));
  const explanations = items.flatMap((item) => Object.values(item.explanations));
  expect(explanations.length).toBeGreaterThan(1000);
  expect(explanations.filter((text) => /^\d+\. /.test(text))).toEqual([]);
});

test("every belief has words, a source and a run that contradicts it", () => {
  const names = quizzes.flatMap(({ chapter, items, runs = {} }) =>
    items
      .filter(({ id }) => id in runs)
      .map(({ id, key }) => (key.from === "engine" ? key.experiment : `${chapter}-${id}`)),
  );
  for (const { id, source, counterexample } of misconceptions) {
    expect([id, words.misconceptions[id] === undefined]).toEqual([id, false]);
    // Addresses, Raft, namespaces, monitoring and clouds are no matters of Kubernetes: their sources are registry, RFCs, paper, etcd, manual pages and a plugin's own.
    expect(source).toMatch(
      /^https:\/\/(?:kubernetes\.io|kubernetes-sigs\.github\.io|etcd\.io|raft\.github\.io|www\.iana\.org|www\.rfc-editor\.org|www\.postgresql\.org|csrc\.nist\.gov|docs\.kernel\.org|man7\.org|www\.cni\.dev|manpages\.debian\.org|helm\.sh|fluxcd\.io|prometheus\.io|sre\.google|docs\.redhat\.com|github\.com\/(?:aws|containernetworking|helm|kubernetes|opencontainers))\//,
    );
    expect([id, counterexample in experiments || names.includes(counterexample)]).toEqual([id, true]);
  }
});

test("every belief that a lab names is catalogued", () => {
  const checks = chapterIds().flatMap((id) => chapterFiles(id).definition.labs.flatMap(({ spec }) => spec.checks));
  const named = [...labs, ...checks].flatMap(({ diagnoses = [] }) =>
    diagnoses.flatMap((one) => one.misconception ?? []),
  );
  expect(named.filter((id) => !misconceptions.some((one) => one.id === id))).toEqual([]);
});

test("a fact fills its place; a name that is none stays, as do names of Object.prototype", () => {
  expect(fill("{a} {b} {constructor}", { a: 1 })).toBe("1 {b} {constructor}");
});

test("a phrase is formatted with its own facts, a list with commas, and a phrase without a text shows its id", () => {
  const found = { phrase: "both", facts: { names: ["a", { phrase: "none" }] } };
  expect(fill("{found}", { found }, { both: "only {names}", none: "nothing" })).toBe("only a, nothing");
  expect(fill("{found}", { found: { phrase: "no-text" } })).toBe("{no_text}");
});

test("every phrase in the code has a text, for its own lab or for all", () => {
  const root = new URL("..", import.meta.url);
  const files = globSync("{checks,authoring,format,grading,chapters}/**/*.ts", { cwd: root }).filter(
    (file) => !file.endsWith(".test.ts"),
  );
  const missing = files.flatMap((file) => {
    const directory = file.replaceAll("\\", "/").replace(/^chapters\/|[^/]*$/g, "");
    const below = labs.filter(({ id }) => `${id}/`.startsWith(directory));
    const known = [shared.phrases, ...below.map(({ id }) => words.labs[id]?.phrases ?? {})].flatMap(Object.keys);
    const used = [...readFileSync(new URL(file, root), "utf8").matchAll(/\bphrase\(\s*"([^"]+)"/g)];
    return used.filter(([, id = ""]) => !known.includes(id)).map(([, id]) => `${file}: ${id}`);
  });
  expect(missing).toEqual([]);
});
