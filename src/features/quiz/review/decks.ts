// A deck is a set of questions that the review asks in rounds: those that are due, or those that the address selects.
import type { Progress } from "../../../runtime/storage/progress.ts";
import { interviewMarkOf, interviewVersionOf, missedItemsOf } from "../../../runtime/storage/work/interview-marks.ts";
import type { Occasion } from "../../../runtime/storage/work/quiz-progress.ts";
import type { ScheduledReview } from "../../../runtime/storage/work/review-queue.ts";
import { LAB_INDEX_PATH } from "../../../ui/contents/book.ts";
import { currentPageOf } from "../../../ui/contents/contents.ts";
import { course, furtherQuestionsOf } from "../../../ui/contents/course.ts";
import { interviewQuestions, pointCards, subjectQuestions } from "../interview/interview-data.ts";
import { questionIndex } from "../question-index.ts";
import { quizText } from "../text/quiz.ts";
import { reviewText } from "../text/review.ts";

export interface Deck {
  readonly name: string;
  readonly ids: readonly string[];
  readonly occasion: Occasion;
  /** A deck that the learner has chosen is shuffled, takes the focus, and shows its exit throughout. */
  readonly isChosen: boolean;
  readonly caption: string;
  /** What to say once no question is left. */
  readonly ending: string;
  readonly exit: {
    readonly to: string;
    readonly label: string;
  };
}

export function dueDeck(scheduled: readonly ScheduledReview[], now: number): Deck {
  const ids = scheduled.filter(({ dueAt }) => dueAt <= now).map(({ id }) => id);
  const [next] = scheduled;
  const dates = new Intl.DateTimeFormat(document.documentElement.lang, { dateStyle: "long" });
  return {
    name: "due",
    ids,
    occasion: "review",
    isChosen: false,
    caption: reviewText.due({ count: ids.length }),
    ending: next === undefined ? reviewText.empty() : reviewText.nextDue({ date: dates.format(next.dueAt) }),
    exit: { to: "/map/", label: quizText.toMap() },
  };
}

/** Those of a quiz's mistakes that are still to be corrected. Undefined if the book has none of the questions. */
export function missedDeck(missed: readonly string[], scheduled: readonly ScheduledReview[]): Deck | undefined {
  const known = missed.find((id) => Object.hasOwn(questionIndex, id));
  const page = currentPageOf(questionIndex[known ?? ""]?.page ?? "");
  if (known === undefined || page === undefined) return undefined;
  const ids = scheduled.filter(({ id, last }) => last === "wrong" && missed.includes(id)).map(({ id }) => id);
  const isFurther = furtherQuestionsOf(page.id).includes(known);
  return {
    name: `missed=${missed.join(",")}`,
    ids,
    occasion: "review",
    isChosen: true,
    caption: reviewText.toCorrect({ count: ids.length }),
    ending: reviewText.allCorrected(),
    exit: { to: isFurther ? `${LAB_INDEX_PATH}#quiz-${known}` : `${page.path}#quiz`, label: reviewText.toQuiz() },
  };
}

export function cramDeck(pages: readonly string[]): Deck {
  const ids = pages.flatMap((page) => course.questions[page] ?? []);
  return {
    name: `chapters=${pages.join(",")}`,
    ids,
    occasion: "practice",
    isChosen: true,
    caption: reviewText.cramming({ count: ids.length }),
    ending: reviewText.crammed(),
    exit: { to: "/review/", label: reviewText.stopCramming() },
  };
}

/** Undefined if there is no such selection. */
export function interviewDeck(selection: string, progress: Progress): Deck | undefined {
  if (selection !== "all" && selection !== "subjects" && selection !== "common" && selection !== "missed")
    return undefined;
  const isMissed = selection === "missed";
  const all = [...interviewQuestions.values()];
  const common = all.filter(({ isCommon }) => isCommon === true);
  const questions = isMissed ? [] : { all, subjects: subjectQuestions, common }[selection];
  const known = questions.filter(({ id }) => interviewMarkOf(progress, id) === "knew").length;
  const ids = isMissed
    ? missedItemsOf(progress).filter((id) => interviewQuestions.has(id) || pointCards.has(id))
    : questions.map(({ id }) => interviewVersionOf(id).id);
  return {
    name: `interview=${selection}`,
    ids,
    occasion: "review",
    isChosen: true,
    caption: isMissed ? reviewText.toRepeat({ count: ids.length }) : reviewText.known({ known, of: ids.length }),
    ending: isMissed ? reviewText.noMisses() : reviewText.allKnown(),
    exit: {
      to: isMissed || selection === "all" ? "/questions/" : `/questions/?${selection}`,
      label: reviewText.toList(),
    },
  };
}

/** A question whose points are ticked has no date, because its missed points have theirs. A round still needs to know how it went. */
export function withTickedQuestions(
  scheduled: readonly ScheduledReview[],
  progress: Progress,
): readonly ScheduledReview[] {
  const ticked = subjectQuestions.flatMap((question): ScheduledReview[] => {
    const { id } = interviewVersionOf(question.id);
    const mark = interviewMarkOf(progress, question.id);
    if (mark === undefined || scheduled.some((other) => other.id === id)) return [];
    const isKnown = mark === "knew";
    return [{ id, dueAt: isKnown ? Infinity : 0, intervalDays: 0, last: isKnown ? "right" : "wrong" }];
  });
  return [...scheduled, ...ticked];
}
