import { expect, test, vi } from "vitest";
import { noProgress, type Progress } from "../../../runtime/storage/progress.ts";
import { chapters } from "../../../ui/contents/contents.ts";
import { course } from "../../../ui/contents/course.ts";
import { SUBJECTS } from "../../../ui/contents/subjects.ts";
import { mapSubject } from "./stops.ts";

vi.mock(
  "@generated/workbook/default/book.json",
  async () => (await import("../../../../test/site/generated-data.ts")).book,
);
vi.mock(
  "@generated/workbook/default/labs.json",
  async () => (await import("../../../../test/site/generated-data.ts")).course,
);
vi.mock(
  "@generated/workbook/default/questions.json",
  async () => (await import("../../../../test/site/generated-data.ts")).questions,
);
vi.mock("@generated/workbook/default/rules.json", async () =>
  (await import("../../../../test/site/generated-data.ts")).loadRules(),
);

const WORK = { version: 1, points: 1, maxPoints: 1, attempts: 1, hints: 0, files: {}, answers: {}, savedAt: 1 };

function withWork(passed: Readonly<Record<string, boolean>>): Progress {
  const labs = Object.entries(passed).map(([id, isPassed]) => [id, { ...WORK, passed: isPassed }]);
  return { ...noProgress, labs: Object.fromEntries(labs) };
}

function mapOf(progress: Progress, subject: string) {
  return mapSubject(
    progress,
    chapters.find(({ id }) => id === subject)!,
  );
}

function levelsOf(subject: string): readonly string[] {
  return course.labs.filter(({ level }) => level?.series === subject).map(({ id }) => id);
}

test.each(SUBJECTS)("each level of %s is on the map, and leaves a rule that asks nothing", (subject) => {
  const ids = levelsOf(subject);
  const { levels, stops, result } = mapOf(withWork(Object.fromEntries(ids.map((id) => [id, true]))), subject);
  expect(levels.map(({ number, path }) => [number, path])).toEqual(
    ids.map((id, index) => [index + 1, `/${subject}/?lab=${id}`]),
  );
  for (const { rule } of levels)
    expect(rule).toEqual({ term: expect.any(String), rule: expect.stringMatching(/[^?]$/) });
  expect({ done: stops.filter(({ isDone }) => isDone).length, of: stops.length }).toEqual({
    done: result.done,
    of: result.of,
  });
});

test("a level that is untouched, failed or skipped does not give its rule away", () => {
  const ids = levelsOf("etcd");
  const progress = { ...withWork({ [ids[0]]: false, [ids.at(-1)!]: true }), completed: ["etcd"] };
  const kept = mapOf(progress, "etcd").levels.filter(({ isDone, rule }) => isDone || rule !== undefined);
  expect(kept).toMatchObject([{ number: ids.length, isFinale: true, rule: { term: "Odd member count" } }]);
});

test("the last stop is the quiz, which is done once every question is right", () => {
  const quizAfter = (questions: readonly string[]) => {
    const items = Object.fromEntries(
      questions.map((id) => [id, [{ at: 1, isRight: true, isFirst: true, hash: null }]]),
    );
    return mapOf({ ...noProgress, items }, "etcd").stops.at(-1);
  };
  expect(quizAfter(course.questions["etcd"].slice(1))).toEqual({ kind: "quiz", path: "/etcd/#quiz", isDone: false });
  expect(quizAfter(course.questions["etcd"])?.isDone).toBe(true);
});
