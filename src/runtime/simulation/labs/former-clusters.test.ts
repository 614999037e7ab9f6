import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { ENGINE_VERSION } from "@workbook/engine";
import { expect, test } from "vitest";
import { top } from "../../../../test/structure/tree.ts";
import { type LabMoment, MOMENT_SCHEMA } from "../../protocol/moment.ts";
import { playgroundOf } from "../../protocol/playground.ts";
import { readPages } from "../../../tools/site-data/book.ts";
import { findLab } from "./labs.ts";

const directory = join(top, "test/released/chapter-clusters");
const earlier = readdirSync(directory)
  .filter((name) => name.endsWith(".txt"))
  .map((name) => basename(name, ".txt"))
  .filter((release) => release !== ENGINE_VERSION);

/** Each chapter with a hash of the topology in which such a moment is replayed. */
function listTopologies(chapters: readonly string[], stored: Partial<LabMoment>): string {
  const lines = chapters.map((chapter) => {
    const lab = playgroundOf(chapter);
    const moment: LabMoment = {
      schema: MOMENT_SCHEMA,
      lab,
      version: 1,
      inputs: [],
      typed: [],
      steps: 0,
      now: 0,
      ...stored,
    };
    const hash = createHash("sha256").update(JSON.stringify(findLab(lab, moment).cluster));
    return `${chapter} ${hash.digest("hex").slice(0, 8)}\n`;
  });
  return lines.join("");
}

test.each(earlier)("a chapter's cluster from %s keeps its topology, also when it is saved again", (release) => {
  const recorded = readFileSync(join(directory, `${release}.txt`), "utf8");
  const chapters = recorded.match(/^\S+/gm) ?? [];
  expect(listTopologies(chapters, { engineVersion: release })).toBe(recorded);
  expect(listTopologies(chapters, { engineVersion: ENGINE_VERSION, startedIn: release })).toBe(recorded);
});

test("the topologies of this release are recorded", async () => {
  const chapters = readPages(top).flatMap(({ id, merged }) => [id, ...merged.map((chapter) => chapter.id)]);
  const topologies = listTopologies(chapters.toSorted(), { engineVersion: ENGINE_VERSION });
  await expect(topologies).toMatchFileSnapshot(join(directory, `${ENGINE_VERSION}.txt`));
});
