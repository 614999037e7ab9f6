import { explainSlip, fill, grade, labOf, sentenceOf, wordsFrom } from "@workbook/labs";
import { expect, test } from "vitest";

const { phrases } = wordsFrom(undefined).common;
const explain = (spec: string) =>
  explainSlip("a.yaml", `apiVersion: apps/v1\nkind: Deployment\nspec:\n  ${spec}\n`, phrases);
const slip = (name: string, line: number, value: string) => fill(phrases["slip-integer"], { name, line, value });

test.each([
  ["replicas: 2.5", slip("replicas", 4, "2.5")],
  ["replicas: .5", slip("replicas", 4, ".5")],
  ["minReadySeconds: 3,6", slip("minReadySeconds", 4, "3,6")],
  ["minReadySeconds: 4s", slip("minReadySeconds", 4, "4s")],
  ['replicas: "2"', slip("replicas", 4, '"2"')],
  ["strategy:\n    rollingUpdate: { maxSurge: 1.5 }", slip("maxSurge", 5, "1.5")],
  ["template: { spec: { securityContext: { supplementalGroups: [1, 2.5] } } }", "`supplementalGroups` on line 4"],
])("`%s` is named with its line", (spec, sentence) => {
  expect(explain(spec)?.text).toContain(sentence);
});

test.each([
  "replicas: 2.0",
  "replicas: 0x10",
  "replicas: ${REPLICAS}",
  "strategy: { rollingUpdate: { maxSurge: 25% } }",
  "template: { spec: { containers: [{ name: a, resources: { limits: { cpu: 0.5 } } }] } }",
])("`%s` is no slip", (spec) => {
  expect(explain(spec)).toBeUndefined();
});

test("a grade names the line of a fraction", () => {
  const lab = labOf("termination/save-the-requests")!;
  const files = { "web.yaml": lab.solution.files["web.yaml"]!.replace("seconds: 5", "seconds: 3.6") };
  const [failure] = grade(lab, { ...lab.solution, files }).findings;
  expect(sentenceOf(lab.id, failure!).observed).toBe(`web.yaml: ${slip("seconds", 13, "3.6")}`);
});
