import { expect, test } from "vitest";
import { faultIn, say } from "../../sketch/reading.ts";
import { databaseRows } from "./database-rows.ts";
import type { Day } from "./day.ts";

const evicted = { program: "database", from: 0, exit: { at: 3000 }, podSpec: {} };
const replacement = { program: "database", from: 9000, podSpec: {} };

function notesOf(changes: object) {
  const day: unknown = { from: 0, to: 20_000, drainedAt: 2000, harm: { visits: true }, deletedClaims: [], ...changes };
  return databaseRows(day as Day).flatMap(({ notes }) => notes);
}

test("a drain that customers notice marks the time without a database", () => {
  const lives = [evicted, replacement];
  expect(notesOf({ lives })).toEqual([faultIn({ from: 3000, to: 9000 }, say("podEvicted"))]);
  expect(notesOf({ lives: [evicted] })).toMatchObject([{ to: 20_000 }]);
  expect(notesOf({ lives, harm: {} })).toEqual([]);
  expect(notesOf({ lives, drainedAt: undefined })).toEqual([]);
});
