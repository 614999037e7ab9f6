import { expect, test } from "vitest";
import { isComplete } from "./complete-line.ts";

test.each([
  ["ls # it's a comment", true],
  ["ls # not a <<DOCUMENT", true],
  ["ls # ends with \\", true],
  ["echo a#'b", false],
  ["echo 'a # b", false],
  ['echo "a # b"', true],
  ["for a in b; do # isn't done", false],
])("a comment does not decide whether %s is complete", (line, expected) => {
  expect(isComplete(line)).toBe(expected);
});

test.each([
  ["for a in b; do\necho ${a@Q}", false],
  ["for a in b; do\ntee >(cat)", false],
  ["cat <<EOF\n${a.b}", false],
  ["cat <<EOF\n`\nEOF", true],
  ["cat <<", true],
  ["echo >", true],
  ["done", true],
  ["select count(*) from orders;", true],
])("a mistake or a gap does not move the end of %j", (line, expected) => {
  expect(isComplete(line)).toBe(expected);
});
