import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { advance, boot, workers } from "../../../engine/index.ts";
import { editOf } from "./edits.ts";
import { lineOf, type Outcome, outcomesOf, simulatedKubectl } from "./outcomes.ts";

const base = advance(boot(workers(1), { seed: 1 }), { for: 5000 });
const recorded = readFileSync(join(import.meta.dirname, "recording.txt"), "utf8").match(/^edit-.*/gm) ?? [];
const BATCH = 100;

describe("generated edits", () => {
  test("at least 500 are recorded", () => expect(recorded.length).toBeGreaterThanOrEqual(500));

  test.each(Array.from({ length: recorded.length / BATCH }, (_, batch) => batch * BATCH))(
    "those from %i give the result of the real kubectl and API server",
    (first) => {
      const edits = Array.from({ length: BATCH }, (_, index) => editOf(first + index));
      expect(outcomesOf(edits, simulatedKubectl(base)).map(lineOf)).toEqual(recorded.slice(first, first + BATCH));
    },
  );

  test("applying B over A gives the object that B alone gives", () => {
    // A Pod refuses most edits, and a real kubectl fails this property where a merge key repeats.
    const edits = Array.from({ length: 200 }, (_, index) => editOf(10_000 + index)).filter(
      ({ before, drifted, hasDuplicates }) => before["kind"] !== "Pod" && drifted === undefined && !hasDuplicates,
    );
    const edited = outcomesOf(edits, simulatedKubectl(base));
    const fresh = outcomesOf(
      edits.map((edit) => ({ ...edit, before: edit.after })),
      simulatedKubectl(base),
    );
    expect(edits.length).toBeGreaterThan(90);
    expect(edited.filter(({ verb }) => verb === "refused")).toEqual([]);
    expect(edited.map(withoutHistory)).toEqual(fresh.map(withoutHistory));
  });
});

/** In a real cluster too, the default pull policy is that of the first image, and finalizers may keep their old order. */
function withoutHistory({ object }: Outcome): unknown {
  return JSON.parse(JSON.stringify(object), (key, value: unknown) => {
    if (key === "finalizers") return (value as readonly string[]).toSorted();
    return key === "imagePullPolicy" ? undefined : value;
  });
}
