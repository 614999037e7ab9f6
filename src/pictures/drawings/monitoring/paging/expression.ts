// The first comparison of an alerting rule, as a graph against its threshold.
import { rangeQuery, type rulesOf, type SampleSource } from "@workbook/engine";
import type { PlotLine, Row, Span } from "../../sketch/model.ts";
import { say } from "../../sketch/reading.ts";
import { peakOf } from "../../sketch/series.ts";

type Groups = ReturnType<typeof rulesOf>;
type Expression = Groups[number]["rules"][number]["expression"];

const POINTS = 64;
const LINES_MAX = 4;
const DIGITS = 3;
const ROW_WEIGHT = 2.6;
/** The top of the graph, as a multiple of its peak and of the threshold. */
const HEADROOM = { peak: 1.1, threshold: 1.5 };

function comparisonIn(
  expression: Expression,
): { readonly measured: Expression; readonly symbol: string; readonly value: number } | undefined {
  if (expression.kind === "unary") return comparisonIn(expression.operand);
  if (expression.kind !== "binary") return undefined;
  const { left, right, symbol } = expression;
  if (/^[<>=!]/.test(symbol) && right.kind === "number") return { measured: left, symbol, value: right.value };
  return comparisonIn(left) ?? comparisonIn(right);
}

/** The window counts from `epochMillis`. */
export function expressionRow(
  groups: Groups,
  source: { readonly samples: SampleSource; readonly epochMillis: number },
  window: Span,
): Row | undefined {
  const rule = groups.flatMap(({ rules }) => rules).find(({ kind }) => kind === "alerting");
  const comparison = rule && comparisonIn(rule.expression);
  if (rule === undefined || comparison === undefined) return undefined;
  const { measured, symbol, value } = comparison;
  const { samples, epochMillis } = source;
  const step = Math.ceil((window.to - window.from) / POINTS);
  const result = rangeQuery(
    samples,
    rule.query.slice(measured.from, measured.to),
    epochMillis + window.from,
    epochMillis + window.to,
    step,
  );
  const lines = (result.kind === "error" ? [] : result.series).slice(0, LINES_MAX).map((series): PlotLine => {
    const finite = series.samples.filter((sample) => Number.isFinite(sample.value));
    return {
      samples: finite.map((sample) => [sample.at - epochMillis, Number(sample.value.toPrecision(DIGITS))]),
      style: "curve",
      color: "blue",
    };
  });
  const peak = peakOf(lines.flatMap((line) => line.samples));
  const limits = [{ value, text: say("threshold", { symbol, value }) }];
  return {
    title: say("yourRule"),
    subtitle: `for: ${rule.for / 60_000}m`,
    weight: ROW_WEIGHT,
    plot: { max: Math.max(HEADROOM.peak * peak, HEADROOM.threshold * value) || 1, lines, limits },
  };
}
