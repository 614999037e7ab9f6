import { expect, test } from "vitest";
import { foldLine } from "./fold.ts";

test.each([
  ["a sentence between its words", "one two three four five", 16, "one two three\nfour five"],
  ["a long word at the edge", "abcdefghijkl", 8, "abcdefgh\nijkl"],
  ["a row of a table before a column", "web   1/1   Running   0", 16, "web   1/1\n    Running   0"],
  ["YAML below its key", "  note: a long value", 16, "  note: a long\n    value"],
  [
    "a last column below itself",
    "Message:  0/3 nodes are available: 1 node(s) had a taint",
    40,
    "Message:  0/3 nodes are available: 1\n          node(s) had a taint",
  ],
  ["Chinese by its columns", "创建名为 web 的部署", 16, "创建名为 web 的\n部署"],
  ["Chinese, but not before its punctuation", "先创建它，再删除", 8, "先创建\n它，再删\n除"],
  ["nothing that fits", "one two ", 8, "one two "],
])("breaks %s", (_, line, width, shown) => {
  expect(foldLine(line, width)).toBe(shown);
});
