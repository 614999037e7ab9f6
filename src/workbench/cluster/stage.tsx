import type { ObjectReference } from "@workbook/engine";
import { type ReactNode, useCallback, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { ExplanationSubject, LogLine, Session } from "../../runtime/protocol/session.ts";
import type { ViewName } from "../../runtime/protocol/view-request.ts";
import { workbenchText } from "../text/workbench.ts";
import { formatClock } from "./clock.ts";
import { EventLog } from "./event-log.tsx";
import { LiveView } from "./live-view.tsx";
import { lazyComponent } from "../../ui/loading/lazy-component.tsx";
import { useRegionLabel } from "../../ui/region-label.ts";
import { Scroller } from "../panes/scroller.tsx";
import { useFrame, useSession } from "../session/use-session.ts";
import { type ViewChoice } from "./view-choice.tsx";
import { Why } from "./why.tsx";

const LazyShopWindow = lazyComponent(async () => (await import("./shop-window.tsx")).ShopWindow);

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
}

interface StageProps extends Props {
  readonly choice: ViewChoice;
  /** The control that chooses the view. Null where that is elsewhere. */
  readonly head: ReactNode;
  readonly hidesEvents?: boolean;
  /** Whether the cluster starts as the card's first frame shows it. */
  readonly hasFirstFrame?: boolean;
  /** What the view `picture` shows. Without it, that is the lab's first view. */
  readonly picture?: ReactNode;
}

/** The cluster pane: shows the chosen view, the latest event, and on request the causes of an event. */
export function Stage({
  card,
  session,
  choice,
  head,
  picture,
  hidesEvents = false,
  hasFirstFrame = false,
}: StageProps): ReactNode {
  const { view, choose: setView } = choice;
  const [subject, setSubject] = useState<ExplanationSubject | undefined>();
  const [isLarge, setLarge] = useState(false);
  const explainObject = useCallback((object: ObjectReference) => setSubject({ kind: "object", object }), [setSubject]);
  const liveView = (name: ViewName): ReactNode => (
    <LiveView
      labId={card.id}
      name={name}
      session={session}
      onAsk={explainObject}
      first={hasFirstFrame && name === card.view ? card.firstFrame : undefined}
    />
  );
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
      <Shop card={card} session={session} choice={choice} />
      <div className="wb-stage-body">
        {view === "events" ? (
          <Events session={session} onAsk={setSubject} />
        ) : (
          <Scroller key={view} className="wb-scroll wb-view" label={workbenchText[`face.${view}`]()}>
            {view === "picture" ? (picture ?? liveView(card.view ?? "cluster")) : liveView(view)}
          </Scroller>
        )}
        {subject === undefined ? null : (
          <Why session={session} about={subject} onAsk={setSubject} onClose={() => setSubject(undefined)} />
        )}
      </div>
      {hidesEvents ? null : (
        <footer className="wb-latest">
          {view === "events" ? null : <Latest session={session} onOpen={() => setView("events")} onAsk={setSubject} />}
        </footer>
      )}
    </section>
  );
}

function Shop({ card, session, choice }: Pick<StageProps, "card" | "session" | "choice">): ReactNode {
  if (!card.id.startsWith("project/") || choice.view !== "picture") return null;
  return <LazyShopWindow session={session} onOpen={() => choice.choose("browser")} />;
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

/** Steps inside a component, the network or the terminal, which only the full log shows. */
const DETAILS = /^((Cri|Cni|Plugin)Called|PacketPassed|ProxyRulesSynced|NameAsked|SyncFailed|CommandEnded)$/;

function isNotable({ isSystem, reason, object }: LogLine): boolean {
  return !isSystem && !DETAILS.test(reason) && object?.kind.startsWith("Endpoint") !== true;
}

/** The newest notable line of the log, always in sight. */
function Latest({ session, onOpen, onAsk }: LatestProps): ReactNode {
  const now = useFrame(session).now;
  const line = useSession(session, (state) => state.log.findLast((entry) => entry.at <= now && isNotable(entry)));
  // The footer keeps its height. "No events" would seem to be about the Events that a task may ask the learner to read.
  if (line === undefined) return <p />;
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
