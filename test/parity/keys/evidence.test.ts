// Each chapter's quiz-evidence.json, and `evidence` in each lab's cases.yaml, say what confirms each key, apart from the engine.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { labOf, labs, quizzes, variantsOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { casesOf } from "../../../labs/verify/cases.ts";
import { cellsAt } from "./cells.ts";
import { sessionsIn } from "./recordings.ts";
import { readingsOf } from "./session.ts";
import { agrees } from "./transcripts.ts";
import { readRecorded } from "../recorded-file.ts";

const pathOf = (path: string): string => join(import.meta.dirname, "../../..", path);
const read = (path: string): string => readRecorded(pathOf(path));
const sessions = new Map(
  [...sessionsIn("keys")].map(([name, session]) => [`test/parity/data/keys/${name}.txt`, session]),
);

/** The variants of questions and the cells of predictions that each session confirms. */
const confirmed = new Map(
  [...sessions].map(([file, session]) => [file, readingsOf(session).flatMap(({ key }) => partsOf(key))]),
);
const confirmedAnywhere = new Set([...confirmed.values()].flat());

function partsOf(key: string): readonly string[] {
  const [lab, path] = key.split(":");
  return path === undefined ? [key] : cellsAt(labOf(lab), path).map((cell) => `${lab}:${cell.path}`);
}

const quizFiles = quizzes.map(({ chapter, items }) => {
  const variants = (item) =>
    variantsOf(item).map((_, index) => `${chapter}/${item.id}${index === 0 ? "" : `#${index}`}`);
  const file = `labs/chapters/${chapter}/quiz-evidence.json`;
  const keys = items.map((item) => ({ id: item.id, parts: variants(item) }));
  return { file, keys, evidence: existsSync(pathOf(file)) ? JSON.parse(read(file)) : {} };
});
const predictionFiles = labs
  .filter(({ predictions }) => predictions.length > 0)
  .map((lab) => ({
    file: `labs/chapters/${lab.id}/cases.yaml`,
    keys: lab.predictions.map(({ id }) => ({ id, parts: partsOf(`${lab.id}:${id}`) })),
    evidence: casesOf(lab).evidence ?? {},
  }));

test.each([...quizFiles, ...predictionFiles])("$file has a valid entry for every key", ({ file, keys, evidence }) => {
  expect(Object.keys(evidence).toSorted(), `The evidence in ${file}: see docs/guide/lab-reference.md#evidence`).toEqual(
    keys.map(({ id }) => id).toSorted(),
  );
  for (const { id, parts } of keys) {
    const { recording, shows, source, ...rest } = evidence[id];
    if (sessions.has(recording)) {
      expect(
        parts.some((part) => confirmed.get(recording).includes(part)),
        id,
      ).toBe(true);
      expect(
        parts.filter((part) => !confirmedAnywhere.has(part)),
        id,
      ).toEqual([]);
    } else if (recording !== undefined) expect(read(recording).includes(shows), id).toBe(true);
    else if (source !== undefined)
      for (const one of [source].flat()) expect(one).toMatch(/^(?:https:\/\/|man \d |kubectl explain )\S+$/);
    else expect([["arithmetic"], ["nothing"]], id).toContainEqual(Object.keys(rest));
  }
});

const KINDS = {
  control_plane: "A real control plane",
  real_cluster: "A real cluster with kubelets",
  programs: "Real Linux, CNI plugins, etcd or HAProxy",
  earlier: "An earlier recording of a real kubelet",
  source: "A primary source",
  arithmetic: "Arithmetic",
  nothing: "Nothing",
};

function kindOf(entry): string {
  if (entry.recording === undefined) return Object.keys(entry)[0];
  if (!sessions.has(entry.recording)) return "earlier";
  return /^(?:control_plane|real_cluster)/.exec(sessions.get(entry.recording).steps[0].command)?.[0] ?? "programs";
}

function tableOfCounts(): string {
  const columns = [quizFiles, predictionFiles].map((files) =>
    files.flatMap(({ evidence }) => Object.values(evidence).map(kindOf)),
  );
  const counts = Object.entries(KINDS).map(([kind, name]) => [
    name,
    ...columns.map((kinds) => kinds.filter((one) => one === kind).length),
  ]);
  const [head, ...rows] = [
    ["Confirmed by", "Quiz keys", "Predictions"],
    ...counts,
    ["Total", ...columns.map(({ length }) => length)],
  ];
  const widths = [Math.max(...Object.values(KINDS).map(({ length }) => length)), head[1].length, head[2].length];
  const lines = [head, widths.map((width) => "-".repeat(width)), ...rows];
  return lines
    .map((cells) => `| ${cells.map((cell, index) => String(cell).padEnd(widths[index])).join(" | ")} |\n`)
    .join("");
}

test("measurements.md states the current counts, which -u writes", async () => {
  const page = "docs/contributing/measurements.md";
  const chapters = [...sessionsIn("chapters").values()].map(({ steps }) => steps);
  const outputs = chapters.flat();
  const equal = outputs.filter(({ notes }) => !notes.some((note) => note.startsWith("~")));
  const sentence = `of ${chapters.length} chapters also ran on that control plane, and ${equal.length} of ${outputs.length} blocks`;
  const current = read(page)
    .replace(/^\| Confirmed by .*\n(?:\|.*\n)+/m, tableOfCounts())
    .replace(/of \d+ chapters also ran on that control plane, and \d+ of \d+ blocks/, sentence);
  expect([tableOfCounts(), sentence].filter((text) => !current.includes(text))).toEqual([]);
  // A new lab changes nothing outside its directory, so the counts of predictions are compared only in order to write them.
  const withoutPredictions = (text: string): string => text.replace(/^(\| [^|]+\| \d+ +)\| \d+ +\|$/gm, "$1");
  const isWriting = expect.getState().snapshotState.snapshotUpdateState === "all";
  if (isWriting || withoutPredictions(current) !== withoutPredictions(read(page)))
    await expect(current).toMatchFileSnapshot(pathOf(page));
});

test("outputs agree despite generated names, but not despite a different value", () => {
  expect(agrees("web   3/3   16s", "web 3/3 2m5s")).toBe(true);
  expect(agrees("web-777f9fc55f-x7k2p   1/1", "web-d995cf5c7-bq9zt 1/1")).toBe(true);
  expect(agrees("requests.cpu 500m 2", "requests.cpu 250m 2")).toBe(false);
  expect(agrees("a\nb", "a\nb\nb")).toBe(false);
});
