// The panes that a lab shows while its engine loads. They use the markup of the real panes, so that the layout does not
// shift.
import { createElement, type ReactNode, Suspense, useRef } from "react";
import type { BenchCard } from "../../components/card.ts";
import { EarlyPrompt } from "../../components/dock/early-prompt.tsx";
import { Inline } from "../../components/prose.tsx";
import { useLoaded } from "../../components/use-loaded.ts";
import { initialOptionsOf } from "../../views/initial-options.ts";
import { componentOf } from "../../views/load.ts";
import type { LiveControls } from "../../views/view-props.ts";
import { workbenchText } from "../../text/workbench.ts";
import { Brief } from "../brief.tsx";
import { loadStartState } from "../load-start-state.ts";
import type { Pane } from "../panes/panes.tsx";

interface Props {
  readonly card: BenchCard;
  readonly isDocked: boolean;
}

export function EarlyGuide({ card, isDocked, front }: Props & { readonly front: Pane }): ReactNode {
  // Questions come before the checks, and their height is not known yet.
  const work =
    card.predictions.length > 0 ? (
      <div className="first-questions" />
    ) : (
      <section className="wb-checks">
        <h3>{workbenchText.checks()}</h3>
        <ul className="wb-findings">
          {card.checks.map((id) => (
            <li key={id} className="wb-finding">
              <p>
                <span aria-hidden="true">○</span>{" "}
                <strong>
                  <Inline text={card.words.checks[id]?.title ?? id} />
                </strong>
              </p>
            </li>
          ))}
        </ul>
      </section>
    );
  const bar = (
    <footer className="wb-check-bar is-open" data-used={front}>
      <button type="button" className="button-main" disabled>
        {workbenchText.check()}
      </button>
      <p className="wb-verdict" />
    </footer>
  );
  return isDocked ? (
    <>
      <div className="wb-inline">{work}</div>
      {bar}
    </>
  ) : (
    <section className="wb-panel wb-guide" aria-label={workbenchText.task()}>
      <div className="wb-scroll" tabIndex={0} role="group" aria-label={workbenchText.task()}>
        <Brief card={card} />
        {work}
      </div>
      {bar}
    </section>
  );
}

const ignore = (): void => undefined;

/** Controls that do nothing. A view needs them to use the layout of a running cluster. */
const INERT_CONTROLS: LiveControls = { now: 0, set: ignore, act: ignore, seek: ignore, skip: ignore, ask: ignore };

/** The picture from the build, once it is certain that no stored or shared cluster will be shown instead. */
export function EarlyStage({ card, link, isDocked }: Props & { readonly link: string | undefined }): ReactNode {
  const startState = useLoaded(() => loadStartState(card, link));
  const isRestored = (startState?.moment ?? startState?.commands) !== undefined;
  const { view, firstFrame: data } = card;
  const isLinkedView = new URLSearchParams(location.search).has("view");
  const isKnown = startState !== undefined && !isRestored && !isLinkedView && view !== undefined;
  return (
    <section className="wb-panel wb-stage" aria-label={workbenchText.cluster()}>
      {isDocked ? null : (
        <header className="wb-panel-head">
          <span className="first-head" />
        </header>
      )}
      <div className="wb-stage-body">
        <div className="wb-scroll wb-view" inert={isKnown}>
          {isKnown ? (
            <Suspense>
              {createElement(componentOf(view), {
                data,
                options: initialOptionsOf(view, card.id),
                live: INERT_CONTROLS,
              })}
            </Suspense>
          ) : null}
          {isRestored ? <p className="first-restoring">{workbenchText.restoring()}</p> : null}
        </div>
      </div>
      <footer className="wb-latest">
        <p role="status">{workbenchText.starting()}</p>
      </footer>
    </section>
  );
}

interface TerminalProps {
  readonly id: string;
  readonly takesFocus: boolean;
  readonly onFocus: () => void;
  readonly isCollapsed: boolean;
}

export function EarlyTerminal({ id, takesFocus, onFocus, isCollapsed }: TerminalProps): ReactNode {
  const screen = useRef<HTMLDivElement>(null);
  return (
    <section className="wb-panel wb-terminal" aria-label={workbenchText.terminal()} data-collapsed={isCollapsed}>
      {isCollapsed ? (
        <button
          type="button"
          className="wb-terminal-open"
          onClick={() => screen.current?.querySelector("textarea")?.focus()}
        >
          <span aria-hidden="true">$</span> {workbenchText.showTerminal()}
        </button>
      ) : null}
      <header className="wb-panel-head">
        <h3>{workbenchText.terminal()}</h3>
        <button type="button" disabled>
          {workbenchText.splitTerminal()}
        </button>
      </header>
      <div ref={screen} className="wb-screens" onFocus={onFocus}>
        <EarlyPrompt id={id} takesFocus={takesFocus} />
      </div>
    </section>
  );
}
