import { explainSlip, grade, labOf, labs, sentenceOf, wordsFrom } from "@workbook/labs";
import { expect, test } from "vitest";
import { parseSubmission } from "../../src/cli/submission/submission.ts";

const explain = (text: string) => explainSlip("a.json", text, wordsFrom(undefined).common.phrases)?.text;

test.each([
  ['{\n"a": 1,\n}', "Line 2 has a comma after the last item"],
  ['{"a": [\n1,\n\n]}', "Line 2 has a comma after the last item"],
  ['{\r\n"a": 1\r\n"b": 2}', "A comma is missing on line 2"],
  ['{"a": [{}\n{}]}', "A comma is missing on line 1"],
  ['{\n"a": 1 // one\n}', "Line 2 has a comment"],
  ["# pods\n{}", "Line 1 has a comment"],
  ["{\n'a': 1}", "Line 2 has text without double quotes"],
  ['{\n"a": true1}', "Line 2 has an unexpected `1`"],
  ['{\n"a": text}', "Line 2 has text without double quotes"],
  ['{\n"a": 10.0.0.0/8}', "Line 2 has text without double quotes"],
  ['{\n"a": “b”}', "Line 2 has text without double quotes"],
  ['{\n"a": "b\n}', "A string on line 2 has no closing quote"],
  ['{\n"a": {}\n\n', "The file ends on line 2"],
  ['{\n"a" 1}', "Line 2 has an unexpected `1`"],
  ["{}\n}", "Line 2 has an unexpected `}`"],
  ['{\n\u00a0"a": 1}', "Line 2 has an unexpected `U+00A0`"],
])("the slip in %j is named", (text, sentence) => {
  expect(explain(text)).toContain(sentence);
});

test.each(["", "[1]", "{}\n{}\n", '\ufeff{\t"a": "\\ud83c\\udf75 \\/ //"}', "[".repeat(100_000)])(
  "valid, empty or too deep JSON has no slip (%#)",
  (text) => expect(explain(text)).toBeUndefined(),
);

const files = labs.flatMap((lab) =>
  lab.files
    .filter(({ path, isEditable }) => isEditable && /\.(?:json|conflist)$/.test(path))
    .map(({ path }) => [lab.id, path]),
);

test.each(files)("%s names the line of a slip in %s", (id, path) => {
  const lab = labOf(id)!;
  const text = lab.solution.files[path]!.replace("\n", "\n  // mine\n");
  const [failure] = grade(lab, { ...lab.solution, files: { [path]: text } }, { count: 1 }).findings.filter(
    ({ passed }) => !passed,
  );
  expect(sentenceOf(id, failure!).observed).toBe(`${path}: Line 2 has a comment, which JSON does not allow`);
  expect(failure!.facts).toMatchObject({ file: path, fileLine: 2 });
});

test("the command line refuses a missing comma in JSON's words, and grades a trailing one", () => {
  const read = (text: string) =>
    parseSubmission({ path: "a", files: { "pods.json": text }, unreadable: new Map() }, "ip-classes/private-routes");
  expect(() => read('{\n"a": "b"\n"c": 1}')).toThrow("JSON does not parse: A comma is missing on line 2");
  expect(read('{"a": 1,}').submission.files).toEqual({ "pods.json": '{"a": 1,}' });
});

test("an emoji in JSON escapes is read, although YAML would refuse it", () => {
  const { id, solution } = labOf("ip-classes/private-routes")!;
  const text = solution.files["pods.json"]!.replace("{", String.raw`{ "note": "\ud83c\udf75",`);
  const { submission } = parseSubmission({ path: "a", files: { "pods.json": text }, unreadable: new Map() }, id);
  expect(grade(labOf(id)!, submission).passed).toBe(true);
});
