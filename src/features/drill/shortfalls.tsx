import {
  type Acceptance,
  acceptanceOf,
  type DrillNote,
  type DrillOverview,
  type DrillResult,
  type DrillSentence,
  unmatchedIn,
} from "@workbook/labs";
import type { ReactNode } from "react";
import { drillText } from "./text/drill.ts";
import { NoteList } from "./notes.tsx";
import { resultText } from "./sentence.tsx";

interface Props {
  readonly overview: DrillOverview;
  readonly results: readonly DrillResult[];
  readonly isDone: boolean;
}

/** What the table does not show: what was not tried, has no patch, is accepted, or was skipped because it serves only metrics. */
export function Shortfalls({ overview, results, isDone }: Props): ReactNode {
  const { contradictions, untried, skipped, acceptances } = overview;
  const accepted = [...contradictions, ...untried, ...results].flatMap((item) => {
    const entry = acceptanceOf(acceptances, item);
    return entry === undefined ? [] : { subject: `${entry.subject} ${entry.drill}`, message: acceptedSentence(entry) };
  });
  const withoutPatch = results.flatMap(({ workload, id, noPatch }) =>
    noPatch === undefined ? [] : { subject: `${workload} ${id}`, message: noPatch },
  );
  const unmatched = (isDone ? unmatchedIn(overview, results) : []).map((entry): DrillNote => {
    const facts = { drill: entry.drill, place: placeOf(entry) };
    return { subject: entry.subject, message: { id: "unmatchedAcceptance", facts } };
  });
  const metrics = skipped.filter(({ message }) => message.id === "skippedOnlyMetrics");
  return (
    <>
      <Warning heading={resultText.untriedHeading()} notes={untried} />
      <Warning heading={resultText.unmatchedHeading()} notes={unmatched} />
      <Folded heading={drillText.withoutPatch()} notes={withoutPatch} />
      <Folded heading={resultText.acceptedHeading()} notes={accepted} />
      <Folded heading={drillText.skippedWorkloads()} notes={metrics} />
    </>
  );
}

export function acceptedSentence(entry: Acceptance): DrillSentence {
  return { id: "acceptedBecause", facts: { place: placeOf(entry), reason: entry.reason } };
}

function placeOf({ origin: { file, line } }: Acceptance): string {
  return line === undefined ? file : `${file}:${line}`;
}

interface ListProps {
  readonly heading: string;
  readonly notes: readonly DrillNote[];
}

export function Warning({ heading, notes }: ListProps): ReactNode {
  return notes.length === 0 ? null : (
    <div className="warning">
      <h3>{heading}</h3>
      <NoteList notes={notes} />
    </div>
  );
}

function Folded({ heading, notes }: ListProps): ReactNode {
  return notes.length === 0 ? null : (
    <details className="drill-steps">
      <summary>{drillText.counted({ heading, count: notes.length })}</summary>
      <NoteList notes={notes} />
    </details>
  );
}
