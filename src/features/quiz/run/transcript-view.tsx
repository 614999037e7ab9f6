import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import type { Shown } from "../../../runtime/protocol/quiz-run.ts";
import { quizText } from "../text/quiz.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { fitTable } from "./fit-table.ts";

const FaultLines = lazy(async () => ({ default: (await import("../question/fault-lines.tsx")).FaultLines }));

type Entry = Shown["transcript"][number];

/** The parts of an entry's time by which its command has been typed, and by which it has returned. */
const TYPED = 0.4;
const RETURNED = 0.8;
const SLOW_SECONDS = 2;
const MARGIN_PIXELS = 10;
/** The width of a character of the terminal's font, relative to its size. */
const CHARACTER_EM = 0.62;

interface Props {
  /** Shown whole, and without its marks, above the transcript. */
  readonly earlier?: Shown["transcript"];
  readonly transcript: Shown["transcript"];
  readonly share?: number;
  readonly isDecided?: boolean;
}

/** A recorded terminal. What has not played yet keeps its room, and the deciding lines are marked once all have appeared. */
export function TranscriptView({ earlier = [], transcript, share = 1, isDecided = true }: Props): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const [columns, setColumns] = useState(Infinity);
  const position = earlier.length + share * transcript.length;
  const entries = [...earlier.map((entry) => ({ ...entry, marked: [] })), ...transcript];
  const playing = Math.min(Math.floor(position), entries.length - 1);
  useEffect(() => {
    const screen = element.current;
    if (screen === null) return undefined;
    const observer = new ResizeObserver(([change]) => {
      const character = Number.parseFloat(getComputedStyle(screen).fontSize) * CHARACTER_EM;
      if (change !== undefined && change.contentRect.width > 0) setColumns(change.contentRect.width / character);
      const marks = isDecided ? [...screen.querySelectorAll("mark")] : [];
      for (const part of [screen.children[playing], ...marks]) scrollToPart(screen, part);
    });
    observer.observe(screen);
    return () => observer.disconnect();
  }, [playing, isDecided, columns]);
  return (
    <div
      ref={element}
      className="quiz-terminal"
      role="group"
      aria-label={quizText.terminal()}
      tabIndex={0}
      data-decided={isDecided ? "" : undefined}
    >
      {entries.map((entry, index) => (
        <div key={index} data-kind={entry.kind} data-ahead={position < index ? "" : undefined}>
          <EntryView entry={entry} share={clamp(position - index)} columns={columns} />
        </div>
      ))}
    </div>
  );
}

/** Scrolls as little as it can. Unlike `scrollIntoView`, it leaves the page where it is. */
function scrollToPart(screen: HTMLElement, part: Element | undefined): void {
  if (!(part instanceof HTMLElement)) return;
  const least = part.offsetTop + part.offsetHeight + MARGIN_PIXELS - screen.clientHeight;
  screen.scrollTo({ top: Math.min(Math.max(screen.scrollTop, least), part.offsetTop - MARGIN_PIXELS) });
}

interface EntryProps {
  readonly entry: Entry;
  readonly share: number;
  readonly columns: number;
}

function EntryView({ entry, share, columns }: EntryProps): ReactNode {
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
        <samp>{entry.text.trimEnd()}</samp>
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
      <samp data-ahead={share < RETURNED ? "" : undefined} data-failed={exitCode === 0 ? undefined : ""}>
        {fitTable(output, columns).map(({ text, source }, index) =>
          marked.includes(source) ? <mark key={index}>{text}</mark> : <span key={index}>{text}</span>,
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
