// A slip that is hard to see in a teacher's file is named, with its line.
import { expect, test } from "vitest";
import { desk } from "../../test/cli/desk.ts";

test.each([
  ["after a key", /^checks:\n(.*?): /m, "checks:\n$1:\u00a0"],
  ["in the indentation", /^checks:\n {2}/m, "checks:\n\u00a0\u00a0"],
  ["at the end of a line", /^checks:/m, "checks:\u00a0"],
])("a no-break space %s of lab.yaml is named", async (_, from, to) => {
  const { run, edit, read } = desk();
  await run("new labs/mine");
  // One in a comment does no harm.
  edit("labs/mine/lab.yaml", /^/, "# 10\u00a0s\n");
  edit("labs/mine/lab.yaml", from, to);
  const line =
    read("labs/mine/lab.yaml")
      .split("\n")
      .findLastIndex((text) => text.includes("\u00a0")) + 1;
  const { code, error } = await run("start custom/mine --labs labs");
  expect([code, error]).toEqual([2, expect.stringMatching(`lab.yaml:${line}:.*no-break space.*U\\+00A0`)]);
});

test.each([
  ["a trailing comma", '{\n  "schema": "workbook.lock/v1",\n  "labs": {},\n}\n', /lock.json:[34]:.*comma/],
  ["a missing comma", '{\n  "schema": "workbook.lock/v1"\n  "labs": {}\n}\n', /lock.json:[23]:/],
])("%s in a lock file gets its line", async (_, text, expected) => {
  const { run, write } = desk();
  write("week/workbook.lock.json", text);
  expect((await run("grade week --locked week/workbook.lock.json")).error).toMatch(expected);
});
