import { describe, expect, test, vi } from "vitest";
import { noProgress, type Progress } from "../../runtime/storage/progress.ts";
import { amountsOf } from "../../ui/contents/amounts.ts";
import { book, chapters } from "../../ui/contents/contents.ts";
import { course, labItems } from "../../ui/contents/course.ts";
import { countPart, partAt } from "./counts.ts";
import { resultOfPage } from "./page-result.ts";
import { findLevelLeftBehind, findResumePoint } from "./resume-point.ts";

vi.mock(
  "@generated/workbook/default/book.json",
  async () => (await import("../../../test/site/generated-data.ts")).book,
);
vi.mock(
  "@generated/workbook/default/labs.json",
  async () => (await import("../../../test/site/generated-data.ts")).course,
);
vi.mock(
  "@generated/workbook/default/questions.json",
  async () => (await import("../../../test/site/generated-data.ts")).questions,
);
vi.mock(
  "@generated/workbook/default/subjects.json",
  async () => (await import("../../../test/site/generated-data.ts")).subjects,
);

const SOLVED = { version: 1, passed: true, points: 1, maxPoints: 1, attempts: 1, hints: 0, files: {}, answers: {} };
const RIGHT = [{ at: 1, isRight: true, isFirst: true, hash: null }];
const etcd = chapters.find(({ id }) => id === "etcd")!;
const levels = course.labs.filter(({ level }) => level?.series === "etcd").map(({ id }) => id);
const subjects = book.parts[1];

/** The labs were solved in this order. */
function after(labs: readonly string[], questions: readonly string[] = []): Progress {
  return {
    ...noProgress,
    labs: Object.fromEntries(labs.map((id, index) => [id, { ...SOLVED, savedAt: index + 1 }])),
    items: Object.fromEntries(questions.map((id) => [id, RIGHT])),
  };
}

function countOf(progress: Progress, chapter: string) {
  return resultOfPage(
    progress,
    chapter,
    labItems.filter(({ page }) => page === chapter),
  );
}

describe("the count of exercises", () => {
  test("has the levels, the required labs and the quiz", () => {
    // Three labs, a stage and the quiz.
    expect(countOf(noProgress, "debugging")).toMatchObject({ done: 0, of: 5 });
    expect(countOf(noProgress, "etcd")).toMatchObject({ done: 0, of: levels.length + 1 });
  });

  test("is above zero in just the chapters that state a time to practice", () => {
    expect(chapters.map(({ id }) => countOf(noProgress, id).of > 0)).toEqual(
      chapters.map((chapter) => amountsOf(chapter).some((amount) => amount.endsWith("min to practice"))),
    );
  });

  test("does not grow when a merged chapter makes its successor complete", () => {
    const progress = { ...noProgress, completed: ["dns"] };
    expect(countOf(progress, "service-discovery")).toMatchObject({ isComplete: true, done: 0 });
    expect(countOf(progress, "in-and-out").isComplete).toBe(false);
  });

  test("grows with each level, and with a whole quiz", () => {
    const quiz = course.questions["etcd"];
    expect(countOf(after(levels.slice(0, 3), quiz.slice(1)), "etcd").done).toBe(3);
    expect(countOf(after(levels.slice(0, 3), quiz), "etcd").done).toBe(4);
  });

  test("leaves out skipped levels, although the finale and the quiz complete the chapter", () => {
    expect(countOf(after(levels.slice(-1), course.questions["etcd"]), "etcd")).toMatchObject({
      done: 2,
      isComplete: true,
    });
    expect(countOf(after(["packet/whole-trip"]), "packet")).toMatchObject({ done: 1, isComplete: false });
  });

  test("tells a quiz's open questions from those that wait in the review", () => {
    const [right, missed, reworded, ...others] = course.questions["etcd"];
    const wrong = { ...RIGHT[0], isRight: false };
    const items = { [right]: RIGHT, [missed]: [wrong], [reworded]: [{ ...wrong, hash: "old" }] };
    expect(countOf({ ...noProgress, items }, "etcd").quiz).toMatchObject({
      right: 1,
      missed: 1,
      open: [reworded, ...others],
    });
  });

  test("of a part leaves out further practice and other parts", () => {
    const progress = after([...levels, "components/modernise", "first-steps/run-a-pod"]);
    const of = subjects.chapters.reduce((sum, { id }) => sum + countOf(noProgress, id).of, 0);
    expect(countPart(progress, subjects)).toEqual({ done: levels.length, of });
  });
});

test.each([
  [undefined, [], "First steps"],
  ["storage", levels, "Keeping data"],
  ["one-goal", [], "How Kubernetes works"],
  ["lvs", levels, "How Kubernetes works"],
])("a learner at the page %s is in one part", (page, solved, title) => {
  expect(partAt(after(solved), page).title).toBe(title);
});

describe("Continue", () => {
  const resume = (solved: readonly string[], lab: string) => findResumePoint(after(solved), { page: "etcd", lab });

  test("leads nowhere before the learner has begun", () => {
    expect(findResumePoint(noProgress, undefined)).toBeUndefined();
    expect(findResumePoint(after(["custom/shop"]), { page: "gone" })).toBeUndefined();
  });

  test("leads to the section, or to the chapter into which its own was merged", () => {
    expect(findResumePoint(after(levels), { page: "etcd", heading: "quiz" })?.path).toBe(`${etcd.path}#quiz`);
    const merged = findResumePoint(noProgress, { page: "one-goal", heading: "summary" });
    expect([merged?.page.id, merged?.path]).toEqual(["components", "/components/"]);
  });

  test.each([
    ["that was left open", [], 2, 3],
    ["after the one that was won", [2, 3], 2, 5],
    ["that was skipped, after the last one", [0, levels.length - 1], levels.length - 1, 2],
  ])("opens the level %s", (_, solved, stoppedAt, level) => {
    const point = resume(
      solved.map((index) => levels[index]),
      levels[stoppedAt],
    );
    expect(point).toEqual({ page: etcd, path: `${etcd.path}?lab=${levels[level - 1]}`, level });
  });

  test("leads to the quiz after a whole series, into the text after a solved lab, and opens an unsolved one", () => {
    expect(resume(levels, "etcd/patch-night")?.path).toBe(`${etcd.path}#quiz`);
    expect(resume(["etcd/other"], "etcd/other")?.path).toBe(`${etcd.path}#lab-etcd-other`);
    expect(resume([], "etcd/other")).toEqual({ page: etcd, path: `${etcd.path}?lab=etcd/other` });
  });

  test("keeps the latest series in reach while the learner reads another chapter, until it is won", () => {
    const leftBehind = (solved: readonly string[], page: string) =>
      findLevelLeftBehind(after(solved), findResumePoint(after(solved), { page }));
    expect(leftBehind([levels[0]], "pods")).toEqual({ page: etcd, path: `${etcd.path}?lab=${levels[1]}`, level: 2 });
    expect(leftBehind([levels[0]], "etcd")).toBeUndefined();
    expect(leftBehind(levels, "pods")).toBeUndefined();
    expect(leftBehind(["first-steps/run-a-pod"], "pods")).toBeUndefined();
  });

  test("follows the latest lab without a place", () => {
    expect(findResumePoint(after(["first-steps/run-a-pod", levels[0], "custom/shop"]), undefined)?.level).toBe(2);
  });
});
