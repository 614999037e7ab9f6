// The graph of a measure that is an age, such as that of the oldest receipt. It takes the place of the graph of requests.
import type { Gauge } from "@workbook/labs";
import type { ReactNode } from "react";
import { incidentReportText } from "./text/incident-report.ts";
import { percent } from "../../pictures/views/time/axis.tsx";
import { stopwatch } from "../../workbench/practice/stopwatch.ts";
import { barStyle, CursorAndMarks, GraphLegend, type PlotProps } from "./graph-parts.tsx";
import "./gauge.lazy.css";

type Reading = Gauge["readings"][number];

/** The plot is at least this many times as high as the limit. */
const HEADROOM = 1.5;

/** The value, and each count that is worth reading. */
export function GaugeFacts({ gauge, reading }: { readonly gauge: Gauge; readonly reading: Reading }): ReactNode {
  const age = ageOf(reading, gauge.limit);
  return (
    <>
      <strong>{incidentReportText[`measure.${gauge.measure}`]()}</strong>
      <span className="requests-latest" data-kind={age.kind}>
        {age.text}
      </span>
      {countsOf(reading).map(({ name, text }) => (
        <span key={name} className={isPresent(name) ? undefined : "requests-latest"} data-kind="bad">
          {text}
        </span>
      ))}
    </>
  );
}

/** An empty queue has no oldest receipt, and is not healthy if the receipts never reach it. */
export function ageOf(
  { value, kind, counts }: Reading,
  limit: number,
): Pick<Reading, "kind"> & { readonly text: string } {
  return {
    text: counts.waiting === 0 ? incidentReportText.noneWaiting() : stopwatch(value),
    kind: value > limit ? "slow" : kind,
  };
}

const COUNTS = ["waiting", "unreadable", "failed", "lost", "repeated"] as const;

/** Whether a count is of work that is still open, and not of harm that was done. */
function isPresent(name: string): boolean {
  return name === "waiting" || name === "unreadable";
}

export function countsOf({ counts }: Reading): readonly {
  readonly name: string;
  readonly text: string;
}[] {
  return COUNTS.flatMap((name) => {
    const count = counts[name];
    const isShown = count !== undefined && (count > 0 || isPresent(name));
    return isShown ? [{ name, text: incidentReportText[`count.${name}`]({ count }) }] : [];
  });
}

/** What the fault did before the ticket is not part of the learner's result. */
export function harmsSinceTicket({ readings }: Pick<Gauge, "readings">): readonly string[] {
  const before = readings.findLast(({ at }) => at <= 0)?.counts ?? {};
  const after = readings.at(-1)?.counts ?? {};
  return COUNTS.filter((name) => !isPresent(name)).flatMap((name) => {
    const count = (after[name] ?? 0) - (before[name] ?? 0);
    return count > 0 ? [incidentReportText[`count.${name}`]({ count })] : [];
  });
}

interface BarsProps extends PlotProps {
  readonly gauge: Gauge;
}

/** One bar for each reading, below or above the dashed line of the limit. A red cap marks lost or repeated work. */
export function GaugeBars({ gauge: { readings, limit, periodMillis }, ...plot }: BarsProps): ReactNode {
  const highest = Math.max(limit * HEADROOM, ...readings.map(({ value }) => value));
  return (
    <div className="requests-plot" aria-hidden="true">
      <div className="gauge-bars">
        {readings.map(({ at, value, kind }) => (
          <span
            key={at}
            data-kind={value > limit ? "slow" : "good"}
            data-harm={kind === "bad"}
            style={{ ...barStyle(plot, at - periodMillis, periodMillis), height: percent(value, highest) }}
          />
        ))}
        <hr style={{ bottom: percent(limit, highest) }} />
      </div>
      <CursorAndMarks {...plot} />
    </div>
  );
}

export function GaugeLegend({ gauge, marks }: Pick<BarsProps, "gauge" | "marks">): ReactNode {
  const limit = stopwatch(gauge.limit);
  const hasHarm = gauge.readings.some(({ kind }) => kind === "bad");
  const bars = [
    { kind: "good", text: incidentReportText.withinLimit({ limit }) },
    { kind: "slow", text: incidentReportText.overLimit() },
    ...(hasHarm ? [{ kind: "harm", text: incidentReportText.harm() }] : []),
  ];
  return <GraphLegend bars={bars} marks={marks} />;
}

/** Where the first bar begins, unless the ticket is earlier. */
export function startOf({ readings, periodMillis }: Gauge): number {
  return Math.min(0, (readings[0]?.at ?? 0) - periodMillis);
}
