import { memo, type NamedExoticComponent, type ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Prose } from "../../../ui/prose.tsx";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { partsOfTask } from "../model/steps/task-parts.ts";

interface Props {
  readonly card: BenchCard;
  /** Types commands in the terminal, once there is one. */
  readonly onRun?: ((commands: string) => void) | undefined;
}

/** Shows a lab's whole task, and below it the rules that an answer must keep. */
export const Brief: NamedExoticComponent<Props> = memo(function Brief({ card, onRun }: Props): ReactNode {
  const { rules = [] } = card;
  return (
    <div className="wb-task">
      <TaskText text={card.words.task} onRun={onRun} />
      {rules.length === 0 ? null : (
        <div className="wb-rules">
          <Prose text={[workbenchText.rules(), ...rules].join("\n- ")} />
        </div>
      )}
    </div>
  );
});

/** Renders a task's Markdown, with a Run button below each block of commands. */
export function TaskText({ text, onRun }: Pick<Props, "onRun"> & { readonly text: string }): ReactNode {
  return partsOfTask(text).map(({ markdown, commands }, index) =>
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
