import type { ReactNode } from "react";
import { alertDrawingText } from "../../text/alert-drawing.ts";
import type { DrawingProps } from "../contract.ts";
import { widthOf } from "../kit/fit.ts";
import { Chart, elapsed, useScale } from "../lanes/chart.tsx";
import type { Tone } from "../lanes/model.ts";
import { GrowingBar, Label } from "../lanes/parts.tsx";
import type { Span } from "../sketch/model.ts";
import type { AlertPicture, Reading } from "./reader.ts";

const MINUTE = 60_000;
const PLOT_TOP = 52;
const PLOT_BOTTOM = 200;
const LANE_TOP = 220;
const LANE_HEIGHT = 30;

/** The failures as they happen and as the rule's query sees them, above the states of its alert. */
export function Drawing({ data, share }: DrawingProps<AlertPicture, object>): ReactNode {
  return (
    <Chart
      window={{ from: 0, to: data.length }}
      now={share * data.length}
      height={316}
      gutter={38}
      formatTick={(at) => alertDrawingText.minutes({ value: at / MINUTE })}
    >
      <Plot data={data} />
      <States data={data} />
    </Chart>
  );
}

function Plot({ data }: { readonly data: AlertPicture }): ReactNode {
  const { x, now, left, right } = useScale();
  const { actual, measured, threshold, failures } = data;
  const top = Math.max(threshold, ...actual.map(({ value }) => value));
  const y = (value: number): number => Math.round(PLOT_BOTTOM - (value / top) * (PLOT_BOTTOM - PLOT_TOP));
  const past = (readings: readonly Reading[]): readonly Reading[] => readings.filter(({ at }) => at <= now);
  const steps = past(actual).map(({ at, value }) => `H${x(at)}V${y(value)}`);
  const curve = past(measured).map(({ at, value }, index) => `${index === 0 ? "M" : "L"}${x(at)} ${y(value)}`);
  const actualText = alertDrawingText.actual();
  const keyX = left + widthOf(actualText, "bold", "large") + 34;
  return (
    <>
      <g data-tone="bad">
        <rect className="lane-shade" x={left} y={3} width={14} height={14} />
        <Label x={left + 19} y={10} text={actualText} align={0} />
        <path className="lane-shade" d={`M${left} ${PLOT_BOTTOM}${steps.join("")}H${x(now)}V${PLOT_BOTTOM}Z`} />
        {failures.map((span) =>
          span.from > now ? null : (
            <Label
              key={span.from}
              x={x((span.from + span.to) / 2)}
              y={PLOT_TOP - 11}
              text={alertDrawingText[span === failures.at(-1) ? "outage" : "spike"]()}
            />
          ),
        )}
      </g>
      <path className="lane-axis" d={`M${left} ${PLOT_BOTTOM}H${right}`} />
      {[threshold, top].map((value) => (
        <text key={value} className="lane-tick" x={left - 6} y={y(value)} textAnchor="end">
          {`${Math.round(100 * value)}%`}
        </text>
      ))}
      <path className="lane-line lane-dashed" d={`M${left} ${y(threshold)}H${right}`} />
      <Label x={right - 4} y={y(threshold) - 10} text={alertDrawingText.threshold()} align={1} />
      <g data-tone="wait">
        {data.alerts
          .flatMap(({ from, to }) => [from, to])
          .filter((at) => at <= now && at < data.length)
          .map((at) => (
            <path key={at} className="lane-line lane-dashed" d={`M${x(at)} ${y(threshold)}V${LANE_TOP}`} />
          ))}
      </g>
      <g data-tone="act">
        <path className="lane-line lane-strong" d={`M${keyX} 10h14${curve.join("")}`} />
        <Label x={keyX + 19} y={10} text={alertDrawingText.measured({ value: data.window / MINUTE })} align={0} />
      </g>
    </>
  );
}

function States({ data: { alerts, failures } }: { readonly data: AlertPicture }): ReactNode {
  const { x, now, left, right } = useScale();
  const outageAt = failures.at(-1)?.from ?? 0;
  const last = alerts.at(-1);
  const pending = { from: last?.from ?? 0, to: last?.firedAt ?? 0 };
  const pendingWidth = x(pending.to) - x(pending.from);
  const isNameOutside =
    pendingWidth > 0 && pendingWidth < widthOf(alertDrawingText.pending(), "sans", "large") && pending.to <= now;
  const row = { y: LANE_TOP, height: LANE_HEIGHT };
  return (
    <>
      <rect className="lane-track" x={left} width={right - left} rx={5} {...row} />
      <Label x={0} y={LANE_TOP + LANE_HEIGHT / 2} text={alertDrawingText.alert()} align={0} />
      {alerts.map(({ from, to, firedAt }) => (
        <g key={from}>
          <GrowingBar bar={{ from, to: firedAt ?? to, tone: "wait", text: alertDrawingText.pending() }} {...row} />
          <GrowingBar bar={{ from: firedAt ?? to, to, tone: "bad", text: alertDrawingText.firing() }} {...row} />
        </g>
      ))}
      {isNameOutside ? (
        <Label x={x(pending.from) + 3} y={LANE_TOP - 10} text={alertDrawingText.pending()} tone="wait" align={0} />
      ) : null}
      {elapsed(alerts, now).map(({ from, to, firedAt, isFalse }) => {
        if (firedAt === undefined)
          return to < now ? (
            <Remark key={from} from={from} to={to} tone="good" text={alertDrawingText.quiet()} />
          ) : null;
        if (firedAt > now) return null;
        if (isFalse)
          return <Remark key={from} from={firedAt} to={firedAt} tone="bad" text={alertDrawingText.falsePage()} />;
        const text = alertDrawingText.paged({ value: (firedAt - outageAt) / MINUTE });
        return <Remark key={from} from={outageAt} to={firedAt} tone="plain" text={text} />;
      })}
      <path className="lane-axis" d={`M${x(now)} ${PLOT_TOP}V${LANE_TOP}`} opacity={x(now) < right ? 1 : 0} />
    </>
  );
}

/** A bracket below the alert's lane, with its meaning. */
function Remark({ from, to, tone, text }: Span & { readonly tone: Tone; readonly text: string }): ReactNode {
  const { x } = useScale();
  const y = LANE_TOP + LANE_HEIGHT + 3;
  return (
    <g data-tone={tone}>
      <path className="lane-line" d={`M${x(from)} ${y}v6H${x(to)}v-6`} />
      <Label x={x((from + to) / 2)} y={y + 18} text={text} />
    </g>
  );
}
