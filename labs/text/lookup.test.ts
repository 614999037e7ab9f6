import { expect, test } from "vitest";
import { followed } from "./sentence.ts";
import { sentenceOf } from "./lookup.ts";

const finding = { id: "predicted", passed: false, points: 0, maxPoints: 1, reason: "not-sure" } as const;

test("the right option is told in the words that the learner chose from", () => {
  const sentence = sentenceOf("probes/slow-starter", { ...finding, facts: { expected: "for-ever" } });
  expect(sentence.expected).toBe("It is restarted repeatedly and never serves");
});

test("what is no option is told as it is", () => {
  const sentence = sentenceOf("probes/slow-starter", { ...finding, facts: { expected: "31 s" } });
  expect(sentence.expected).toBe("31 s");
});

test("a finding says whether what it expects is the answer to a question", () => {
  const isTold = (reason: string, facts: Readonly<Record<string, string>>): boolean =>
    sentenceOf("pod-creation/ten-broken-pods", { ...finding, reason, facts }).givesAnswer;
  expect(isTold("not-sure", { expected: "31 s" })).toBe(true);
  expect(isTold("stages", { question: "stages", row: "apple", expected: "image" })).toBe(true);
  expect(isTold("same-intent", { what: "no quota" })).toBe(false);
  expect(isTold("unanswered", {})).toBe(false);
});

test("a question is followed by its answer without a colon", () => {
  const cells = [{ id: "fetch/who", isRight: false, answered: "kubelet", expected: "runtime" }];
  const [cell] = sentenceOf("pod-creation/ten-broken-pods", { ...finding, reason: "start", facts: {}, cells }).cells;
  expect(cell?.title).toBe("fetch: who");
  expect(followed("fetches the image?", "the kubelet")).toBe("fetches the image? the kubelet");
});
