import { canStepInto, type Finding } from "@workbook/labs";
import { type Context, createContext, type ReactNode, use } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { watchText } from "../../../workbench/text/watch.ts";
import { messageOf } from "../../../workbench/findings/findings.ts";

/** Opens a terminal in the test run of a failed check. */
export const StepContext: Context<(finding: Finding) => void> = createContext<(finding: Finding) => void>(
  () => undefined,
);

interface Props {
  readonly card: BenchCard;
  readonly finding: Finding;
}

/** Where files are the answer, the learner's own cluster may never have had the objects that the advice names. */
export function StepButton({ card, finding }: Props): ReactNode {
  const stepInto = use(StepContext);
  if (!canStepInto(card.id, finding)) return null;
  const namesCommand = /`(?:kubectl|flux|helm|curl) /.test(messageOf(card, finding).message);
  return (
    <button type="button" aria-haspopup="dialog" onClick={() => stepInto(finding)}>
      {namesCommand && !card.takesCommands ? watchText.stepIntoToRun() : watchText.stepInto()}
    </button>
  );
}
