import { useLocation } from "@docusaurus/router";
import { lazy, type ReactNode } from "react";
import { deletionMark } from "../../runtime/storage/progress-store.ts";
import { labText } from "../../text/lab.ts";
import { Island } from "../../ui/loading/island.tsx";
import type { Selection } from "./quiz-box.tsx";
import { useProgress } from "../../ui/use-progress.ts";

const QuizBox = lazy(async () => ({ default: (await import("./quiz-box.tsx")).QuizBox }));

interface TagProps extends Selection {
  /** Shows the questions only with the source notes. */
  readonly notes?: boolean;
  /** The selections of the tags that follow this one, as JSON. The build sets it (join-quizzes.ts). */
  readonly joined?: string;
}

interface Props extends Pick<TagProps, "notes"> {
  readonly selections: readonly Selection[];
}

/** A chapter's quiz: `<Quiz chapter="probes" />`. Its code loads when it comes near the window. */
export function Quiz({ chapter, only, notes = false, joined = "[]" }: TagProps): ReactNode {
  return <JoinedQuiz selections={[{ chapter, only }, ...(JSON.parse(joined) as Selection[])]} notes={notes} />;
}

/** Questions from several chapters, with one count and one numbering. */
export function JoinedQuiz({ selections, notes = false }: Props): ReactNode {
  const answered = Object.keys(useProgress().progress.items);
  const isBegun = selections.some(({ chapter }) => answered.some((id) => id.startsWith(`${chapter}/`)));
  const isLinked = useLocation().hash.startsWith("#quiz-");
  const quiz = (
    <Island
      name={`quiz-${selections.map(({ chapter, only = "" }) => chapter + only).join(" ")}`}
      hydrates={isBegun || isLinked ? "now" : "near"}
      waiting={<p className="lab-frame">{labText.loading()}</p>}
    >
      <QuizBox key={deletionMark()} selections={selections} notes={notes} />
    </Island>
  );
  return notes ? (
    <div data-source-notes="">
      <p>
        <strong>{labText.notesQuiz()}</strong>
      </p>
      {quiz}
    </div>
  ) : (
    quiz
  );
}
