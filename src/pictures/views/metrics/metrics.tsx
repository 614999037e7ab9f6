import type { GraphView, LineView, MetricsView } from "@workbook/engine";
import { type ReactNode, useId, useRef, useState } from "react";
import { metricsViewText } from "../../text/metrics-view.ts";
import { AsText } from "../as-text.tsx";
import { Empty, Frame } from "../frame.tsx";
import type { LiveControls, ViewProps } from "../view-props.ts";
import { Graph, type TimeScale } from "./graph.tsx";
import { clockTime, formatQuantity } from "./scales.ts";
import "./metrics.css";

/** The graph of a PromQL query, or a dashboard of several. Their cursors move together. */
export function Metrics({ data, options, alt, live }: ViewProps<MetricsView>): ReactNode {
  const [draft, setDraft] = useState(options["query"] ?? "");
  const [cursor, setCursor] = useState<number>();
  const input = useRef<HTMLTextAreaElement>(null);
  const errorId = useId();
  const [first] = data.graphs;
  if (first === undefined) return <Empty>{metricsViewText.unmonitored()}</Empty>;
  const isDashboard = first.id !== undefined;
  const error = isDashboard ? undefined : first.error;
  const run = (query: string): void => {
    setDraft(query);
    live?.set({ query });
    // The button that was pressed disappears with the dashboard or the query.
    input.current?.focus();
  };
  return (
    <Frame className="metrics" alt={alt}>
      {live === undefined ? null : (
        <div className="view-bar metrics-bar">
          <textarea
            ref={input}
            rows={1}
            value={draft}
            placeholder={metricsViewText.query()}
            aria-label={metricsViewText.query()}
            aria-invalid={error !== undefined}
            aria-describedby={errorId}
            spellCheck={false}
            autoCapitalize="off"
            onChange={({ target }) => setDraft(target.value)}
            onKeyDown={(event) => {
              if (event.key !== "Enter" || event.shiftKey || event.nativeEvent.isComposing) return;
              event.preventDefault();
              run(draft);
            }}
          />
          <button type="button" className="button-main" onClick={() => run(draft)}>
            {metricsViewText.run()}
          </button>
          <RangeChoice range={data.range} live={live} />
          {isDashboard ? null : (
            <button type="button" onClick={() => run("")}>
              {metricsViewText.dashboard()}
            </button>
          )}
        </div>
      )}
      <div id={errorId} role="status">
        {error === undefined ? null : <QueryError query={first.query} error={error} />}
      </div>
      <div className="metrics-graphs">
        {(error === undefined ? data.graphs : []).map((graph) => (
          <div key={graph.id ?? "query"}>
            <Heading graph={graph} onEdit={live === undefined ? undefined : run} />
            {graph.lines.length === 0 ? (
              <p className="view-empty">{graph.error ?? metricsViewText.noData()}</p>
            ) : (
              <Graph graph={graph} title={titleOf(graph)} scale={data} cursor={cursor} onCursor={setCursor} />
            )}
          </div>
        ))}
      </div>
      <Tables graphs={data.graphs.filter(({ lines }) => lines.length > 0)} scale={data} />
    </Frame>
  );
}

function titleOf({ id }: GraphView): string {
  return id === undefined ? metricsViewText.result() : metricsViewText[`panel.${id}`]();
}

const RANGES = ["5m", "15m", "1h", "6h", "24h"];

function RangeChoice({ range, live }: { readonly range: string; readonly live: LiveControls }): ReactNode {
  return (
    <select
      aria-label={metricsViewText.range()}
      value={range}
      onChange={({ target }) => live.set({ range: target.value })}
    >
      {RANGES.map((choice) => (
        <option key={choice} value={choice}>
          {metricsViewText[choice.endsWith("h") ? "lastHours" : "lastMinutes"]({ count: Number.parseInt(choice, 10) })}
        </option>
      ))}
    </select>
  );
}

/** Prometheus' message. If it names a line and a column, that line follows with the place marked. */
function QueryError({ query, error }: { readonly query: string; readonly error: string }): ReactNode {
  const [, line, column] = /^(\d+):(\d+): /.exec(error) ?? [];
  const text = query.split("\n")[Number(line) - 1];
  const at = Number(column) - 1;
  const marked = /^\w+|^./.exec(text?.slice(at) ?? "")?.[0] ?? " ";
  return (
    <div className="metrics-error view-code">
      <p>{error}</p>
      {text === undefined ? null : (
        <p aria-hidden="true">
          {text.slice(0, at)}
          <mark>{marked}</mark>
          {text.slice(at + marked.length)}
        </p>
      )}
    </div>
  );
}

interface HeadingProps {
  readonly graph: GraphView;
  /** Absent in a chapter. */
  readonly onEdit: ((query: string) => void) | undefined;
}

function Heading({ graph, onEdit }: HeadingProps): ReactNode {
  if (graph.id === undefined) return onEdit === undefined ? <p className="view-code">{graph.query}</p> : null;
  const title = titleOf(graph);
  return (
    <p className="metrics-title">
      <strong>{title}</strong>
      {onEdit === undefined ? null : (
        <button type="button" aria-label={metricsViewText.editOf({ title })} onClick={() => onEdit(graph.query)}>
          {metricsViewText.edit()}
        </button>
      )}
    </p>
  );
}

const COLUMNS = ["first", "lowest", "highest", "last"] as const;

function Tables({ graphs, scale }: { readonly graphs: readonly GraphView[]; readonly scale: TimeScale }): ReactNode {
  if (graphs.length === 0) return null;
  return (
    <AsText summary={metricsViewText.asText()}>
      {graphs.map((graph) => (
        <table key={graph.id ?? "query"} className="view-table">
          <caption>{titleOf(graph)}</caption>
          <thead>
            <tr>
              {(["series", ...COLUMNS] as const).map((column) => (
                <th key={column} scope="col">
                  {metricsViewText[column]()}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {graph.lines.map((line) => (
              <tr key={line.name}>
                <th scope="row">
                  <code>{line.name}</code>
                </th>
                {COLUMNS.map((column) => (
                  <td key={column}>{describePoint(line, landmarksOf(line)[column], graph, scale)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </AsText>
  );
}

function landmarksOf({ values }: LineView): Readonly<Record<(typeof COLUMNS)[number], number>> {
  const present = values.filter((value) => value !== null);
  return {
    first: values.findIndex((value) => value !== null),
    lowest: values.indexOf(Math.min(...present)),
    highest: values.indexOf(Math.max(...present)),
    last: values.findLastIndex((value) => value !== null),
  };
}

function describePoint({ values }: LineView, point: number, { unit }: GraphView, { from, step }: TimeScale): string {
  const value = values[point] ?? null;
  if (value === null) return metricsViewText.noValue();
  return metricsViewText.valueAt({ value: formatQuantity(value, unit), time: clockTime(from + point * step) });
}
