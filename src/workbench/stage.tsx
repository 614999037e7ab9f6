import type { ObjectReference } from "@workbook/engine";
import { type ReactNode, useCallback, useState } from "react";
import type { BenchCard } from "../components/card.ts";
import type { About, Session } from "../session/session.ts";
import type { ViewName } from "../session/view-request.ts";
import { words } from "../words/workbench.ts";
import { clock } from "./clock.ts";
import { EventLog } from "./event-log.tsx";
import { viewsFor } from "./lab-views.ts";
import { LiveView } from "./live-view.tsx";
import { useRegionLabel } from "./region-label.ts";
import { useFrame, useSession } from "./use-session.ts";
import { Why } from "./why.tsx";

type Face = ViewName | "events";

const LABELS: Readonly<Record<Face, string>> = {
  ...{ cluster: "Cluster", network: "Network", timeline: "Timeline", charts: "Charts", scheduler: "Scheduler" },
  ...{ pod: "Pod", object: "Object", address: "Address", etcd: "etcd", events: "Events" },
};

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
}

/** The cluster at the moment shown, in the views that fit the lab, and the answer to "why?". The other views are in a menu. */
export function Stage({ card, session }: Props): ReactNode {
  const hasMembers = useSession(session, (state) => state.frame?.hasEtcdMembers === true);
  const fitting = viewsFor(card.id, hasMembers);
  const [face, setFace] = useState<Face>(fitting[0] ?? "cluster");
  const [about, ask] = useState<About | undefined>();
  const [isLarge, setLarge] = useState(false);
  const askObject = useCallback((object: ObjectReference) => ask({ kind: "object", object }), [ask]);
  const tabs: readonly Face[] = [...fitting, "events"];
  const others = (Object.keys(LABELS) as Face[]).filter((name) => !tabs.includes(name) && name !== "etcd");
  return (
    <section
      className="wb-panel wb-stage"
      aria-label={useRegionLabel(words.cluster())}
      data-large={isLarge ? "" : undefined}
    >
      <header className="wb-panel-head">
        <h3 className="visually-hidden">{words.cluster()}</h3>
        <span className="wb-tabs" role="group" aria-label={words.cluster()}>
          {tabs.map((name) => (
            <button key={name} type="button" aria-pressed={face === name} onClick={() => setFace(name)}>
              {LABELS[name]}
            </button>
          ))}
        </span>
        <select
          className="wb-select"
          data-active={others.includes(face) ? "" : undefined}
          aria-label={words.moreViews()}
          value={others.includes(face) ? face : ""}
          onChange={({ target }) => setFace(target.value as Face)}
        >
          <option value="" disabled>
            {words.more()}
          </option>
          {others.map((name) => (
            <option key={name} value={name}>
              {LABELS[name]}
            </option>
          ))}
        </select>
        <Enlarge isLarge={isLarge} onToggle={() => setLarge(!isLarge)} />
      </header>
      <div className="wb-stage-body">
        {face === "events" ? (
          <Events session={session} onAsk={ask} />
        ) : (
          <div key={face} className="wb-scroll wb-view" tabIndex={0} role="group" aria-label={LABELS[face]}>
            <LiveView name={face} session={session} onAsk={askObject} />
          </div>
        )}
        {about === undefined ? null : (
          <Why session={session} about={about} onAsk={ask} onClose={() => ask(undefined)} />
        )}
      </div>
      <footer className="wb-latest">
        <StoryButton card={card} session={session} />
        {face === "events" ? null : <Latest session={session} onOpen={() => setFace("events")} onAsk={ask} />}
      </footer>
    </section>
  );
}

function Enlarge({ isLarge, onToggle }: { readonly isLarge: boolean; readonly onToggle: () => void }): ReactNode {
  return (
    <button
      type="button"
      className="wb-enlarge"
      aria-label={words.enlarge()}
      title={words.enlarge()}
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
  readonly onAsk: (about: About) => void;
}

/** The newest line of the log, always in sight. */
function Latest({ session, onOpen, onAsk }: LatestProps): ReactNode {
  const now = useFrame(session).now;
  const line = useSession(session, (state) => state.log.findLast((one) => !one.isSystem && one.at <= now));
  if (line === undefined) return <p>{words.emptyLog()}</p>;
  return (
    <>
      <button type="button" className="button-text wb-latest-line" onClick={onOpen}>
        <time>{clock(line.at)}</time> {line.text}
      </button>
      <button type="button" className="button-text" onClick={() => onAsk({ kind: "line", id: line.id })}>
        {words.why()}
      </button>
    </>
  );
}

function StoryButton({ card, session }: Props): ReactNode {
  const story = useSession(session, (state) => state.frame?.story ?? "none");
  if (!card.hasStory) return null;
  const label = { none: words.story(), ready: words.story(), playing: words.storyPlaying(), over: words.storyOver() };
  return (
    <button
      type="button"
      className="wb-story-button"
      disabled={story === "playing"}
      onClick={() => session.playStory()}
    >
      {label[story]}
    </button>
  );
}
