import { mkdtempSync, readdirSync, rmSync, statSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { drawIncident, generate, grade, labOf, prepare, startOf, starterOf } from "@workbook/labs";
import { expect, onTestFinished, test, vi } from "vitest";
import { dataFiles } from "../../lab-files/generated.ts";
import { cachedWorld } from "./cached-world.ts";

function newCache() {
  const directory = mkdtempSync(join(tmpdir(), "workbook-worlds-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return { directory, parts: { core: "core-1.cjs" } };
}

const level = labOf("etcd/three-sites");

test.each([
  ["a level", () => level],
  ["an incident", () => generate(drawIncident(dataFiles, { seed: 1, level: 1, cause: 4 }), dataFiles).lab],
])("%s has the same reports from a cached start as from a simulated one", (_, make) => {
  const [lab, cache] = [make(), newCache()];
  const simulated = cachedWorld([lab], () => startOf(lab), cache);
  const cached = cachedWorld([lab], () => expect.unreachable("it was simulated again"), cache);
  for (const answer of [lab.solution, starterOf(lab)]) {
    const [expected, report] = [simulated, cached].map((start) =>
      grade(lab, answer, { prepared: prepare(lab, lab.seed, start) }),
    );
    expect(report).toEqual(expected);
  }
});

test("other inputs, another bundle and a damaged file are each simulated", () => {
  const cache = newCache();
  const world = startOf(level);
  const simulate = vi.fn(() => world);
  cachedWorld([0], simulate, cache);
  const file = join(cache.directory, readdirSync(cache.directory)[0]);
  if (process.platform !== "win32") expect(statSync(file).mode & 0o077).toBe(0);
  truncateSync(file, 1000);
  cachedWorld([0], simulate, cache);
  cachedWorld([0], simulate, cache);
  expect(simulate).toHaveBeenCalledTimes(2);
  cachedWorld([0], simulate, { ...cache, parts: { core: "core-2.cjs" } });
  expect(simulate).toHaveBeenCalledTimes(3);
});

test("the files are limited, and a world that shares one is not taken for another", () => {
  const cache = newCache();
  const seeds = Array.from({ length: 400 }, (_, seed) => seed);
  expect(seeds.map((seed) => cachedWorld([seed], () => ({ seed }), cache).seed)).toEqual(seeds);
  expect(readdirSync(cache.directory).length).toBeLessThanOrEqual(256);
});

test("a long trace is stored too", () => {
  const cache = newCache();
  const simulate = vi.fn(() => Array.from({ length: 20_000 }).reduce((before) => ({ before }), null));
  for (const _ of [1, 2]) cachedWorld([], simulate, cache);
  expect(simulate).toHaveBeenCalledOnce();
});
