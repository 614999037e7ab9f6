// Follows every "?" in a lab's picture.
import { notSimulatedSince, type World } from "@workbook/engine";
import type { Lab } from "@workbook/labs";
import { listFacts } from "../../src/pictures/drawings/reading/facts.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import type { LabDrawing, Sighting } from "../../src/runtime/protocol/lab-picture.ts";
import { sightingOf } from "./drawn-after.ts";

/** The commands that a drawing offers. */
export function looksIn(drawing: LabDrawing | undefined): readonly string[] {
  const looks = new Set<string>();
  JSON.stringify(drawing, (key, value: unknown) => {
    if (key === "uncoveredBy") looks.add(String(value));
    return value;
  });
  return [...looks];
}

/** Each offered command must run and uncover its "?", which neither a failed run nor an irrelevant command may do. */
export function coverProblems(lab: Lab, start: World, opening: LabDrawing | undefined): readonly string[] {
  if (typeof lab.picture !== "object") return [];
  const { facts = {} } = lab.picture;
  const irrelevant = ["kubectl version --client", "date", `echo '${JSON.stringify(facts).replaceAll("'", "")}'`].map(
    (command) => sightingOf(start, command, lab),
  );
  const lost = looksIn(liveDrawing(lab, [start])).filter((look) => opening && !looksIn(opening).includes(look));
  return [
    ...listFacts(start, lab.picture).flatMap(({ id, look, isShownBy }) => {
      if (id === undefined) return `the drawing offers "${look}" by default, in place of a fact`;
      if (facts[id]?.lacks === undefined && !isShownBy(sightingOf(start, look, lab)))
        return `"${look}" does not read the source of ${id}`;
      return irrelevant.some(isShownBy) ? `an irrelevant command shows ${id}` : [];
    }),
    ...lost.map((look) => `a failed run uncovers "${look}"`),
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
    const sighting = sightingOf(now, command, lab);
    const { world, output } = sighting;
    if (notSimulatedSince(now, world).length > 0 || /command not found/.test(output))
      problems.push(`"${command}" does not run: ${output}`);
    seen.push(sighting);
    const left = looksAfter(seen);
    if (left.includes(command)) problems.push(`"${command}" uncovers nothing: ${output}`);
    for (const look of left) offered.add(look);
  }
  return problems;
}
