import { expect, test } from "vitest";
import { sampleAnswerText } from "./sample-answer.ts";

const files = { "a.yaml": "spec:\n  className: gp3\n  size: 1\n" };

test.each([
  [{ "Name: gp3": "Name: disk" }, "replacing `  className: gp3` with `  className: disk` at line 2"],
  [{ "  size": "size" }, "replacing `  size: 1` with `size: 1` at line 3"],
  [{ "  className: gp3\n": "" }, "removing `  className: gp3` at line 2"],
  [{ "className: gp3": "" }, "removing `  className: gp3` at line 2"],
  [{ gp3: "gp3\n  a: 1\n  b: 2" }, "inserting `  a: 1` ⏎ `  b: 2` at line 3"],
])("the sample %j is shown as whole lines", (sample, text) => {
  expect(sampleAnswerText({ files, task: { file: "a.yaml", right: [sample], wrong: [] } })).toContain(text);
});
