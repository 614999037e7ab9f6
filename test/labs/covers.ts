// Follows every "?" in a lab's picture.
import { exec, notSimulatedSince, type World } from "@workbook/engine";
import type { Lab } from "@workbook/labs";
import { drawRun, readerOf } from "../../src/pictures/drawings/read.ts";
import { countCovers, createSight } from "../../src/pictures/drawings/reading/sight.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import type { LabDrawing, Sighting } from "../../src/runtime/protocol/lab-picture.ts";

/** The commands that a drawing offers. */
export function looksIn(drawing: LabDrawing | undefined): readonly string[] {
  return [...countCovers(drawing).keys()];
}

/** Each offered command must run and uncover its "?", which neither a failed run nor an irrelevant command may do. */
export function coverProblems(lab: Lab, start: World): readonly string[] {
  const looksAfter = (seen: readonly Sighting[]): readonly string[] => looksIn(liveDrawing(lab, [start], seen));
  const first = looksAfter([]);
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture, lab.testDays) : undefined;
  if (first.length === 0 || reader === undefined) return [];
  const lostBy = (cause: string, left: readonly string[]): readonly string[] =>
    first.filter((look) => !left.includes(look)).map((look) => `${cause} uncovers "${look}"`);
  const run = { start, world: start, worlds: [start, start], moment: "failed", hasSeen: createSight([]) } as const;
  const irrelevant = ["kubectl version --client", "date"].map((command) => ({
    command,
    output: exec(start, command).terminal,
  }));
  return [
    ...lostBy("a failed run", looksIn(drawRun(reader, run))),
    ...lostBy("an irrelevant command", looksAfter(irrelevant)),
    ...followCovers(lab, start, start),
  ];
}

/** Runs the command of each "?" in the picture of `now`, and those of the ones that appear after it. */
export function followCovers(lab: Lab, start: World, now: World): readonly string[] {
  const worlds = [...new Set([start, now])];
  const looksAfter = (seen: readonly Sighting[]): readonly string[] => looksIn(liveDrawing(lab, worlds, seen));
  const problems: string[] = [];
  const seen: Sighting[] = [];
  const offered = new Set(looksAfter([]));
  for (const command of offered) {
    const { world, terminal: output } = exec(now, command);
    if (notSimulatedSince(now, world).length > 0 || /command not found/.test(output))
      problems.push(`"${command}" does not run: ${output}`);
    seen.push({ command, output });
    const left = looksAfter(seen);
    if (left.includes(command)) problems.push(`"${command}" uncovers nothing: ${output}`);
    for (const look of left) offered.add(look);
  }
  return problems;
}
