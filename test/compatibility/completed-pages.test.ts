// The upgrade keeps a page complete by the rules of the release in which the work was done, and adds nothing to the count.
import { describe, expect, test, vi } from "vitest";
import { resultOfPage } from "../../src/features/progress/page-result.ts";
import { readBackup } from "../../src/backup/read-backup.ts";
import { noProgress } from "../../src/runtime/storage/progress.ts";
import { currentPageOf } from "../../src/ui/contents/contents.ts";
import { labItems } from "../../src/ui/contents/course.ts";
import { isItemSolved } from "../../src/ui/contents/series.ts";
import required from "../released/required-0.7.0.json" with { type: "json" };
import series080 from "../released/series-0.8.0.json" with { type: "json" };
import series090 from "../released/series-0.9.0.json" with { type: "json" };

vi.mock("@generated/workbook/default/book.json", async () => (await import("../site/generated-data.ts")).book);
vi.mock("@generated/workbook/default/labs.json", async () => (await import("../site/generated-data.ts")).course);
vi.mock(
  "@generated/workbook/default/questions.json",
  async () => (await import("../site/generated-data.ts")).questions,
);

const SOLVED = { version: 1, passed: true, points: 1, maxPoints: 1, attempts: 1, hints: 0, files: {}, answers: {} };
const RIGHT = { isRight: true, wasRightFirst: true, attempts: 1 };
const WRONG = { isRight: false, wasRightFirst: false, attempts: 1 };
const ALL_QUESTIONS = Object.values(required)
  .map(({ questions }) => questions)
  .join(" ");
const AFTER_ALL_RELEASES = Date.parse("2027-02-01");

/** Every other question of release 0.7.0 was answered wrongly. */
function importOld({ labs = "", questions = "", version = 1, savedAt = AFTER_ALL_RELEASES }) {
  const byId = (ids: string, work: object) =>
    Object.fromEntries((ids.match(/\S+/g) ?? []).map((id) => [id, { ...work, savedAt }]));
  const items = { ...byId(ALL_QUESTIONS, WRONG), ...byId(questions, RIGHT) };
  return readBackup(JSON.stringify({ schema: "workbook.progress/v1", labs: byId(labs, { ...SOLVED, version }), items }))
    .backup;
}

const labsOn = (page: string) => labItems.filter((lab) => lab.page === page);
const resultAfter = (page: string, work: Parameters<typeof importOld>[0]) =>
  resultOfPage(importOld(work), page, labsOn(page));

test("the finale of the packet completes its chapter in the version of 0.9.0, which had no quiz, and counts as one", () => {
  const labs = "packet/whole-trip";
  expect(resultAfter("packet", { labs, version: 1 })).toMatchObject({ isComplete: true, done: 1 });
  expect(resultAfter("packet", { labs, version: 2 })).toMatchObject({ isComplete: false, done: 1 });
  expect(resultAfter("packet", { labs: "packet/way-in" }).isComplete).toBe(false);
});

test("labs alone complete a chapter only if they date from a release that asked for no quiz", () => {
  const { labs } = required["first-steps"];
  expect(resultAfter("first-steps", { labs, savedAt: Date.parse("2026-12-30") }).isComplete).toBe(true);
  expect(resultAfter("first-steps", { labs }).isComplete).toBe(false);
});

test("work in today's format is not judged by older rules", () => {
  const labs = { "packet/whole-trip": { ...SOLVED, savedAt: 1 } };
  expect(readBackup(JSON.stringify({ ...noProgress, labs })).backup.completed).toEqual([]);
});

test.each([series080, series090].flatMap(Object.entries))(
  "the series %s stays complete after its finale",
  (series, names) => {
    const item = labsOn(series).find(({ level }) => level?.series === series)!;
    const levels = names.split(" ").map((name) => `${series}/${name}`);
    expect(isItemSolved(importOld({ labs: levels.at(-1) }), item)).toBe(true);
    expect(isItemSolved(importOld({ labs: levels.slice(0, -1).join(" ") }), item)).toBe(false);
  },
);

test("a retired finale completes its series, but is not counted as today's", () => {
  expect(importOld({ labs: "termination/zero-lost-requests" }).completed).toEqual(["termination/series"]);
  expect(resultAfter("termination", { labs: "termination/zero-lost-requests" }).done).toBe(0);
});

describe.each(Object.entries(required).filter(([page]) => currentPageOf(page)?.id === page))("%s", (page, work) => {
  test("is complete after what release 0.7.0 required", () => {
    expect(resultAfter(page, work).isComplete).toBe(true);
  });

  test("is not complete after less", () => {
    expect(resultAfter(page, { ...work, labs: "" }).isComplete).toBe(false);
    if (work.questions !== "") expect(resultAfter(page, { ...work, questions: "" }).isComplete).toBe(false);
  });
});

test.each([
  "kubelet",
  "pod-to-pod-same-node",
  "pod-to-pod-cross-node",
  "pod-to-service",
  "dns",
  "egress",
  "ingress-l4",
  "data-center",
])("what completed %s completes the chapter that took its place", (merged) => {
  const page = currentPageOf(merged)!.id;
  expect(page).not.toBe(merged);
  expect(resultAfter(page, required[merged]).isComplete).toBe(true);
  expect(resultAfter(page, { ...required[merged], labs: "" }).isComplete).toBe(false);
});
