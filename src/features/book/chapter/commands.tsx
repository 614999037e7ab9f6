import { lazy, type MouseEvent, type ReactNode, Suspense, useState } from "react";
import { bookText } from "../../../text/book.ts";
import { labText } from "../../../text/lab.ts";
import { changeDock, isPlainLayout, showDock, useDock } from "../../../workbench/dock/dock-state.ts";
import { warmStudio } from "../../lab/launcher.tsx";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";

const InlineRun = lazy(async () => ({ default: (await import("./inline-run.tsx")).InlineRun }));

interface Props {
  readonly page: string;
  /** The number of the page's steps up to and including these commands. */
  readonly steps: string;
  /** How many of the lines are folded, because they only wait. */
  readonly waits?: string;
  readonly children: ReactNode;
}

/** Commands in a chapter. Run types them in the dock, or prints their output below them if the dock is closed. */
export function Commands({ page, steps, waits, children }: Props): ReactNode {
  const block = Number(steps);
  const [inlineRuns, setInlineRuns] = useState(0);
  const [showsWaits, setShowsWaits] = useState(false);
  const isLive = useIsHydrated();
  const isInline = useDock(isPlainLayout);
  const isAwake = useDock((state) => state.isAwake);
  const order = useDock(({ requestedBlock, lastRunBlock }) => Math.sign(block - (requestedBlock ?? lastRunBlock)));
  const runInDock = ({ currentTarget }: MouseEvent): void => {
    showDock(true);
    changeDock({ isAwake: true, requestedBlock: block });
    // On a phone the sheet may now cover the block.
    requestAnimationFrame(() => currentTarget.scrollIntoView({ block: "nearest" }));
  };
  const hasRun = isInline ? inlineRuns > 0 : order <= 0;
  return (
    <div
      className="commands"
      data-current={!isInline && order === 0 ? "" : undefined}
      data-waits={showsWaits ? "" : undefined}
    >
      {children}
      <p className="commands-bar" onPointerEnter={isAwake ? undefined : warmStudio}>
        <button
          type="button"
          className="button-quiet commands-run"
          disabled={!isLive}
          onClick={isInline ? () => setInlineRuns(inlineRuns + 1) : runInDock}
        >
          {hasRun ? labText.runAgain() : labText.runCommands()}
        </button>
        <button type="button" className="button-quiet commands-terminal" disabled={!isLive} onClick={runInDock}>
          {labText.openTerminal()}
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
      <div role="status">
        {isInline && hasRun ? (
          <LoadBoundary isRequested>
            <Suspense fallback={<p>{labText.runningIt()}</p>}>
              <InlineRun key={inlineRuns} page={page} block={block} />
            </Suspense>
          </LoadBoundary>
        ) : null}
      </div>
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
