import { readFileSync } from "node:fs";
import { boot, exec, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import { entryOf, readLines } from "./lines.ts";

const recording = readFileSync(new URL("./recording.txt", import.meta.url), "utf8");
// A terminal overwrites the progress of a rebase, which the simulation leaves out.
const recorded = recording
  .replaceAll(/(?:Rebasing \S+\r)*\r +\r/g, "")
  .split(/^(?=\$ )/m)
  .slice(1);

test("every line prints what the real Git prints, on the same stream and with the same exit code", () => {
  const lines = readLines();
  let world = boot(workers(1), { seed: 1 });
  for (const [index, line] of lines.entries()) {
    const done = exec(world, line);
    world = done.world;
    expect.soft(entryOf(line, done)).toBe(recorded[index]);
  }
  expect(recorded).toHaveLength(lines.length);
});
