// The last core chapter cannot run in the simulation. test/parity/shop/record-chapter.sh records it on real nodes.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Block, blocksOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { top } from "../structure/tree.ts";
import { isLocal, isRecorded, matches, tidied } from "./run-chapter.ts";

const blocks = blocksOf(readFileSync(join(top, "docs/book/real-cluster.mdx"), "utf8"));
const recording = readFileSync(join(top, "test/parity/data/real-cluster.txt"), "utf8");
const runs = [...recording.matchAll(/^\$ (.*)\n((?:(?!\$ ).*\n)*)/gm)].map(([, line, printed]) => ({ line, printed }));

const linesOf = ({ text }: Block): readonly string[] => text.trim().split("\n");

test("the chapter's commands are the recorded ones", () => {
  expect(blocks.filter(isLocal).flatMap(linesOf)).toEqual(runs.map(({ line }) => line));
});

test("only the dry run and the days with one replica failed", () => {
  const failed = runs.filter(({ printed }) => /^\[exit \d+\]$/m.test(printed!)).map(({ line }) => line);
  const day = "local/bad-day.sh pod-deleted";
  expect(failed).toEqual(["kubectl apply -k deploy --dry-run=server", day, day]);
});

test.each(blocks.filter(isRecorded))("the output at line $line is an excerpt of what its commands printed", (block) => {
  const before = blocks.slice(0, blocks.indexOf(block)).filter(isLocal).map(linesOf);
  const own = runs.slice(before.slice(0, -1).flat().length, before.flat().length);
  const printed = tidied(own.map((run) => run.printed).join(""));
  expect(matches(`…\n${tidied(block.text)}\n…`, printed), printed).toBe(true);
});
