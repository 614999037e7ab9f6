import Link from "@docusaurus/Link";
import { type ReactNode, useState } from "react";
import { type InterviewMark, interviewMarkOf, pointIdOf } from "../../../runtime/storage/work/interview-marks.ts";
import { Inline } from "../../../ui/prose.tsx";
import { useProgress } from "../../../ui/use-progress.ts";
import { AnswerPoints } from "../interview/answer-points.tsx";
import { Flashcard } from "../interview/flashcard.tsx";
import { interviewQuestions, pointCards } from "../interview/interview-data.ts";
import { isSubjectQuestion, type SubjectQuestion } from "../interview/interview-question.ts";
import { MarkButtons } from "../interview/mark-buttons.tsx";
import { WrittenAnswer } from "../interview/written-answer.tsx";
import { questionsText } from "../text/questions.ts";

interface Turn {
  readonly isRepeat: boolean;
  readonly takesFocus: boolean;
  readonly onMarked: (mark: InterviewMark) => void;
}

/** Asks an interview question in a round, or one point of an answer. `id` is the one that the review uses. */
export function InterviewTurn({ id, ...turn }: Turn & { readonly id: string }): ReactNode {
  const { onMarked, ...place } = turn;
  const marks = (question: string): ReactNode => (
    <MarkButtons question={question} repeatsInRound={!place.isRepeat} hasShortcuts onMarked={onMarked} />
  );
  const point = pointCards.get(id);
  if (point !== undefined)
    return (
      <Flashcard {...place} topic={point.topic} question={point.question} marks={marks(point.id)}>
        <p>
          <Inline text={point.text} />
        </p>
        <Link to={point.link.url}>{questionsText.chapter({ title: point.link.name })}</Link>
      </Flashcard>
    );
  const question = interviewQuestions.get(id);
  if (question === undefined) return null;
  if (isSubjectQuestion(question)) return <SubjectTurn {...turn} question={question} />;
  return (
    <Flashcard {...place} topic={question.topic} question={question.question} marks={marks(question.id)}>
      <WrittenAnswer question={question} isOpen />
    </Flashcard>
  );
}

/** When the round repeats the question, it asks only for the points that were missed. */
function SubjectTurn({ question, onMarked, ...place }: Turn & { readonly question: SubjectQuestion }): ReactNode {
  const { progress } = useProgress();
  const [missed] = useState(() =>
    question.points.filter(({ id }) => interviewMarkOf(progress, pointIdOf(question.id, id)) === "again"),
  );
  const isNarrowed = place.isRepeat && missed.length > 0 && missed.length < question.points.length;
  const asked = isNarrowed ? missed.map((point) => point.question).join(" ") : question.question;
  return (
    <Flashcard {...place} topic={question.chapterTitle} question={asked}>
      <AnswerPoints
        question={question.id}
        points={isNarrowed ? missed : question.points}
        hasShortcuts
        asksAgain
        onSaved={onMarked}
      />
    </Flashcard>
  );
}
