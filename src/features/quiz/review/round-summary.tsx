import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import type { Progress } from "../../../runtime/storage/progress.ts";
import { interviewMarkOf, pointIdOf } from "../../../runtime/storage/work/interview-marks.ts";
import { gap } from "../../../text/join.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import type { RoundState } from "../../../runtime/storage/work/review-rounds.ts";
import { interviewQuestions, pointCards } from "../interview/interview-data.ts";
import { Score } from "../score.tsx";
import { enterStep } from "../scrolling.ts";
import { quizText } from "../text/quiz.ts";
import { reviewText } from "../text/review.ts";
import { Inline } from "../../../ui/prose.tsx";
import { marksOf, missedIn } from "./round-state.ts";

export interface SummaryProps {
  readonly round: RoundState;
  /** A sentence about what is left. */
  readonly outlook: string;
  readonly actions: ReactNode;
}

export function RoundSummary({ round, outlook, actions }: SummaryProps): ReactNode {
  const { progress } = useProgress();
  const marks = marksOf(round);
  const right = marks.filter((mark) => mark === "right").length;
  const corrected = marks.filter((mark) => mark === "corrected").length;
  const missed = missedIn(round);
  const missedCards = missed.flatMap((id) => recapOf(progress, id) ?? []);
  return (
    <div ref={enterStep} className="quiz-result" role="group" aria-label={quizText.result()} tabIndex={-1}>
      <Score
        right={right}
        corrected={corrected}
        of={marks.length}
        missed={missed.filter((id) => recapOf(progress, id) === undefined)}
      >
        <p>{outlook}</p>
      </Score>
      {missedCards.length === 0 ? null : (
        <>
          <p className="quiz-label">{reviewText.remember()}</p>
          <ul className="review-recap">
            {missedCards.map(({ to, question, answer }) => (
              <li key={question}>
                <Link to={to}>
                  <Inline text={question} />
                </Link>
                <Inline text={answer.replace(/\n.*/s, "")} />
              </li>
            ))}
          </ul>
        </>
      )}
      <p className="quiz-buttons">{actions}</p>
    </div>
  );
}

/** Undefined for the question of a quiz. */
function recapOf(progress: Progress, id: string): Readonly<Record<"to" | "question" | "answer", string>> | undefined {
  const point = pointCards.get(id);
  if (point !== undefined) return { to: point.link.url, question: point.question, answer: point.text };
  const listed = interviewQuestions.get(id);
  if (listed === undefined) return undefined;
  const missed = listed.points?.filter((one) => interviewMarkOf(progress, pointIdOf(listed.id, one.id)) !== "knew");
  // The round's repeat may have corrected them all.
  const points = missed?.length === 0 ? listed.points : missed;
  const answer = points?.map(({ text }) => text).join(gap()) ?? listed.answer ?? "";
  return { to: `/questions/#${listed.id}`, question: listed.question, answer };
}
