// The series of eight chapters must change nothing for a class that began with release 0.7.0.
import { expect, test } from "vitest";
import { idsExpectedBy } from "../../src/cli/grade/chosen-labs.ts";
import { levelsNamed } from "../../src/cli/input/series-named.ts";
import chapters from "../released/lessons-0.7.0.json" with { type: "json" };

test.each(Object.entries(chapters))(
  "%s requires its released finales of a class without a lock file, and no new level",
  (chapter, lessons) => {
    const named = idsExpectedBy(chapter, []);
    for (const { id } of levelsNamed(`${chapter}/series`)) expect(named.includes(id), id).toBe(lessons.includes(id));
  },
);
