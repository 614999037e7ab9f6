// A deck is a set of questions that the review asks in rounds: those that are due, or those that the address selects.
import type { Occasion } from "../../../runtime/storage/work/quiz-progress.ts";
import type { ScheduledReview } from "../../../runtime/storage/work/review-queue.ts";
import { course } from "../../../ui/contents/course.ts";
import { interviewQuestions } from "../interview/interview-data.ts";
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
export function interviewDeck(selection: string, scheduled: readonly ScheduledReview[]): Deck | undefined {
  if (selection !== "all" && selection !== "common" && selection !== "missed") return undefined;
  const lasts = new Map(scheduled.map(({ id, last }) => [id, last]));
  const all = [...interviewQuestions.keys()];
  const common = all.filter((id) => interviewQuestions.get(id)?.isCommon === true);
  const missed = all.filter((id) => lasts.get(id) === "wrong");
  const ids = { all, common, missed }[selection];
  const known = ids.filter((id) => lasts.get(id) === "right").length;
  const isMissed = selection === "missed";
  return {
    name: `interview=${selection}`,
    ids,
    occasion: "review",
    isChosen: true,
    caption: isMissed ? reviewText.toRepeat({ count: ids.length }) : reviewText.known({ known, of: ids.length }),
    ending: isMissed ? reviewText.noMisses() : reviewText.allKnown(),
    exit: { to: selection === "common" ? "/questions/?common" : "/questions/", label: reviewText.toList() },
  };
}
