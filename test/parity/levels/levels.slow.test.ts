// The levels' verdicts against those of real nodes, which record.ts has written.
import { readFileSync } from "node:fs";
import { labs } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { pinOf, readRecording, simulatedFailures, TIMED_ROUNDS } from "./recording.ts";
import { digestOf, readPlays, scriptOf } from "./script.ts";

const levels = labs.flatMap(({ id, level }) => (level === undefined ? [] : id)).toSorted();
const plays = readPlays();
const recorded = levels.filter((id) => readRecording(id) !== undefined);

test("each level has either a recording or a reason in unrecorded.yaml", () => {
  const groups = parse(readFileSync(new URL("./unrecorded.yaml", import.meta.url), "utf8"));
  for (const { reason } of groups) expect(reason).toMatch(/\w.*\.$/);
  const listed = groups.flatMap((group) => group.levels);
  expect(listed.toSorted()).toEqual(levels.filter((id) => !recorded.includes(id)));
});

test.each([...plays].filter(([id]) => !recorded.includes(id)))("%s is ready to be recorded", (id, play) => {
  expect(Object.keys(scriptOf(id, play).checks)).not.toEqual([]);
});

describe.each(recorded)("%s on real nodes", (id) => {
  const { pin, digest, runs } = readRecording(id)!;
  const play = plays.get(id)!;

  test("has not changed since", () => {
    const cure = `Record it again: node test/parity/levels/record.ts ${play.isTimed ? "--timed " : ""}${id}`;
    expect({ pin, digest }, cure).toEqual({ pin: pinOf(id), digest: digestOf(scriptOf(id, play)) });
  });

  test("has played the starter, a wrong answer and the reference", () => {
    const round = ["starter", `case ${play.wrong}`, "reference"];
    const rounds = Array.from({ length: play.isTimed ? TIMED_ROUNDS : 1 }, () => round);
    expect(runs.map(({ answer }) => answer)).toEqual(rounds.flat());
  });

  test.each(runs)("$answer fails the same checks as in the simulation", (run) => {
    expect(run.fails).toEqual(simulatedFailures(id, run));
  });
});
