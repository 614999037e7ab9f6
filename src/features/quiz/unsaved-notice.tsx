import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { quizText } from "./text/quiz.ts";
import { useProgress } from "../../ui/use-progress.ts";

/** Says that answers are kept only in memory. The link does not reload the page, so the export has them. */
export function UnsavedNotice(): ReactNode {
  const { storageError } = useProgress();
  if (storageError !== "full" && storageError !== "denied") return null;
  return (
    <p className="quiz-notice" role="alert">
      {quizText[`unsaved.${storageError}`]()} <Link to="/progress/">{quizText.exportFirst()}</Link>
    </p>
  );
}
