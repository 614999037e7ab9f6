import { lazy, type ReactNode, Suspense, useEffect, useRef } from "react";
import type { Shown } from "../../../runtime/protocol/quiz-run.ts";
import { quizText } from "../text/quiz.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";

const FaultLines = lazy(async () => ({ default: (await import("../question/fault-lines.tsx")).FaultLines }));

type Entry = Shown["transcript"][number];

/** The parts of an entry's time by which its command has been typed, and by which it has returned. */
const TYPED = 0.4;
const RETURNED = 0.8;
const SLOW_SECONDS = 2;
const MARGIN_PIXELS = 48;
/** Events are sentences, which wrap. */
const TABLE_HEADER = /^(?!.*MESSAGE$)[A-Z][A-Z -]* {2,}[A-Z]{2}/;

interface Props {
  readonly transcript: Shown["transcript"];
  readonly share: number;
}

/** A recorded terminal. What has not played yet keeps its room, and the deciding lines are marked at the end. */
export function TranscriptView({ transcript, share }: Props): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const position = share * transcript.length;
  const playing = Math.floor(position);
  useEffect(() => {
    const screen = element.current;
    const target = screen?.children[playing] ?? screen?.querySelector("mark");
    if (target instanceof HTMLElement) screen?.scrollTo({ top: target.offsetTop - MARGIN_PIXELS });
  }, [playing]);
  return (
    <div
      ref={element}
      className="quiz-terminal"
      role="group"
      aria-label={quizText.terminal()}
      tabIndex={0}
      data-ended={share >= 1 ? "" : undefined}
    >
      {transcript.map((entry, index) => (
        <div key={index} data-kind={entry.kind} data-ahead={position < index ? "" : undefined}>
          <EntryView entry={entry} share={clamp(position - index)} />
        </div>
      ))}
    </div>
  );
}

function EntryView({ entry, share }: { readonly entry: Entry; readonly share: number }): ReactNode {
  if (entry.kind === "wait") return quizText.secondsLater({ seconds: Math.round(entry.seconds * share) });
  if (entry.kind === "faults")
    return (
      <LoadBoundary>
        <Suspense fallback="…">
          <FaultLines faults={entry.faults} />
        </Suspense>
      </LoadBoundary>
    );
  if (entry.kind === "file")
    return (
      <>
        <b>{entry.path}</b>
        <samp data-columns="">{entry.text.trimEnd()}</samp>
      </>
    );
  const { line, output, marked, exitCode, seconds } = entry;
  const typed = Math.ceil(line.length * clamp(share / TYPED));
  const waited = Math.round(seconds * clamp((share - TYPED) / (RETURNED - TYPED)));
  return (
    <>
      <b>
        $ {line.slice(0, typed)}
        <span data-ahead="">{line.slice(typed)}</span>
      </b>
      <samp
        data-ahead={share < RETURNED ? "" : undefined}
        data-failed={exitCode === 0 ? undefined : ""}
        data-columns={TABLE_HEADER.test(output[0] ?? "") ? "" : undefined}
      >
        {output.map((text, index) =>
          marked.includes(index) ? <mark key={index}>{text}</mark> : <span key={index}>{text}</span>,
        )}
      </samp>
      {seconds < SLOW_SECONDS ? null : (
        <small data-ahead={share < TYPED ? "" : undefined}>{quizText.took({ seconds: waited })}</small>
      )}
    </>
  );
}

function clamp(share: number): number {
  return Math.min(1, Math.max(0, share));
}
