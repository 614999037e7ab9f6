import { type ReactNode, useEffect, useRef, useState } from "react";
import type { ExplanationSubject, Explanation, Session } from "../../runtime/protocol/session.ts";
import { workbenchText } from "../text/workbench.ts";
import { formatClock } from "./clock.ts";
import { useEscape } from "../../ui/use-escape.ts";

interface Props {
  readonly session: Session;
  readonly about: ExplanationSubject;
  readonly onAsk: (about: ExplanationSubject) => void;
  readonly onClose: () => void;
}

/** The "Why?" dialog: shows the latest event about something, and its chain of causes. */
export function Why({ session, about, onAsk, onClose }: Props): ReactNode {
  const [explanation, setExplanation] = useState<Explanation | undefined>();
  const frame = useRef<HTMLDivElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEscape(frame, onClose);
  useEffect(() => {
    let isStale = false;
    void session.explain(about).then((found) => (isStale ? undefined : setExplanation(found)));
    heading.current?.focus();
    return () => {
      isStale = true;
    };
  }, [session, about]);
  return (
    <div ref={frame} className="wb-why" role="dialog" aria-labelledby="why-title">
      <header className="wb-panel-head">
        <h4 id="why-title" ref={heading} tabIndex={-1}>
          {titleOf(about, explanation)}
        </h4>
        <button type="button" onClick={onClose} aria-label={workbenchText.closeWhy()}>
          ✕
        </button>
      </header>
      {explanation === undefined ? null : <CausalChain explanation={explanation} session={session} onAsk={onAsk} />}
    </div>
  );
}

function titleOf(about: ExplanationSubject, explanation: Explanation | undefined): string {
  const object = about.kind === "object" ? about.object : explanation?.lines[0]?.object;
  return object === undefined
    ? workbenchText.why()
    : workbenchText.whyObject({ object: `${object.kind} ${object.name}` });
}

interface CausalChainProps {
  readonly explanation: Explanation;
  readonly session: Session;
  readonly onAsk: (about: ExplanationSubject) => void;
}

function CausalChain({ explanation: { lines, scheduling, outage }, session, onAsk }: CausalChainProps): ReactNode {
  return (
    <div className="wb-scroll" tabIndex={0} role="group" aria-labelledby="why-title">
      {lines.length === 0 ? <p>{workbenchText.noCause()}</p> : null}
      <ol className="wb-chain">
        {lines.map((line, index) => (
          <li key={line.id}>
            {index === 0 ? null : <span className="wb-because">{workbenchText.because()}</span>}
            <Moment at={line.at} session={session} />
            <span>
              {line.text}
              {line.times === 1 ? null : (
                <small> {workbenchText.oftenSince({ times: line.times, time: formatClock(line.since) })}</small>
              )}
            </span>
            {line.object === undefined || line.object.name === lines[0]?.object?.name ? null : (
              <ExplainButton object={line.object} onAsk={onAsk} />
            )}
          </li>
        ))}
        {outage === undefined ? null : (
          <li>
            <span className="wb-because">{workbenchText.because()}</span>
            <Moment at={outage.at} session={session} />
            <span>
              {outage.peer === undefined
                ? workbenchText.crashed({ node: outage.node })
                : workbenchText.cutOff({ node: outage.node, peer: outage.peer })}
            </span>
          </li>
        )}
      </ol>
      {scheduling === undefined ? null : (
        <>
          <h5>{workbenchText.scheduling()}</h5>
          <pre tabIndex={0}>{scheduling}</pre>
        </>
      )}
    </div>
  );
}

function Moment({ at, session }: { readonly at: number; readonly session: Session }): ReactNode {
  return (
    <button
      type="button"
      className="wb-at"
      aria-label={at < 0 ? undefined : workbenchText.lookAt({ time: formatClock(at) })}
      disabled={at < 0}
      onClick={() => session.seek(at)}
    >
      {at < 0 ? workbenchText.beforeStart() : formatClock(at)}
    </button>
  );
}

type ExplainedObject = Extract<ExplanationSubject, { kind: "object" }>["object"];

function ExplainButton({
  object,
  onAsk,
}: {
  readonly object: ExplainedObject;
  readonly onAsk: (about: ExplanationSubject) => void;
}): ReactNode {
  return (
    <button
      type="button"
      className="button-text"
      aria-label={workbenchText.whyObject({ object: `${object.kind} ${object.name}` })}
      onClick={() => onAsk({ kind: "object", object })}
    >
      {workbenchText.whyKind({ kind: object.kind })}
    </button>
  );
}
