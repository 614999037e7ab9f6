import type { GraphView, LineView, MetricsView } from "@workbook/engine";
import { type KeyboardEvent, type PointerEvent, type ReactNode, useState } from "react";
import { metricsViewText } from "../../text/metrics-view.ts";
import { separator } from "../../../text/join.ts";
import { clockTime, formatQuantity, levelsFor, ticksBetween } from "./scales.ts";

export type TimeScale = Pick<MetricsView, "from" | "step" | "points">;

interface Props {
  readonly graph: GraphView;
  readonly title: string;
  readonly scale: TimeScale;
  /** The point whose values the legend shows, if the reader has chosen one. Otherwise it is the last. */
  readonly cursor: number | undefined;
  readonly onCursor: (point: number | undefined) => void;
}

const COLORS = ["blue", "orange", "teal", "pink", "violet"] as const;
const DASHES = ["none", "6 4", "1 4"] as const;

/** In pixels, including the round ends. */
const STRIPE = 8;

/** The height of the bar of an alert's state, in pixels. */
const BAR = 16;

/** Pointing at an entry of the legend brings its line forward. */
export function Graph({ graph, title, scale, cursor, onCursor }: Props): ReactNode {
  const { lines, unit, omitted } = graph;
  const isStates = graph.id === "alerts";
  const [pointed, setPointed] = useState<string>();
  const last = scale.points - 1;
  const point = Math.min(cursor ?? last, last);
  const time = clockTime(scale.from + point * scale.step);
  const valueOf = ({ values }: LineView): string => {
    const value = values[point] ?? (isStates ? 0 : null);
    return value === null ? metricsViewText.noValue() : formatQuantity(value, unit);
  };
  const follow = ({ currentTarget, clientX }: PointerEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    onCursor(Math.max(0, Math.min(last, Math.round(((clientX - left) / width) * last))));
  };
  const move = (event: KeyboardEvent): void => {
    const distance = KEY_MOVES[event.key];
    if (distance === undefined) return;
    event.preventDefault();
    onCursor(Math.max(0, Math.min(last, point + distance)));
  };
  return (
    <>
      <div
        className="graph-plot"
        style={isStates ? { height: lines.length * (BAR + 6) } : undefined}
        role="slider"
        tabIndex={0}
        aria-label={metricsViewText.cursor({ title })}
        aria-valuemin={0}
        aria-valuemax={last}
        aria-valuenow={point}
        aria-valuetext={[time, ...lines.map((line) => line.name + separator("colon") + valueOf(line))].join(
          separator("semicolon"),
        )}
        onPointerDown={follow}
        onPointerMove={follow}
        onPointerLeave={({ pointerType }) => (pointerType === "mouse" ? onCursor(undefined) : undefined)}
        onKeyDown={move}
        onBlur={() => onCursor(undefined)}
      >
        <Plot graph={graph} scale={scale} cursor={cursor === undefined ? undefined : point} pointed={pointed} />
      </div>
      <ul className="graph-legend" aria-label={metricsViewText.at({ time })}>
        {lines.map((line, index) => (
          <li key={line.name} onPointerEnter={() => setPointed(line.name)} onPointerLeave={() => setPointed(undefined)}>
            <svg width="18" height="6" aria-hidden="true">
              {isStates ? <rect width="18" height="6" {...fillOf(line)} /> : <path d="M1 3H17" {...strokeOf(index)} />}
            </svg>
            <code>{line.name}</code>
            <b>{valueOf(line)}</b>
          </li>
        ))}
      </ul>
      {omitted === 0 ? null : <p className="view-note">{metricsViewText.omitted({ count: omitted })}</p>}
    </>
  );
}

const KEY_MOVES: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
};

function strokeOf(index: number): { readonly "data-color"?: string; readonly strokeDasharray?: string } {
  return {
    "data-color": COLORS[index % COLORS.length] ?? "blue",
    strokeDasharray: DASHES[Math.floor(index / COLORS.length)] ?? "none",
  };
}

function fillOf({ name }: LineView): { readonly fill: string } {
  return { fill: name.endsWith("firing") ? "var(--bad)" : "var(--wait)" };
}

/** A row for each state of an alert, with a bar while it lasts. */
function StateBars({ lines }: { readonly lines: readonly LineView[] }): ReactNode {
  return (
    <svg>
      {lines.map((line, row) => {
        const share = (points: number): string => `${((100 * points) / (line.values.length - 1)).toFixed(2)}%`;
        const isOn = line.values.map((value) => (value ?? 0) > 0);
        const place = { y: row * (BAR + 6) + 3, height: BAR, rx: 3 };
        return (
          <g key={line.name} {...fillOf(line)}>
            <rect width="100%" opacity={0.08} {...place} />
            {isOn.map((on, from) => {
              if (!on || isOn[from - 1] === true) return null;
              const to = isOn.includes(false, from) ? isOn.indexOf(false, from) : Math.max(isOn.length - 1, from + 1);
              return <rect key={from} x={share(from)} width={share(to - from)} {...place} />;
            })}
          </g>
        );
      })}
    </svg>
  );
}

type PlotProps = Pick<Props, "graph" | "scale" | "cursor"> & { readonly pointed: string | undefined };

function Plot({ graph, scale: { from, step, points }, cursor, pointed }: PlotProps): ReactNode {
  const isStates = graph.id === "alerts";
  const { unit } = graph;
  const lines = isStates ? [] : graph.lines;
  const levels = levelsFor(
    lines.flatMap(({ values }) => values.filter((value) => value !== null)),
    unit,
  );
  const [bottom = 0] = levels;
  const top = levels.at(-1) ?? 1;
  const x = (point: number): string => ((100 * point) / (points - 1)).toFixed(2);
  const y = (value: number): string => ((100 * (top - value)) / (top - bottom)).toFixed(2);
  // A segment without length draws a dot, so a value between two gaps is visible.
  const pathOf = ({ values }: LineView): string =>
    values
      .map((value, point) => {
        if (value === null) return "";
        return (values[point - 1] ?? null) === null ? `M${x(point)} ${y(value)}h0` : `L${x(point)} ${y(value)}`;
      })
      .join("");
  // Each solid line is drawn again in short stripes, which show where it runs beneath another.
  const striped = pointed === undefined && lines.length > 1 ? lines.slice(0, COLORS.length) : [];
  return (
    <>
      {isStates ? <StateBars lines={graph.lines} /> : null}
      {(isStates ? [] : levels).map((level) => (
        <span key={level} className="graph-level" style={{ top: `${y(level)}%` }}>
          <i>{level === 0 ? 0 : formatQuantity(level, unit, Math.max(top, -bottom))}</i>
        </span>
      ))}
      {ticksBetween(from, from + (points - 1) * step).map((at) => (
        <span key={at} className="graph-tick" style={{ left: `${x((at - from) / step)}%` }}>
          {clockTime(at).slice(0, 5)}
        </span>
      ))}
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        {lines.map((line, index) => (
          <path
            key={line.name}
            d={pathOf(line)}
            opacity={pointed === undefined || pointed === line.name ? 1 : 0.15}
            {...strokeOf(index)}
          />
        ))}
        {striped.map((line, index) => (
          <path
            key={line.name}
            d={pathOf(line)}
            {...strokeOf(index)}
            strokeDasharray={`${STRIPE - 2} ${STRIPE * (striped.length - 1) + 2}`}
            strokeDashoffset={STRIPE * index}
          />
        ))}
      </svg>
      {cursor === undefined ? null : (
        <span className="graph-cursor" style={{ left: `${x(cursor)}%` }}>
          {lines.map(({ name, values }, index) => {
            const value = values[cursor] ?? null;
            const color = strokeOf(index)["data-color"];
            return value === null ? null : <i key={name} data-color={color} style={{ top: `${y(value)}%` }} />;
          })}
          <b style={{ translate: `-${x(cursor)}%` }}>{clockTime(from + cursor * step)}</b>
        </span>
      )}
    </>
  );
}
