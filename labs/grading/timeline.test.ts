import { advance, digest, type World } from "@workbook/engine";
import { expect, test } from "vitest";
import { loadFixtureLab } from "../../test/parity/verdicts/fixture-labs.ts";
import { drawParameters } from "./draw.ts";
import { begin, givenBy } from "./grade.ts";
import { labOf } from "../index.ts";
import type { Lab, Move } from "../model/lab.ts";
import { type ScheduleContext, runSchedule } from "./schedule.ts";
import { advanceCached, moved } from "./timeline.ts";

function givenOf(lab: Lab): ScheduleContext {
  return givenBy(begin(lab, lab.solution, { seed: lab.seed, count: 1 }));
}

const given = givenOf(labOf("probes/database-down")!);

/** The same world, of which no future is known. */
function copyOf(world: World): World {
  return { ...world };
}

test.each([
  ["faults come at other times", given],
  ["the same Pods are written in another order", givenOf(labOf("controllers/who-owns-this-field")!)],
  ["proxies are late by different times", givenOf(loadFixtureLab("termination/zero-lost-requests").lab)],
])("a schedule ends in the same world, whatever was run before it: %s", (_, before) => {
  const { lab } = before;
  for (const number of [5, 3, 4, 3, 0]) {
    const drawn = drawParameters(lab, lab.seed, number);
    const shared = runSchedule(before, drawn);
    const alone = runSchedule({ ...before, before: copyOf(before.before) }, drawn);
    expect(digest(shared.evidence.world)).toBe(digest(alone.evidence.world));
    expect([shared.judgements, shared.events]).toEqual([alone.judgements, alone.events]);
  }
});

test("what schedules have in common happens once", () => {
  const move: Move = { atMillis: 0, steps: [{ kind: "outside", name: "database", condition: "down" }] };
  const reached = (from: World): World => {
    const down = moved(advanceCached(from, from.simulation.now + 5000), move);
    return advanceCached(down, down.simulation.now + 5000);
  };
  expect(reached(given.before)).toBe(reached(given.before));
  expect(reached(copyOf(given.before))).not.toBe(reached(given.before));
});

test("moments may be asked for in any order", () => {
  const world = copyOf(given.before);
  const { now } = world.simulation;
  for (const millis of [30_000, 10_000, 20_000, 25_000, 0, 30_000])
    expect(digest(advanceCached(world, now + millis))).toBe(digest(advance(world, { for: millis })));
});
