import { useLocation } from "@docusaurus/router";
import { type ReactNode, useState } from "react";
import { labIndexText } from "../text/lab-index.ts";
import { furtherQuestionsOf } from "../../../ui/contents/course.ts";
import { JoinedQuiz } from "../../quiz/quiz.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";

/** The questions on a page's subject that the book does not show. `#quiz-CHAPTER/ID` opens one of them. */
export function FurtherQuestions({ page }: { readonly page: string }): ReactNode {
  const { hash } = useLocation();
  const isLive = useIsHydrated();
  const [isOpen, setIsOpen] = useState(false);
  const questions = furtherQuestionsOf(page);
  const quizzes = [...new Set(questions.map((id) => id.slice(0, id.indexOf("/"))))];
  if (questions.length === 0) return null;
  if (isLive && !isOpen && questions.some((id) => hash === `#quiz-${id}`)) setIsOpen(true);
  return (
    <details open={isOpen} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>{labIndexText.furtherQuestions({ count: questions.length })}</summary>
      {isOpen ? <JoinedQuiz selections={quizzes.map((chapter) => ({ chapter }))} /> : null}
    </details>
  );
}
