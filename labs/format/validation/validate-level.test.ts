import { expect, test } from "vitest";
import { compileLab, type CustomLab } from "../compile.ts";
import { labFormatText } from "../text/catalog.ts";

const FILES = "answer: files\neditable: [map.yaml]";
const COMMANDS = "answer: commands\nmayChange: []";
const LEARNED = "level: { learned: It exists. }";
const CONTROL = "controls: { size: { field: data.size, min: 1, max: 3 } }";

function compile(answer: string, fields: string | undefined, words = LEARNED): ReturnType<typeof compileLab> {
  const level = fields === undefined ? "" : `level:\n  series: termination\n  number: 1\n  ${fields}\n`;
  return compileLab({
    name: "map",
    definition: `schema: workbook.lab/v2\n${answer}\nchecks: [{ id: map, conditions: [{ object: configmap/a }] }]\n${level}`,
    text: `checks: { map: { title: It exists } }\nmessages: { map: { expected: a } }\n${words}\n`,
    task: "# Map\n\nCreate it.",
    start: { "map.yaml": "data:\n  size: '1'\n  name: a\n" },
  });
}

test("a teacher's level is in a series of its own, and has the rules of the plain lab", () => {
  const { lab } = compile(FILES, "begin: { line: 2 }") as CustomLab;
  expect(lab.level?.series).toBe("custom/termination");
  expect(lab.rules).toEqual((compile(FILES, undefined, "") as CustomLab).lab.rules);
});

test.each([
  [FILES, "clicks: {}\n  finale: true", "level.clicks: a finale is unaided"],
  [FILES, "begin: { prompt: kubectl }", "level.begin.prompt: needs `answer: commands`"],
  [COMMANDS, "begin: { line: 1 }", "level.begin.line: needs the field editable"],
  [COMMANDS, CONTROL, "level.controls.size: needs the field editable"],
  [FILES, CONTROL.replace("3", "1"), "size.max: must be greater than min"],
  [FILES, CONTROL.replace("3", "3, step: 0"), `size.step: ${labFormatText.stepOutOfRange({ max: 2 })}`],
  [FILES, "clicks: { pod: [{ field: data.size }] }", "pod[0].field: needs the field value"],
  [FILES, "clicks: { pod: [{ field: data.size, value: a, waits: true }] }", "waits: needs the field command"],
  [FILES, "clicks: { pod: [{ command: ls }] }", "command: needs `answer: commands`"],
  [COMMANDS, "clicks: { pod: [{ command: ls, value: a }] }", "value: needs the field field"],
  [COMMANDS, "clicks: { pod: [{ command: ls, when: isUp }] }", "when: expected comparisons"],
  [FILES, "begin: { field: data.typo }", "start/map.yaml has no field data.typo"],
  [FILES, "begin: {}", "exactly one of"],
  [FILES, "begin: { field: data.size, line: 1 }", "exactly one of"],
  [FILES, "begin: { line: 9 }", "start/map.yaml ends before this line"],
  [FILES, CONTROL.replace("data.size", "data.name"), "no number to drag"],
  [FILES, "clicks: { pod: [{ field: size, value: a }] }", "has no field size"],
])("with %j, %j is refused at its line", (answer, fields, message) => {
  const problem = { file: "lab.yaml", line: 8, message: expect.stringContaining(message) };
  expect(compile(answer, fields)).toMatchObject({ problem });
});

test.each([
  ["", "", "level.learned"],
  [undefined, LEARNED, labFormatText.needsLevel()],
  [CONTROL, LEARNED, "needs an entry for size"],
  [CONTROL, "level: { learned: Yes., controls: { typo: Size } }", "typo"],
  ['example: "a # <<why>>"', LEARNED, "needs an entry for why"],
])("the level %j is refused with the texts %j", (fields, words, message) => {
  const problem = { file: "text/en.yaml", message: expect.stringContaining(message) };
  expect(compile(FILES, fields, words)).toMatchObject({ problem });
});
