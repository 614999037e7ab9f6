import { exampleOf, labs } from "@workbook/labs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { openEdition } from "../../src/translations/edition.ts";
import { top } from "../structure/tree.ts";

test("the comments in a level's example have no English words in the Chinese edition", () => {
  const edition = openEdition(top, "zh-Hans");
  const commented = labs.filter(({ level }) => level?.example?.includes("# "));
  const comments = commented.flatMap(({ id, level }) => {
    const words = parse(edition.localize(`labs/chapters/${id}/text/en.yaml`).text);
    return exampleOf(level, words.level)!.match(/# .*/g)!;
  });
  expect(comments).toContain("# 以第一条匹配的规则为准。-A 加在末尾，-I 插在开头。");
  // A comment without Chinese may list only paths and keywords.
  expect(comments.filter((comment) => !/\p{sc=Han}/u.test(comment) && / [a-z]/.test(comment))).toEqual([]);
});
