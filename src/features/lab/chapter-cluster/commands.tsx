import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { hasReaderRun, requestBlock, useDock } from "../../../workbench/dock/dock-state.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { ReturnToText } from "../../../workbench/dock/return-to-text.tsx";

interface Props {
  /** Its `steps` are the chapter's blocks of code, each either a file or commands. */
  readonly card: BenchCard;
  readonly session: Session;
}

/**
 * Lists a chapter's blocks of commands with their Run buttons, while its cluster fills the window and hides the text.
 */
export function Commands({ card, session }: Props): ReactNode {
  // The Run buttons in the text use the same store.
  const dock = useDock((state) => state);
  const blocks = card.steps?.map((step, index) => {
    if (step.kind === "file") return null;
    // Blocks count from 1, including the files.
    const block = index + 1;
    return (
      <li key={index} className={block <= dock.lastRunBlock ? "is-done" : undefined}>
        <pre>{step.lines.join("\n")}</pre>
        <button type="button" onClick={() => requestBlock(block)}>
          {hasReaderRun(dock, block) ? workbenchText.runAgain() : workbenchText.run()}
        </button>
      </li>
    );
  });
  return (
    <section className="wb-panel wb-guide" aria-label={workbenchText.commands()}>
      <div className="wb-scroll" tabIndex={0} role="group" aria-label={workbenchText.commands()}>
        <p>{workbenchText.commandsWhy()}</p>
        <ol className="wb-commands">{blocks}</ol>
      </div>
      <ReturnToText card={card} session={session} />
    </section>
  );
}
