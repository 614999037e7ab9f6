import type { Finding, Submission } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import { StepContext } from "./step-button.tsx";

const LazyRunDialog = lazyComponent(async () => (await import("./run-dialog.tsx")).RunDialog);

interface Props {
  readonly card: BenchCard;
  readonly submission: Submission;
  /** Whether the lab is open. The browser's Back button can close it behind the dialog. */
  readonly isShown: boolean;
  readonly children: ReactNode;
}

/** Opens the run that a `StepButton` among its children asks for. */
export function StepProvider({ card, submission, isShown, children }: Props): ReactNode {
  const [finding, setFinding] = useState<Finding>();
  const close = (): void => setFinding(undefined);
  if (!isShown && finding !== undefined) close();
  return (
    <StepContext value={setFinding}>
      {children}
      {finding && <LazyRunDialog card={card} submission={submission} finding={finding} onClose={close} />}
    </StepContext>
  );
}
