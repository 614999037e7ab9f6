import { type MouseEvent, type ReactNode, useState } from "react";
import { bookText } from "../../../text/book.ts";
import { labText } from "../../../text/lab.ts";
import { hasReaderRun, requestBlock, showDock, useDock } from "../../../workbench/dock/dock-state.ts";
import { warmStudio } from "../../lab/launcher.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";

interface Props {
  /** The number of the page's steps up to and including these commands. */
  readonly steps: string;
  /** How many of the lines are folded, because they only wait. */
  readonly waits?: string;
  readonly children: ReactNode;
}

/** Commands in a chapter. Run opens the dock and types them there. */
export function Commands({ steps, waits, children }: Props): ReactNode {
  const block = Number(steps);
  const [showsWaits, setShowsWaits] = useState(false);
  const isLive = useIsHydrated();
  const isAwake = useDock((state) => state.isAwake);
  const isCurrent = useDock(({ requestedBlock, lastRunBlock }) => block === (requestedBlock ?? lastRunBlock));
  const hasRun = useDock((state) => hasReaderRun(state, block));
  const run = ({ currentTarget }: MouseEvent): void => {
    showDock(true, currentTarget);
    requestBlock(block);
    // On a phone the sheet may now cover the block.
    requestAnimationFrame(() => currentTarget.scrollIntoView({ block: "nearest" }));
  };
  return (
    <div className="commands" data-current={isCurrent ? "" : undefined} data-waits={showsWaits ? "" : undefined}>
      {children}
      <p className="commands-bar" onPointerEnter={isAwake ? undefined : warmStudio}>
        <button type="button" className="button-quiet commands-run" disabled={!isLive} onClick={run}>
          {hasRun ? labText.runAgain() : labText.runCommands()}
        </button>
        {waits === undefined ? null : (
          <button
            type="button"
            className="commands-waits"
            aria-expanded={showsWaits}
            disabled={!isLive}
            onClick={() => setShowsWaits(!showsWaits)}
          >
            {bookText[showsWaits ? "hideWaits" : "showWaits"]({ count: Number(waits) })}
          </button>
        )}
      </p>
    </div>
  );
}

/** A file or commands that the chapter's cluster needs, but that the reader need not read. */
export function Folded({ file, children }: { readonly file?: string; readonly children: ReactNode }): ReactNode {
  return (
    <details className="folded">
      <summary>{file === undefined ? labText.setUpCommands() : labText.setUpFile({ name: file })}</summary>
      {children}
    </details>
  );
}
