import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import type { BookPage } from "../../ui/contents/book.ts";
import type { QuizResult } from "./page-result.ts";
import { progressText } from "./text/progress.ts";

/** Leads to what a begun quiz still needs: its open questions, and then the review of its mistakes. */
export function QuizRemainder({ page, quiz }: { readonly page: BookPage; readonly quiz: QuizResult }): ReactNode {
  const { open, missed } = quiz;
  if (open.length === 0) return <Link to="/review/">{progressText.quizMissed({ count: missed })}</Link>;
  return <Link to={`${page.path}#quiz-${open[0]}`}>{progressText.quizOpen({ count: open.length })}</Link>;
}

/** Whether the quiz has been begun, and still needs something. */
export function isUnfinished({ isDone, open, of }: QuizResult): boolean {
  return !isDone && open.length < of;
}
