import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { translationOf } from "../../src/lab-files/translation.ts";
import { phrase } from "../model/phrase.ts";
import type { Finding } from "../model/report.ts";
import { english, withCommon, wordsFrom } from "./english.ts";
import { describeFailure } from "./failure.ts";
import type { LabWords, Message } from "./words.ts";

const chinese = wordsFrom(translationOf("zh-Hans"));

function sentence(message: Partial<Message>, finding: Partial<Finding>, { common, phrases } = english): string {
  const words: LabWords = {
    title: "Scale",
    task: "Scale web.",
    terms: [],
    predictions: { owner: { ask: "Who?", options: { set: "A ReplicaSet", pod: "The Pod" } } },
    checks: { scaled: { title: "web is scaled", proves: "" } },
    messages: { scaled: { expected: "3 replicas", observed: "{found}", next: "", ...message } },
    story: {},
    hints: [],
    simplified: [],
  };
  const failed = { id: "scaled", reason: "scaled", passed: false, points: 0, maxPoints: 1, facts: {}, ...finding };
  return describeFailure(withCommon(words, common), failed, phrases);
}

const MISSING = phrase("does-not-exist", { object: "pods/web" });

test.each([
  [{ happened: "web has {found} replicas." }, 2, "web has 2 replicas."],
  [{ happened: "{found}." }, phrase("shop-no-orders"), "The shop has accepted no order."],
  [{}, 2, "The task requires 3 replicas, but the check found 2."],
  [{}, "", "The task requires 3 replicas, but the check found nothing."],
  [{}, "after 5 s, one left", "The task requires 3 replicas, but after 5 s, one left."],
  [
    {},
    { phrase: "command-silent", facts: { command: "ls" } },
    "The task requires 3 replicas, but `ls` printed nothing.",
  ],
  [{}, "two failed Pods", "The task requires 3 replicas, but the check found two failed Pods."],
  [{}, MISSING, "The task requires 3 replicas, but pods/web does not exist."],
  [{ expected: "web is unreachable" }, "it responds", "The task requires that web is unreachable, but it responds."],
  [{ expected: "a claim that stays" }, "none", "The task requires a claim that stays, but the check found none."],
  [{ expected: "web to have an IP." }, "none", "The task requires web to have an IP, but the check found none."],
])("%j with %j", (message, found, expected) => {
  expect(sentence(message, { facts: { found } })).toBe(expected);
});

test.each([
  [{ answered: "set" }, "“A ReplicaSet” is not the right answer."],
  [{ answered: "set", row: "pod", column: "" }, "“A ReplicaSet” is not right for “The Pod”."],
  [{ answered: "yes", row: "pod", column: "TCP" }, "“Yes” is not right for “The Pod”, under “TCP”."],
  [{ first: "set", second: "pod" }, "Your order puts “The Pod” too early."],
])("the wrong answer %j does not reveal the right one", (facts, expected) => {
  expect(sentence({ expected: "{expected}" }, { facts: { question: "owner", expected: "42", ...facts } })).toBe(
    expected,
  );
});

test("a failure without a message names its check, and a blocked one names its cause", () => {
  expect(sentence({}, { reason: "other" })).toBe("The check “web is scaled” failed.");
  expect(sentence({}, { id: "later", blockedBy: "scaled" })).toMatch(/^This depends on the check “web is scaled”/);
});

test("a translation has its own wording and punctuation", () => {
  expect(sentence({ expected: "三个副本" }, { facts: { found: 2 } }, chinese)).toBe(
    "任务要求“三个副本”，结果却是：2。",
  );
  expect(chinese.labs["first-steps/run-a-pod"]?.messages["deleted"]?.happened).toMatch(/`leftover`.*。$/);
});

test("a translation has the same steps in the same order", () => {
  const keysIn = ({ labs }: typeof english) => Object.keys(labs["probes/database-down"]?.steps ?? {});
  expect(keysIn(english)).toContain("withheld, errors-end, deadlock-seen");
  expect(keysIn(chinese)).toEqual(keysIn(english));
});

test("every expectation of an incident reads as part of the sentence", () => {
  const expectations = ["text/en.yaml", "team/text/en/tickets.yaml", "shapes/text/en/*.yaml"]
    .flatMap((pattern) => globSync(`labs/kinds/incidents/${pattern}`))
    .flatMap((path) => readFileSync(path, "utf8").match(/(?<=^ +expected: ).*/gm) ?? []);
  const sentences = expectations.map((expected) => sentence({ expected }, { facts: { found: "none" } }));
  expect(sentences).toContainEqual(expect.stringContaining("The task requires a report that names"));
  expect(sentences.filter((text) => /^The task requires (?:[A-Z]|that (?!Flux))/.test(text))).toEqual([]);
});
