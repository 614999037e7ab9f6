import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { dueCauses, withCauses } from "../../../kinds/incident/incident-attempt.ts";
import { withWork } from "../lab-versions.ts";
import { type AnswerRecord, mergeProgress, noProgress } from "../progress.ts";
import { withAnswer } from "./quiz-progress.ts";
import { createSchedule, reviewOrder } from "./review-queue.ts";

const DAY = 86_400_000;
const schedule = await createSchedule();

beforeEach(() => void vi.stubEnv("TZ", "UTC"));
afterEach(() => void vi.unstubAllEnvs());

const on = (day: number, isRight: boolean): AnswerRecord => ({ at: day * DAY, isRight, isFirst: false, hash: "h" });

test("mistakes come first, then what is due soonest; changed and removed questions are left out", () => {
  const items = {
    late: [on(9, true)],
    early: [on(1, true)],
    wrong: [on(1, false)],
    forgotten: [on(1, true), on(8, false)],
    changed: [{ ...on(1, false), hash: "old" }],
  };
  const hashes = Object.fromEntries(Object.keys(items).map((id) => [id, "h"]));
  const order = reviewOrder({ ...noProgress, items: { ...items, removed: [on(1, false)] } }, hashes, schedule);
  expect(order.map(({ id }) => id)).toEqual(["wrong", "forgotten", "early", "late"]);
});

test("intervals grow with correct answers, and shrink after a wrong one, but not below a day", () => {
  const daysAfter = (...history: readonly AnswerRecord[]): number =>
    (schedule(history) - (history.at(-1)?.at ?? 0)) / DAY;
  const first = daysAfter(on(1, true));
  const second = daysAfter(on(1, true), on(6, true));
  expect(first).toBeGreaterThan(2);
  expect(second).toBeGreaterThan(2 * first);
  expect(daysAfter(on(1, true), on(6, false), on(7, true))).toBeLessThan(second);
  expect(schedule([on(1, false), { ...on(1, true), at: DAY + 5000 }])).toBe(2 * DAY);
});

describe.each(["Asia/Shanghai", "America/New_York"])("in %s", (zone) => {
  // New York's clocks change on 14 March and 7 November.
  test.each(["2027-01-09T00:10", "2027-01-09T23:50", "2027-03-13T21:00", "2027-11-07T00:30"])(
    "what was answered at %s is due from the beginning of the day that is shown",
    (time) => {
      vi.stubEnv("TZ", zone);
      const answered = Temporal.PlainDateTime.from(time).toZonedDateTime(zone);
      const right = { ...on(0, true), at: answered.epochMilliseconds };
      const items = { corrected: [{ ...right, at: right.at - 5000, isRight: false }, right], known: [right] };
      const order = reviewOrder({ ...noProgress, items }, { corrected: "h", known: "h" }, schedule);
      expect(order.map(({ intervalDays }) => intervalDays > 1)).toEqual([false, true]);
      for (const { dueAt, intervalDays: days } of order)
        expect(dueAt).toBe(answered.add({ days }).startOfDay().epochMilliseconds);
    },
  );
});

test("a result without a date moves no review", () => {
  expect(schedule([{ at: null, isRight: false }, on(5, true)])).toBe(schedule([on(5, true)]));
});

test.each([true, false])("after the clock is set back, the answer that was given last still decides: %s", (isRight) => {
  const question = { id: "q", hash: "h" };
  const before = withAnswer(noProgress, question, on(5, !isRight), "quiz");
  const merged = mergeProgress(before, withAnswer(before, question, on(4, isRight), "review"));
  expect(reviewOrder(merged, { q: "h" }, schedule).map(({ dueAt }) => dueAt > 5 * DAY)).toEqual([isRight]);
});

test("the same holds for an incident's cause, and for a lab's files", () => {
  const { items } = withCauses(withCauses(noProgress, [1], on(5, false)), [1], on(4, true));
  expect.soft(dueCauses(items, schedule, 4 * DAY)).toEqual([]);
  const lab = { id: "a/b", version: 1, points: 1 };
  const before = withWork(noProgress, lab, { files: { a: "old" }, savedAt: 5 * DAY });
  const after = withWork(before, lab, { files: { a: "new" }, savedAt: 4 * DAY });
  expect(mergeProgress(before, after).labs[lab.id]?.files).toEqual({ a: "new" });
});
