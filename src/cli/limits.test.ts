import { expect, test } from "vitest";
import { cpuSecondsFor, cpuSecondsForScript } from "./limits.ts";

test("a right answer has time for its schedules on a slow machine too", () => {
  expect([1, 100, 1000].map(cpuSecondsFor)).toEqual([6, 15, 105]);
});

test("a long session gets time for its commands and pauses, up to a limit", () => {
  const scripts = [["ls"], Array.from({ length: 2000 }, () => "ls"), ["sleep 600.0"], ["sleep 999999999.0"]];
  expect(scripts.map(cpuSecondsForScript)).toEqual([0, 100, 2, 300]);
});
