import { randomUUID } from "node:crypto";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { labOf } from "@workbook/labs";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { ROOT } from "../../lab-files/chapters.ts";
import { makeDataWriter } from "../site/data-writer.ts";
import { openSimulationQueue } from "./simulation-threads.ts";
import { isCached, listCode, simulationOfLab, writeResult } from "./simulation-cache.ts";
import { resultOf } from "./simulations.ts";

const queue = openSimulationQueue();
afterAll(() => queue.close());

const newChapter = (text = "") => ({ kind: "chapter", id: "any", text: `${randomUUID()}\n${text}` }) as const;

test("a chapter is simulated again only when it has changed", () => {
  const chapter = newChapter();
  writeResult(chapter, "kept");
  expect(resultOf(chapter)).toBe("kept");
  expect(resultOf({ ...chapter, text: `${chapter.text}.` })).toEqual([]);
});

test("a lab is simulated again for another set-up, but not for other checks", () => {
  const lab = labOf("first-steps/run-a-pod")!;
  expect(simulationOfLab({ ...lab, checks: [] })).toEqual(simulationOfLab(lab));
  expect(simulationOfLab({ ...lab, setUp: ["sleep 1"] })).not.toEqual(simulationOfLab(lab));
});

test("results depend on the code that simulates and reads, but not on pages or on the labs' content", () => {
  const paths = listCode().map((file) => relative(ROOT, file).replaceAll("\\", "/"));
  const needed = ["engine/index.ts", "labs/grading/stage.ts", "labs/catalog/chapter-cluster.ts"];
  expect(paths).toEqual(expect.arrayContaining(needed));
  expect(paths.filter((path) => /^(?:labs\/chapters|src\/pages)\/|\.test\./.test(path))).toEqual([]);
});

test("a faulty chapter does not stop the others, and keeps its error", async () => {
  const [faulty, sound] = [newChapter('<View name="none" />\n'), newChapter()];
  await queue.add([faulty, sound], "normal");
  expect([faulty, sound].map(isCached)).toEqual([false, true]);
  expect(() => resultOf(faulty)).toThrow('docs/book/any.mdx:2: there is no view "none"');
});

test("a requested file is written before its turn, and a faulty one fails the build", async () => {
  const directory = mkdtempSync(join(tmpdir(), "workbook-data-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const fileOf = (path: string, text = "") => {
    const chapter = newChapter(text);
    return { name: path, path, simulations: [chapter], compute: () => resultOf(chapter) };
  };
  const writer = makeDataWriter(directory, queue);
  const written = writer.add([fileOf("a"), fileOf("b"), fileOf("c", '<View name="none" />\n'), fileOf("d")]);
  await writer.request("unknown");
  await writer.request("d");
  expect(readdirSync(directory).toSorted()).toEqual(["a", "d"]);
  await expect(written).rejects.toThrow("docs/book/any.mdx:2");
});
