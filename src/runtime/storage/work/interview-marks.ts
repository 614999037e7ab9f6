// Marks on interview questions are stored like answers to a quiz question, so they are scheduled, merged and exported alike.
// A question whose answer has points gets a mark for each point, and any other gets one as a whole.
import { type AnswerRecord, dateAfter, mergeAnswers, mergeSittings, type Progress, type Sitting } from "../progress.ts";
import { type QuestionVersion, withAnswer } from "./quiz-progress.ts";

export type InterviewMark = "knew" | "again";

type Items = Progress["items"];

/** The part of the record from which marks and the review follow. */
export type Answered = Pick<Progress, "items" | "sittings">;

/** The hash is constant, because there is no answer key whose change would invalidate a mark. */
export function interviewVersionOf(question: string): QuestionVersion & { readonly hash: string } {
  return { id: `interview/${question}`, hash: "self-marked" };
}

/** A point is marked like a question with this id. */
export function pointIdOf(question: string, point: string): string {
  return `${question}.${point}`;
}

export function withInterviewMark(progress: Progress, question: string, mark: InterviewMark, now: number): Progress {
  const at = dateAfter(marksOn(progress, question).at(-1)?.at, now);
  return withAnswer(progress, interviewVersionOf(question), { at, isRight: mark === "knew" }, "review");
}

/** The marks on a question or a point, oldest first. */
export function marksOn(progress: Progress, question: string): readonly AnswerRecord[] {
  return currentItems(progress)[interviewVersionOf(question).id] ?? [];
}

/** The latest mark. A question with points is known if all of them are. */
export function interviewMarkOf(progress: Progress, question: string): InterviewMark | undefined {
  const { id } = interviewVersionOf(question);
  const marks = Object.entries(currentItems(progress)).filter(
    ([other]) => other === id || questionOfPoint(other) === id,
  );
  if (marks.length === 0) return undefined;
  return marks.every(([, answers]) => isKnown(answers)) ? "knew" : "again";
}

/** The ids of the items whose latest answer was wrong. */
export function missedItemsOf(progress: Progress): readonly string[] {
  return Object.entries(currentItems(progress)).flatMap(([id, answers]) => (isKnown(answers) ? [] : [id]));
}

/** The items that the review schedules, which are all but the points that were never missed. */
export function reviewedItems(progress: Answered): Items {
  return Object.fromEntries(
    Object.entries(currentItems(progress)).filter(
      ([id, answers]) => questionOfPoint(id) === undefined || answers.some(({ isRight }) => !isRight),
    ),
  );
}

export interface Ticks extends Pick<Sitting, "points" | "isSaved"> {
  /** The sitting that a change corrects. Without one, a change begins another. */
  readonly begunAt: number | undefined;
}

/** What the points of a question show: the latest sitting, or else, if the review has asked them since, their latest marks. */
export function ticksOf(progress: Progress, question: string, points: readonly string[]): Ticks {
  const sitting = progress.sittings[question]?.at(-1);
  const latest = points.map((point) => marksOn(progress, pointIdOf(question, point)).at(-1));
  const isCurrent = sitting !== undefined && latest.every((mark) => (mark?.at ?? 0) <= sitting.at);
  const ticked = points.map(
    (point, index) =>
      [point, (isCurrent ? sitting.points[point] : undefined) ?? latest[index]?.isRight ?? false] as const,
  );
  return {
    points: Object.fromEntries(ticked),
    isSaved: isCurrent ? sitting.isSaved : latest.every((mark) => mark !== undefined),
    begunAt: isCurrent ? sitting.begunAt : undefined,
  };
}

export function withTicks(
  progress: Progress,
  question: string,
  { begunAt, points, isSaved }: Ticks,
  now: number,
): Progress {
  const before = progress.sittings[question] ?? [];
  const marks = Object.keys(points).flatMap((point) => marksOn(progress, pointIdOf(question, point)));
  const at = [...before, ...marks].reduce((date, earlier) => dateAfter(earlier.at, date), now);
  const sittings = mergeSittings(before, [{ begunAt: begunAt ?? at, at, points, isSaved }]);
  return { ...progress, sittings: { ...progress.sittings, [question]: sittings } };
}

const derived = new WeakMap<Answered, Items>();

/** The stored answers, and the marks that the sittings give. A mark on a whole question counts until its points have any. */
function currentItems(progress: Answered): Items {
  const known = derived.get(progress);
  if (known !== undefined) return known;
  const all = { ...progress.items };
  for (const [question, sittings] of Object.entries(progress.sittings))
    for (const { at, points } of sittings.filter(counts))
      for (const [point, isRight] of Object.entries(points)) {
        const { id, hash } = interviewVersionOf(pointIdOf(question, point));
        all[id] = mergeAnswers(all[id] ?? [], [{ at, isRight, isFirst: false, hash }]);
      }
  const ticked = new Set(Object.keys(all).map(questionOfPoint));
  const items = Object.fromEntries(Object.entries(all).filter(([id]) => !ticked.has(id)));
  derived.set(progress, items);
  return items;
}

/** Someone who only reads has no ticks, and gets nothing to review. */
function counts({ points, isSaved }: Sitting): boolean {
  return isSaved || Object.values(points).includes(true);
}

function isKnown(answers: readonly AnswerRecord[]): boolean {
  return answers.at(-1)?.isRight === true;
}

/** Undefined if the item is not a point. */
function questionOfPoint(item: string): string | undefined {
  return /^(interview\/[^.]+)\./.exec(item)?.[1];
}
