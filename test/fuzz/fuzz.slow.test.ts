// A small share of the campaign that `node test/fuzz/run.ts` runs in full: every answer is one that an API server may give.
import { expect, test } from "vitest";
import { runCampaign } from "./campaign.ts";
import { gitLineProblems, fluxLineProblems, lineProblems } from "./lines.ts";
import { settingsProblems } from "./settings.ts";

/** A few seconds' worth. */
const REQUESTS = 500;

test("mutated requests end in an answer with a Status, and the server lives on", () => {
  const { codes, findings } = runCampaign(20_261_120, REQUESTS);
  expect(findings).toEqual([]);
  const deep = [...codes].filter(([code]) => (code >= 200 && code < 300) || code === 409 || code === 422);
  const reached = deep.reduce((sum, [, times]) => sum + times, 0);
  // Half of all would say little if most of them were turned away at the door.
  expect(reached).toBeGreaterThan(REQUESTS * 0.4);
});

test("no ConfigMap ends the world", () => {
  expect(settingsProblems(20_261_120, 30)).toEqual([]);
});

test("no line that is typed ends the world", () => {
  expect(lineProblems(20_261_120, 400)).toEqual([]);
});

test("no line of git ends the world", () => {
  expect(gitLineProblems(20_261_230, 100)).toEqual([]);
});

test("no line of flux ends the world", () => {
  expect(fluxLineProblems(20_261_230, 50)).toEqual([]);
});
