import { expect, test } from "vitest";
import { begin, grade, reportOf, step } from "../grading/grade.ts";
import { compileLab, type CustomLab } from "./compile.ts";

const DEFINITION = `schema: workbook.lab/v2
answer: commands
checks:
  - id: maps
    conditions:
      - { each: [a, b], object: configmap/<<id>> }
      - { message: extra, object: configmap/extra, absent: true }
`;
const TEXT = `checks: { maps: { title: Both exist } }
messages: { maps: { expected: both }, extra: { expected: no other } }
milestones: { made: { gained: "{name} exists." } }
`;
const MILESTONE = "milestones: [{ check: maps, message: made, each: [b], object: configmap/<<id>> }]";

function compile(replies: string): ReturnType<typeof compileLab> {
  const definition = `${DEFINITION}replies: { ${replies} }\n`;
  return compileLab({ name: "maps", definition, text: TEXT, task: "# Maps\n\nCreate both.", start: {} });
}

test("a later condition counts as progress only if it has the reported message, and only on request", () => {
  const { lab } = compile(MILESTONE) as CustomLab;
  const submission = { files: {}, answers: {}, commands: ["kubectl create configmap b"] };
  const report = reportOf(step({ ...begin(lab, submission, { seed: 1, count: 1 }), reportsProgress: true }, 1));
  expect(report.findings[0]?.progress).toEqual([{ remaining: 2 }, { milestone: "made", name: "b", remaining: 0 }]);
  const plain = grade(lab, submission);
  expect([plain.digest, plain.findings[0]?.progress]).toEqual([report.digest, undefined]);
  expect(lab.rules).toEqual((compile("harms: [extra]") as CustomLab).lab.rules);
});

test.each([
  ["harms: [typo]", "text/en.yaml"],
  ["mayBreak: [typo]", "text/en.yaml"],
  [MILESTONE.replace("made", "typo"), "text/en.yaml"],
  [MILESTONE.replace("maps", "typo"), "lab.yaml"],
  [MILESTONE.replace("configmap", "typo"), "lab.yaml"],
])("%s is refused", (replies, file) => {
  expect(compile(replies)).toMatchObject({ problem: { file, message: expect.stringContaining("typo") } });
});
