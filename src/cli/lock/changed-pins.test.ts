// A running course after an update of kube-workbook.
import { expect, test, vi } from "vitest";
import { desk } from "../../../test/cli/desk.ts";

// No release has changed a lab's points yet, so this adds a version that had one more check.
vi.mock(import("../pins/released-handouts.ts"), async (importOriginal) => {
  const original = await importOriginal();
  const handoutWithHash = (id: string, hash: unknown) =>
    hash === "with-more-points"
      ? { ...original.handoutWithVersion(id, 1)!, id, hashes: [hash], points: { "no-lost": 1, removed: 3 } }
      : original.handoutWithHash(id, hash);
  return { ...original, handoutWithHash };
});

/** As release 0.9.0 pinned them. */
const PINS = { "termination/save-the-requests": "dae277d449004c78", "termination/get-it-killed": "56a4a602ce21bb59" };
const LEVELS = Object.keys(PINS);

test("released pins with the same points are graded with one notice, and their file stays as it is", async () => {
  const { run, grade, read, editLock } = desk();
  await run(`start ${LEVELS.join(" ")} --assignment week --solution`);
  editLock("week", { labs: PINS });
  const before = read("week/workbook.lock.json");
  const { code, error } = await grade("week --locked week/workbook.lock.json");
  expect([code, error]).toEqual([0, expect.stringMatching(/^workbook: .*earlier versions of 2 labs.*\n$/)]);
  expect(read("week/workbook.lock.json")).toBe(before);
});

test.each([
  { id: LEVELS[0], hash: "0".repeat(16), cause: "does not know" },
  { id: LEVELS[0], hash: "with-more-points", cause: "changed the points" },
])("a refusal that says '$cause' names its cure in every report for GitHub", async ({ id, hash, cause }) => {
  const { run, read, editLock } = desk();
  await run(`start ${id} --assignment week`);
  editLock("week", { labs: { [id]: hash } });
  const line = "grade week --reporter markdown=summary --reporter github=annotations --reporter github-output=outputs";
  const { code, error } = await run(line);
  expect([code, read("outputs")]).toEqual([2, expect.stringContaining("passed=false")]);
  for (const text of [error, read("summary"), read("annotations")])
    expect(text).toMatch(new RegExp(`${cause}.*workbook lock week/workbook`));
  await run("lock week/workbook.lock.json");
  expect((await run(line)).code).toBe(1);
});

test.each([
  [{}, ["ada", "ben"]],
  [{ zeroUntouched: true }, ["ben"]],
  [{ zeroUntilGoal: true }, []],
  [{ scoring: 2 }, []],
])("with %j in the lock file, the lowered scores of %j are named", async (settings, names) => {
  const { run, grade, copy, edit, editLock } = desk();
  await run(`start ${LEVELS[0]} --assignment week --weight ${LEVELS[0]}=10`);
  editLock("week", { scoring: undefined, ...settings });
  for (const name of ["ada", "ben"]) copy("week", `class/${name}`);
  edit(`class/ben/${LEVELS[0]}/web.yaml`, /^spec:/m, "spec:\n  terminationGracePeriodSeconds: 31");
  const { points, error } = await grade("class --class --locked week/workbook.lock.json");
  expect(points).toBe(0);
  expect(error.match(/\w+(?=: \S+ earns 0 points instead of 5)/g) ?? []).toEqual(names);
});
