import { expect, test } from "vitest";
import { formatVerdicts, parseVerdicts, reasonsToRaise, type VerdictsFile } from "./verdicts.ts";

const stored: VerdictsFile = {
  version: 2,
  hash: "abc",
  events: ["creates Pod web"],
  verdicts: { reference: "10/10", "blind: Maps 80 → 81": "4/10 port" },
};
const changed = { ...stored.verdicts, "blind: Maps 80 → 81": "6/10 port" };

test("a record survives being written and read", () => {
  expect(parseVerdicts(formatVerdicts(stored))).toEqual(stored);
});

test("a verdict from some of a stage's days says so", () => {
  const text = formatVerdicts({ ...stored, played: { reference: "rush drain" } });
  expect(text).toContain("reference → at most 10/10 (played only: rush drain)\n");
  expect(parseVerdicts(text)).toEqual(stored);
});

test.each<[string, Partial<VerdictsFile>, number | undefined]>([
  ["a new answer", { verdicts: { ...stored.verdicts, "case new": "0/10 port" } }, 2],
  ["a removed answer", { verdicts: { reference: "10/10" } }, 2],
  ["other events", { events: [] }, 2],
  ["any change with a higher version", { version: 3, hash: "new", verdicts: changed }, 2],
  ["any change to a version that is not released", { hash: "new", verdicts: changed }, 1],
  ["any change to a lab that was never released", { hash: "new", verdicts: changed }, undefined],
])("%s is recorded", (_, change, released) => {
  expect(reasonsToRaise(stored, { ...stored, ...change }, released)).toEqual([]);
});

test.each<[string, VerdictsFile | undefined, Partial<VerdictsFile>, string]>([
  ["other points", stored, { verdicts: changed }, "was 4/10 port, is 6/10 port"],
  ["other data", stored, { hash: "new" }, "lock hash"],
  ["a lower version", stored, { version: 1 }, "below the released"],
  ["a deleted record", undefined, {}, "missing"],
  ["a return from a higher version", { ...stored, version: 3 }, {}, "missing"],
])("a released version is not recorded with %s", (_, old, change, reason) => {
  expect(reasonsToRaise(old, { ...stored, ...change }, 2)).toEqual([expect.stringContaining(reason)]);
});
