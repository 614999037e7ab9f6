import { Fragment, memo, type NamedExoticComponent, type ReactNode } from "react";
import { type BenchCard, type GivenFile, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { FoldedList, LabNotes } from "../lab-head.tsx";
import { Prose } from "../../../ui/prose.tsx";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { filesInTask } from "../../../workbench/files/lab-files.ts";
import { isArithmetic } from "../../../workbench/panes/panes.tsx";
import { partsOfTask } from "./task-parts.ts";

interface Props {
  readonly card: BenchCard;
  /** Types commands in the terminal, once there is one. */
  readonly onRun?: ((commands: string) => void) | undefined;
}

/** The task of a lab that fills the window, with its rules and what the learner may want to look up. */
export const Brief: NamedExoticComponent<Props> = memo(function Brief({ card, onRun }: Props): ReactNode {
  const { rules = [], mayChange = [], example = [] } = card;
  const hasQuestions = card.predictions.length > 0;
  const isForm = mainActivityOf(card) === "answers";
  return (
    <div
      className="wb-brief"
      tabIndex={hasQuestions ? 0 : undefined}
      data-asks={hasQuestions}
      data-short={isForm && !isArithmetic(card)}
    >
      <div className="wb-task">
        <Task card={card} onRun={onRun} />
        {rules.length === 0 ? null : (
          <div className="wb-rules">
            <Prose text={[workbenchText.rules(), ...rules].join("\n- ")} />
          </div>
        )}
      </div>
      <LabNotes card={card}>
        <Listings title={workbenchText.example()} files={example} />
        <Listings title={workbenchText.givenFiles()} files={filesInTask(card)} />
        <FoldedList title={workbenchText.mayChange()} lines={mayChange} />
      </LabNotes>
    </div>
  );
});

function Task({ card, onRun }: Props): ReactNode {
  return partsOfTask(card.words.task).map(({ markdown, commands }, index) =>
    commands === undefined ? (
      <Prose key={index} text={markdown} />
    ) : (
      <div key={index} className="wb-task-commands">
        <Prose text={markdown} />
        <button type="button" className="commands-run" disabled={onRun === undefined} onClick={() => onRun?.(commands)}>
          {workbenchText.run()}
        </button>
      </div>
    ),
  );
}

interface ListingsProps {
  readonly title: string;
  readonly files: readonly GivenFile[];
}

function Listings({ title, files }: ListingsProps): ReactNode {
  return files.length === 0 ? null : (
    <details className="wb-listings">
      <summary>{title}</summary>
      {files.map(({ path, text }, index) =>
        path === "" ? (
          <Prose key={index} text={`\`\`\`sh\n${text}\`\`\``} />
        ) : (
          <Fragment key={index}>
            <code>{path}</code>
            <pre tabIndex={0}>{text}</pre>
          </Fragment>
        ),
      )}
    </details>
  );
}
