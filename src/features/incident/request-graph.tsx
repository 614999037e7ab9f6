import type { CSSProperties, ReactNode } from "react";
import type { Customers } from "@workbook/labs";
import { formatDuration, percent, ticksUntil, TimeAxis } from "../../pictures/views/time/axis.tsx";
import { incidentReportText } from "./text/incident-report.ts";
import { incidentsText } from "./text/incidents.ts";
import { barStyle, CursorAndMarks, GraphLegend, type PlotProps } from "./graph-parts.tsx";

/** Beyond this, single requests are too narrow to tell apart. */
const SEPARATE_MILLIS_MAX = 900_000;

export function LatestRequest({ customers }: { readonly customers: Customers }): ReactNode {
  const { spans, result, millis = 0 } = customers;
  const span = spans.at(-1);
  if (result === undefined || span === undefined) return null;
  const outcome = incidentReportText.outcome({ result: resultText(result), duration: formatDuration(millis) });
  return (
    <span className="requests-latest" data-kind={kindOf(span)}>
      {incidentsText.latest({ result: span.slow === 0 ? resultText(result) : outcome })}
    </span>
  );
}

export function resultText(result: string): string {
  return result === "timeout" || result === "refused"
    ? incidentsText[result]()
    : incidentsText.httpStatus({ status: result });
}

function kindOf({ failed, slow }: Customers["spans"][number]): "good" | "slow" | "bad" {
  if (failed > 0) return "bad";
  return slow > 0 ? "slow" : "good";
}

interface Props extends Pick<PlotProps, "marks" | "cursor"> {
  readonly spans: Customers["spans"];
  readonly end: number;
  readonly children?: ReactNode;
}

/** One bar for each request of the customers, on an axis that counts from the ticket. Worse ones are taller. */
export function RequestGraph({ spans, marks, cursor, end, children }: Props): ReactNode {
  const ticks = ticksUntil(end);
  const from = Math.min(0, spans[0]?.from ?? 0, ...marks.map(({ at }) => at));
  const to = ticks.at(-1) ?? end;
  const sum = (field: "failed" | "slow" | "requests"): number => spans.reduce((total, span) => total + span[field], 0);
  return (
    <section className="requests" aria-label={incidentsText.requests()}>
      <p className="requests-head">
        <strong>{incidentsText.requests()}</strong>
        <span>{incidentsText.failedOf({ failed: sum("failed"), all: sum("requests") })}</span>
        {sum("slow") === 0 ? null : <span>{incidentsText.slowCount({ slow: sum("slow") })}</span>}
        {children}
        <Legend spans={spans} marks={marks} />
      </p>
      <RequestBars spans={spans} marks={marks} cursor={cursor} from={from} to={to} />
      <TicketAxis ticks={ticks} from={from} to={to} />
    </section>
  );
}

/** An axis that counts from the ticket. */
export function TicketAxis({
  ticks,
  from,
  to,
}: Pick<BarsProps, "from" | "to"> & { readonly ticks: readonly number[] }): ReactNode {
  const zero = percent(-from, to - from);
  return (
    <div className="requests-axis" aria-hidden="true">
      <span style={{ width: zero }} />
      <TimeAxis ticks={ticks} />
      <small style={{ left: zero }}>{incidentsText.ticket()}</small>
    </div>
  );
}

type BarsProps = PlotProps & Pick<Props, "spans">;

export function RequestBars({ spans, ...plot }: BarsProps): ReactNode {
  return (
    <div className="requests-plot" aria-hidden="true" data-dense={plot.to > SEPARATE_MILLIS_MAX}>
      {spans.map((span) => (
        <span
          key={span.from}
          data-kind={kindOf(span)}
          style={{ ...barStyle(plot, span.from, span.to - span.from), "--count": span.requests } as CSSProperties}
        />
      ))}
      <CursorAndMarks {...plot} />
    </div>
  );
}

export function Legend({ spans, marks }: Pick<Props, "spans" | "marks">): ReactNode {
  const slow = spans.some((span) => span.slow > 0) ? (["slow"] as const) : [];
  const bars = (["good", ...slow, "bad"] as const).map((kind) => ({ kind, text: incidentsText[`legend.${kind}`]() }));
  return <GraphLegend bars={bars} marks={marks} />;
}
