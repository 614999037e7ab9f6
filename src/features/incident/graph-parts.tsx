// What the graph of requests and the graph of a gauge share.
import type { ReactNode } from "react";
import { incidentsText } from "./text/incidents.ts";
import { percent } from "../../pictures/views/time/axis.tsx";

/** Something that the learner did. */
export interface Mark {
  readonly kind: "command" | "change";
  readonly at: number;
}

export interface PlotProps {
  readonly marks: readonly Mark[];
  /** The moment that is shown. Later bars are faint. */
  readonly cursor: number | undefined;
  readonly from: number;
  readonly to: number;
}

/** The place of a bar that begins at a time and has a duration. */
export function barStyle({ from, to }: PlotProps, at: number, millis: number): Record<"left" | "width", string> {
  return { left: percent(at - from, to - from), width: percent(millis, to - from) };
}

export function CursorAndMarks({ marks, cursor, from, to }: PlotProps): ReactNode {
  const xOf = (at: number): string => percent(at - from, to - from);
  return (
    <>
      {cursor === undefined ? null : <b style={{ left: xOf(cursor) }} />}
      {marks.map(({ kind, at }, index) => (
        <i key={index} data-kind={kind} style={{ left: xOf(at) }} />
      ))}
    </>
  );
}

interface LegendProps extends Pick<PlotProps, "marks"> {
  readonly bars: readonly Readonly<Record<"kind" | "text", string>>[];
}

export function GraphLegend({ bars, marks }: LegendProps): ReactNode {
  const kinds = [...new Set(marks.map(({ kind }) => kind))];
  const entries = [...bars, ...kinds.map((kind) => ({ kind, text: incidentsText[`legend.${kind}`]() }))];
  return (
    <span className="requests-legend" aria-hidden="true">
      {entries.map(({ kind, text }) => (
        <span key={kind}>
          <i data-kind={kind} /> {text}
        </span>
      ))}
    </span>
  );
}
