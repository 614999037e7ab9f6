import { memo, type ReactNode, useEffect, useRef, useState } from "react";
import type { ExplanationSubject, LogLine, Session } from "../../runtime/protocol/session.ts";
import { workbenchText } from "../text/workbench.ts";
import { formatClock } from "./clock.ts";
import { useSession } from "../session/use-session.ts";

/** How many lines are drawn at first; the earlier ones come on request. */
const TAIL_LINES = 60;

interface Props {
  readonly session: Session;
  readonly now: number;
  readonly onAsk: (about: ExplanationSubject) => void;
}

/** The event log, newest last. Each line has buttons to rewind to it and to show its causes. */
export function EventLog({ session, now, onAsk }: Props): ReactNode {
  const log = useSession(session, (state) => state.log);
  const [isWhole, setWhole] = useState(false);
  const [withSystem, setWithSystem] = useState(false);
  const list = useRef<HTMLOListElement>(null);
  const past = log.filter((line) => line.at <= now && (withSystem || !line.isSystem));
  const shown = isWhole ? past : past.slice(-TAIL_LINES);
  const last = shown.at(-1)?.id;
  useEffect(() => {
    list.current?.scrollTo({ top: list.current.scrollHeight });
  }, [last]);
  return (
    <div className="wb-events">
      <p className="wb-events-head">
        <label className="option">
          <input type="checkbox" checked={withSystem} onChange={(event) => setWithSystem(event.target.checked)} />
          <span>{workbenchText.systemToo()}</span>
        </label>
        {past.length > shown.length ? (
          <button type="button" className="button-text" onClick={() => setWhole(true)}>
            {workbenchText.logTail({ count: past.length - shown.length })}
          </button>
        ) : null}
      </p>
      {past.length === 0 ? <p className="wb-empty">{workbenchText.emptyLog()}</p> : null}
      <ol ref={list} className="wb-lines wb-scroll" tabIndex={0} aria-label={workbenchText.log()}>
        {shown.map((line) => (
          <Line key={line.id} line={line} session={session} onAsk={onAsk} />
        ))}
      </ol>
    </div>
  );
}

interface LineProps extends Pick<Props, "session" | "onAsk"> {
  readonly line: LogLine;
}

const Line = memo(function Line({ line, session, onAsk }: LineProps): ReactNode {
  return (
    <li data-reason={line.reason}>
      <button
        type="button"
        className="wb-at"
        aria-label={workbenchText.lookAt({ time: formatClock(line.at) })}
        onClick={() => session.seek(line.at)}
      >
        {formatClock(line.at)}
      </button>
      <span>{line.text}</span>
      <button
        type="button"
        className="button-text"
        aria-label={workbenchText.whyLine({ line: line.text })}
        onClick={() => onAsk({ kind: "line", id: line.id })}
      >
        {workbenchText.why()}
      </button>
    </li>
  );
});
