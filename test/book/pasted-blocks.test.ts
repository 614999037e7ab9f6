// A chapter teaches what its levels demand, but does not solve them. Only the first two may be won by copying.
import { type Lab, labOf, prepare, type Submission } from "@workbook/labs";
import { expect, test } from "vitest";
import { hasFailed, trialReport } from "../../labs/verify/trial-grader.ts";
import { readPages } from "../../src/tools/site-data/book.ts";
import { levelTagsIn } from "../../src/lab-files/page-tags.ts";
import { top } from "../structure/tree.ts";
import { listPastes, listSnippets } from "./pastes.ts";

const GUIDED_LEVELS = 2;

const cases = readPages(top).flatMap((page) => {
  const levels = levelTagsIn(page).map((id) => labOf(id)!);
  const snippets = [...listSnippets(page.text), ...levels.flatMap(({ level }) => level?.example ?? [])];
  return levels.slice(GUIDED_LEVELS).map((lab) => [lab.id, lab, snippets] as const);
});

function findWinners(lab: Lab, snippets: readonly string[]): readonly string[] {
  const prepared = prepare(lab);
  const options = { prepared, schedules: lab.play.schedules, isEnough: hasFailed };
  const passes = (submission: Submission): boolean => trialReport(lab, submission, options).passed;
  return [...new Set(snippets)].filter((snippet) => listPastes(lab, snippet).some(passes));
}

test.for(cases)("%s is won by no block of its chapter and no example", ([, lab, snippets]) => {
  expect(findWinners(lab, snippets)).toEqual([]);
});

test.each([
  ["a diff", "get-it-killed", "diff", "+  preStop:\n+    sleep: { seconds: 8 }\n   ports:\n"],
  ["a nested field", "save-the-requests", "yaml", "seconds: 5\n"],
  ["a line", "past-the-shell", "yaml", "command: [/web-app]\n"],
  [
    "commands",
    "catch-it-terminating",
    "sh",
    `${labOf("termination/catch-it-terminating")!.solution.commands.join("\n")}\n`,
  ],
])("a block with %s that wins is noticed", (_, name, language, text) => {
  const snippets = listSnippets(`\`\`\`${language}\n${text}\`\`\`\n`);
  expect(findWinners(labOf(`termination/${name}`)!, snippets)).toHaveLength(1);
});
