import type { ObjectReference } from "@workbook/engine";
import { type ReactNode, useCallback, useState } from "react";
import type { BenchCard } from "../components/card.ts";
import type { ExplanationSubject, LogLine, Session } from "../session/session.ts";
import { workbenchText } from "../text/workbench.ts";
import { formatClock } from "./clock.ts";
import { EventLog } from "./event-log.tsx";
import { LiveView } from "./live-view.tsx";
import { useRegionLabel } from "./region-label.ts";
import { useFrame, useSession } from "./use-session.ts";
import { type ViewChoice } from "./view-choice.tsx";
import { Why } from "./why.tsx";
import { ScenarioButton } from "./watch/scenario-button.tsx";

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
}

interface StageProps extends Props {
  readonly choice: ViewChoice;
  /** The control that chooses the view. Null where that is elsewhere. */
  readonly head: ReactNode;
  /** A replay already is a scenario, so it offers none. */
  readonly isReplay?: boolean;
  /** Whether the cluster starts as the card's first frame shows it. */
  readonly hasFirstFrame?: boolean;
  /** Lies over the cluster view and the lab's first view. */
  readonly seal?: ReactNode;
}

/** The cluster pane: shows the chosen view, the latest event, and on request the causes of an event. */
export function Stage({
  card,
  session,
  choice,
  head,
  seal,
  isReplay = false,
  hasFirstFrame = false,
}: StageProps): ReactNode {
  const { view, choose: setView } = choice;
  const [subject, setSubject] = useState<ExplanationSubject | undefined>();
  const [isLarge, setLarge] = useState(false);
  const explainObject = useCallback((object: ObjectReference) => setSubject({ kind: "object", object }), [setSubject]);
  return (
    <section
      className="wb-panel wb-stage"
      aria-label={useRegionLabel(workbenchText.cluster())}
      data-large={isLarge ? "" : undefined}
    >
      {head === null ? null : (
        <header className="wb-panel-head">
          <h3 className="visually-hidden">{workbenchText.cluster()}</h3>
          {head}
          <Enlarge isLarge={isLarge} onToggle={() => setLarge(!isLarge)} />
        </header>
      )}
      <div className="wb-stage-body">
        {view === "events" ? (
          <Events session={session} onAsk={setSubject} />
        ) : (
          <div
            key={view}
            className="wb-scroll wb-view"
            tabIndex={0}
            role="group"
            aria-label={workbenchText[`face.${view}`]()}
          >
            <LiveView
              labId={card.id}
              name={view}
              session={session}
              onAsk={explainObject}
              first={hasFirstFrame && view === card.view ? card.firstFrame : undefined}
            />
          </div>
        )}
        {view === "cluster" || view === choice.tabs[0] ? seal : null}
        {subject === undefined ? null : (
          <Why session={session} about={subject} onAsk={setSubject} onClose={() => setSubject(undefined)} />
        )}
      </div>
      <footer className="wb-latest">
        {isReplay ? null : <ScenarioButton card={card} session={session} />}
        {view === "events" ? null : <Latest session={session} onOpen={() => setView("events")} onAsk={setSubject} />}
      </footer>
    </section>
  );
}

function Enlarge({ isLarge, onToggle }: { readonly isLarge: boolean; readonly onToggle: () => void }): ReactNode {
  return (
    <button
      type="button"
      className="wb-enlarge"
      aria-label={workbenchText.enlarge()}
      title={workbenchText.enlarge()}
      aria-pressed={isLarge}
      onClick={onToggle}
    >
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <path d="M7 1h4v4M11 1 7 5M5 11H1V7M1 11l4-4" />
      </svg>
    </button>
  );
}

function Events({ session, onAsk }: Omit<LatestProps, "onOpen">): ReactNode {
  return <EventLog session={session} now={useFrame(session).now} onAsk={onAsk} />;
}

interface LatestProps {
  readonly session: Session;
  readonly onOpen: () => void;
  readonly onAsk: (about: ExplanationSubject) => void;
}

/** Steps inside a component or the network, which only the full log shows. */
const DETAILS = /^((Cri|Cni|Plugin)Called|PacketPassed|ProxyRulesSynced|NameAsked|SyncFailed)$/;

function isNotable({ isSystem, reason, object }: LogLine): boolean {
  return !isSystem && !DETAILS.test(reason) && object?.kind.startsWith("Endpoint") !== true;
}

/** The newest notable line of the log, always in sight. */
function Latest({ session, onOpen, onAsk }: LatestProps): ReactNode {
  const now = useFrame(session).now;
  const line = useSession(session, (state) => state.log.findLast((entry) => entry.at <= now && isNotable(entry)));
  if (line === undefined) return <p>{workbenchText.emptyLog()}</p>;
  return (
    <>
      <button type="button" className="button-text wb-latest-line" onClick={onOpen}>
        <span>
          <time>{formatClock(line.at)}</time> {line.text}
        </span>
      </button>
      <button type="button" className="button-text" onClick={() => onAsk({ kind: "line", id: line.id })}>
        {workbenchText.why()}
      </button>
    </>
  );
}
