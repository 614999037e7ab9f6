import Link from "@docusaurus/Link";
import type { DrillNote, DrillOverview } from "@workbook/labs";
import type { ReactNode } from "react";
import { drillText } from "./text/drill.ts";
import { gap } from "../../text/join.ts";
import { resultText, Sentence } from "./sentence.tsx";

interface Props {
  readonly overview: DrillOverview | undefined;
  /** Sentences about the files that were not read. */
  readonly unread: readonly string[];
}

/** The limits of the results: what was assumed, stood in for and skipped. */
export function Notes({ overview, unread }: Props): ReactNode {
  const { standIns = [], skipped = [], assumptions } = overview ?? {};
  const skippedCount = skipped.length + unread.length;
  return (
    <section className="drill-notes" aria-label={drillText.notes()}>
      <h2>{drillText.notes()}</h2>
      <p>{resultText.disclaimer() + gap() + resultText.assumedCluster()}</p>
      <p>
        <Sentence of={{ id: assumptions?.keepAlive === true ? "assumedKeptConnections" : "assumedNewConnections" }} />
      </p>
      {standIns.length === 0 ? null : (
        <details open>
          <summary>{drillText.counted({ heading: resultText.standInsHeading(), count: standIns.length })}</summary>
          <NoteList notes={standIns} />
        </details>
      )}
      {skippedCount === 0 ? null : (
        <details>
          <summary>{drillText.counted({ heading: resultText.skippedHeading(), count: skippedCount })}</summary>
          <NoteList notes={skipped}>
            {unread.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </NoteList>
        </details>
      )}
      <p>
        <Link to="/guide/drill/">{drillText.manual()}</Link>
      </p>
    </section>
  );
}

const NOTES_MAX = 500;

export function NoteList({
  notes,
  children,
}: {
  readonly notes: readonly DrillNote[];
  readonly children?: ReactNode;
}): ReactNode {
  return (
    <ul>
      {children}
      {notes.slice(0, NOTES_MAX).map(({ subject, message }, index) => (
        <li key={index}>
          <code>{subject}</code> <Sentence of={message} />
        </li>
      ))}
      {notes.length > NOTES_MAX ? <li>{drillText.moreNotes({ count: notes.length - NOTES_MAX })}</li> : null}
    </ul>
  );
}
