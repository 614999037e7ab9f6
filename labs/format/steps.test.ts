import { expect, test } from "vitest";
import { compileLab } from "./compile.ts";

const DEFINITION = `schema: workbook.lab/v2
answer: commands
predictions:
  - { id: owners, kind: classes, items: [pod, node], classes: [some, none], answer: { pod: some, node: none } }
checks:
  - { id: asked, prediction: owners }
  - { id: web, conditions: [{ object: pod/web, absent: true }] }
  - { id: "2", conditions: [{ object: pod/two, absent: true, message: web }] }
  - { id: "1", conditions: [{ object: pod/one, absent: true, message: web }] }
`;

const TEXT = `predictions: { owners: { ask: "Which has an owner?" } }
checks: { asked: { title: Owners }, web: { title: Web }, 1: { title: One }, 2: { title: Two } }
messages:
  web: { expected: no Pod, happened: "Alas, {found}." }
  asked: { expected: "{expected}", happened: "Not for {row}." }
steps:
  web,owners/pod: First.
  2: Second.
  owners/node: Third.
  1: Fourth.
`;

function compile(text: string): ReturnType<typeof compileLab> {
  return compileLab({ name: "steps", definition: DEFINITION, text, task: "# Steps\n\nDelete them.", start: {} });
}

test("steps keep the order of their file, even with keys that are numbers", () => {
  const lab = compile(TEXT);
  if ("problem" in lab) throw new Error(lab.problem.message);
  expect(Object.entries(lab.words.steps ?? {})).toEqual([
    ["web, owners/pod", "First."],
    ["2, 2", "Second."],
    ["owners/node", "Third."],
    ["1, 1", "Fourth."],
  ]);
  expect(lab.words.messages["web"]?.happened).toBe("Alas, {found}.");
});

test.each([
  ["owners/node:", "wbe:", 9, 'steps.wbe: unknown name "wbe"; expected one of asked, web, 2, 1, owners, owners/pod'],
  ["owners/node:", "owners/some:", 9, 'unknown name "owners/some"'],
  ["owners/node:", "web:", 9, "steps.web: web is used twice"],
  ["owners/node:", "owners:", 9, "owners is used twice"],
  ["Third.", '""', 9, "steps.owners/node: expected"],
  ["{found}", "{pod}", 4, "messages.web.happened: unknown placeholder {pod}; this message can use {found}"],
  ["{row}", "{found}", 5, "unknown placeholder {found}; this message can use {answered}, {expected}, {row}"],
])("%s as %s is refused", (from, to, line, message) => {
  expect(compile(TEXT.replace(from, to))).toMatchObject({
    problem: { file: "text/en.yaml", line, message: expect.stringContaining(message) },
  });
});
