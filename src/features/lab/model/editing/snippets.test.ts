import { expect, test } from "vitest";
import { commandOf, insertSnippet, listSnippets } from "./snippets.ts";

test("an example has a snippet for each line at its margin", () => {
  expect(listSnippets("a;\nprobe:\n  port: 1\n\nb {\n  c;\n}\n")).toEqual(["a;", "probe:\n  port: 1", "b {\n  c;\n}"]);
});

test("a command reaches the prompt as one line, without its comment", () => {
  expect(commandOf("ssh NODE crictl ps    # then: stop ID")).toBe("ssh NODE crictl ps");
  expect(commandOf("kubectl get \\\n  pods")).toBe("kubectl get pods");
});

// The cursor is at `|`, the level begins at `^` or else there too, and the selection afterwards is between `<` and `>`.
test.each([
  ["fills an empty line", "a:\n  |\n", "b:\n  c: 1", "a:\n  b:<>\n    c: 1\n"],
  ["replaces itself at a second click", "a:\n  b:|\n    c: 2\nd: 1", "b:\n  c: 1", "a:\n  b:<>\n    c: 1\nd: 1"],
  ["replaces a sibling", "s:\n  t: x|\n  p: 1\n", "p: [N]", "s:\n  t: x\n  p: [<N>]\n"],
  ["stays in its document", "p: 1\n---\nt: x|\n", "p: 2", "p: 1\n---\nt: x\np: 2<>\n"],
  ["follows a whole field", "a:|\n  b: 1\nc: 1\n", "d: 1", "a:\n  b: 1\nd: 1<>\nc: 1\n"],
  ["follows the last line", "  kill 1|", "pkill -HUP NAME", "  kill 1\n  pkill -HUP <NAME>"],
  ["keeps JSON valid", '[\n  { "a": 1 }|\n]', '{ "a": 2 }', '[\n  { "a": 2 },<>\n  { "a": 1 }\n]'],
  ["fills the gap, wherever the cursor is", "|a:\n  ^\nd: 1", "b: 1", "a:\n  b: 1<>\nd: 1"],
  ["fills a gap that has moved", "x: 1|\na:^\n  \nd: 1", "b: 1", "x: 1\na:\n  b: 1<>\nd: 1"],
  ["fills the cursor's gap first", "a:\n  ^\nd:\n  |", "b: 1", "a:\n  \nd:\n  b: 1<>"],
  ["replaces itself from afar", "|a:^\n  b: 2\nd: 1", "b: 1", "a:\n  b: 1<>\nd: 1"],
  ["prefers the cursor's own field", "s:\n  t: x^\n---\ns:\n  t: y|", "t: T", "s:\n  t: x\n---\ns:\n  t: <T>"],
  ["follows the marked line", "|do\n  kill 1^\ndone", "pkill N", "do\n  kill 1\n  pkill <N>\ndone"],
])("a snippet %s", (_, before, snippet, after) => {
  const file = before.replace(/[|^]/g, "");
  const cursor = before.replace("^", "").indexOf("|");
  const marked = before.includes("^") ? before.replace("|", "").indexOf("^") : undefined;
  const { replaced, text, selected } = insertSnippet(file, { cursor, marked }, snippet);
  const next = file.slice(0, replaced.start) + text + file.slice(replaced.end);
  const { start, end } = selected;
  expect(`${next.slice(0, start)}<${next.slice(start, end)}>${next.slice(end)}`).toBe(after);
});
