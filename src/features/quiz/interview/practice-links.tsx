import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { interviewMarkOf } from "../../../runtime/storage/work/interview-marks.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { questionsText } from "../text/questions.ts";
import { interviewQuestions } from "./interview-data.ts";

/** Leads from the list to the review's rounds. */
export function PracticeLinks({ selection }: { readonly selection: "all" | "common" }): ReactNode {
  const { progress } = useProgress();
  const count = [...interviewQuestions.values()].filter(({ id }) => interviewMarkOf(progress, id) === "again").length;
  return (
    <>
      <Link className="button-main" to={`/review/?interview=${selection}`}>
        {questionsText.shuffle()}
      </Link>
      {count === 0 ? null : (
        <Link className="button-quiet" to="/review/?interview=missed">
          {questionsText.repeatMisses({ count })}
        </Link>
      )}
    </>
  );
}
