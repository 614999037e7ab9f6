import type { Answer } from "@workbook/labs";
import { type ReactNode, type SubmitEvent, useState } from "react";
import { upfrontQuestionsOf } from "../../../ui/answers/answer.ts";
import type { LabCard } from "../../../runtime/protocol/card.ts";
import { PredictionQuestion } from "./prediction-question.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { labText } from "../../../text/lab.ts";

export type Answers = Readonly<Record<string, Answer>>;

interface Props {
  readonly card: LabCard;
  /** Earlier answers. Empty during server rendering. */
  readonly stored: Answers;
  /** The label of the button that starts the lab. */
  readonly action: string;
  /** Receives the answers that were given or changed here, which may be none. */
  readonly onStart: (answers: Answers) => void;
}

/** The form that starts a lab, with optional predictions. The running lab compares them with what happens. */
export function PredictionForm({ card, stored, action, onStart }: Props): ReactNode {
  const isLive = useIsHydrated();
  const [changed, setChanged] = useState<Answers>({});
  const answers = { ...stored, ...changed };
  const questions = upfrontQuestionsOf(card);
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    onStart(changed);
    // From now on the stored answers count, which the running lab may correct.
    setChanged({});
  };
  return (
    <form onSubmit={submit}>
      {questions.length === 0 ? null : (
        <div className="predictions">
          <h4>{labText.predictFirst()}</h4>
          <p>{labText.predictWhy()}</p>
          <GivenFiles files={card.files} />
          {questions.map((prediction) => (
            <PredictionQuestion
              key={prediction.id}
              card={card}
              prediction={prediction}
              value={answers[prediction.id] ?? (prediction.kind === "order" ? prediction.steps : undefined)}
              isLocked={!isLive}
              onAnswer={(value) => setChanged((previous) => ({ ...previous, [prediction.id]: value }))}
            />
          ))}
        </div>
      )}
      <button type="submit" className="button-main lab-open" disabled={!isLive}>
        {action}
      </button>
    </form>
  );
}

/** The files of a lab, to read where there is no editor. */
export function GivenFiles({ files }: Pick<LabCard, "files">): ReactNode {
  return files.map(({ path, text }) => (
    <details key={path} className="given-file">
      <summary>{path}</summary>
      <pre tabIndex={0}>{text}</pre>
    </details>
  ));
}
