import { explainSlip, fill, grade, labOf, labs, sentenceOf, wordsFrom } from "@workbook/labs";
import { expect, test } from "vitest";
import { parseSubmission } from "../../src/cli/submission/submission.ts";

const { phrases } = wordsFrom(undefined).common;
const explain = (text: string) => explainSlip("a.json", text, phrases)?.text;
const slip = (id: string, line: number, character = "") => fill(phrases[`slip-json-${id}`], { line, character });

test.each([
  ['{\n"a": 1,\n}', slip("trailing-comma", 2)],
  ['{"a": [\n1,\n\n]}', slip("trailing-comma", 2)],
  ['{\r\n"a": 1\r\n"b": 2}', slip("missing-comma", 2)],
  ['{"a": [{}\n{}]}', slip("missing-comma", 1)],
  ['{\n"a": 1 // one\n}', slip("comment", 2)],
  ["# pods\n{}", slip("comment", 1)],
  ["{\n'a': 1}", slip("quotes", 2)],
  ['{\n"a": true1}', slip("character", 2, "1")],
  ['{\n"a": text}', slip("quotes", 2)],
  ['{\n"a": 10.0.0.0/8}', slip("quotes", 2)],
  ['{\n"a": “b”}', slip("quotes", 2)],
  ['{\n"a": "b\n}', slip("string", 2)],
  ['{\n"a": {}\n\n', slip("end", 2)],
  ['{\n"a" 1}', slip("character", 2, "1")],
  ["{}\n}", slip("character", 2, "}")],
  ['{\n\u00a0"a": 1}', slip("character", 2, "U+00A0")],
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
  expect(sentenceOf(id, failure!).observed).toBe(`${path}: ${slip("comment", 2)}`);
  expect(failure!.facts).toMatchObject({ file: path, fileLine: 2 });
});

test("the command line refuses a missing comma in JSON's words, and grades a trailing one", () => {
  const read = (text: string) =>
    parseSubmission({ path: "a", files: { "pods.json": text }, unreadable: new Map() }, "ip-classes/private-routes");
  expect(() => read('{\n"a": "b"\n"c": 1}')).toThrow(`JSON does not parse: ${slip("missing-comma", 2)}`);
  expect(read('{"a": 1,}').submission.files).toEqual({ "pods.json": '{"a": 1,}' });
});

test("an emoji in JSON escapes is read, although YAML would refuse it", () => {
  const { id, solution } = labOf("ip-classes/private-routes")!;
  const text = solution.files["pods.json"]!.replace("{", String.raw`{ "note": "\ud83c\udf75",`);
  const { submission } = parseSubmission({ path: "a", files: { "pods.json": text }, unreadable: new Map() }, id);
  expect(grade(labOf(id)!, submission).passed).toBe(true);
});
