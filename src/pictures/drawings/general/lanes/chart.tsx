import { type Context, createContext, type ReactNode, useContext } from "react";
import { formatPhrase } from "../../../text/time-lanes.ts";
import { NARROW, Svg, useWidth } from "../../kit/canvas/canvas.tsx";
import { mix, progress } from "../../kit/layout/motion.ts";
import { secondTicks } from "../../kit/layout/ticks.ts";
import type { Span } from "../../sketch/model.ts";
import "./lanes.css";

export interface Scale {
  readonly window: Span;
  /** The displayed time. */
  readonly now: number;
  readonly width: number;
  readonly left: number;
  readonly right: number;
  /** The vertical position of the axis. */
  readonly bottom: number;
  /** Whether titles go above their lanes instead of beside them. */
  readonly isNarrow: boolean;
  readonly x: (time: number) => number;
}

interface Props {
  readonly window: Span;
  readonly now: number;
  readonly height: number | undefined;
  /** The space to the left of the axis. By default, it fits the lanes' titles. */
  readonly gutter?: number;
  /** The space to its right. */
  readonly margin?: number;
  /** By default, they are at round numbers of seconds. */
  readonly ticks?: readonly number[];
  /** By default, ticks are labeled in seconds. */
  readonly formatTick?: (at: number) => string;
  /** The grips, which can use the scale too. */
  readonly controls?: ReactNode;
  readonly children: ReactNode;
}

const HEIGHT = 310;
const MARGIN = { titles: 122, narrowLeft: 14, right: 20, bottom: 24 };
const TICK = { length: 4, labelDrop: 14 };

export const ScaleContext: Context<Scale | undefined> = createContext<Scale | undefined>(undefined);

export function useScale(): Scale {
  const scale = useContext(ScaleContext);
  if (scale === undefined) throw new Error("this part must be inside a Chart");
  return scale;
}

/** A fixed time axis whose elapsed part is darker. The figure around it has the description for screen readers. */
export function Chart(props: Props): ReactNode {
  const { window, now, height = HEIGHT, gutter, margin = MARGIN.right, formatTick, controls, children } = props;
  const [element, width] = useWidth();
  const isNarrow = width < NARROW;
  const left = gutter ?? (isNarrow ? MARGIN.narrowLeft : MARGIN.titles);
  const right = width - margin;
  const bottom = height - MARGIN.bottom;
  const x = (time: number): number => Math.round(10 * mix(left, right, progress(time, window.from, window.to))) / 10;
  return (
    <div ref={element}>
      <ScaleContext value={{ window, now, width, left, right, bottom, isNarrow, x }}>
        <Svg className="lane-chart" width={width} height={height} controls={controls} aria-hidden>
          <path className="lane-axis" d={`M${left} ${bottom}H${right}`} />
          {(props.ticks ?? secondTicks(window.from, window.to, right - left)).map((at) => (
            <g key={at}>
              <path className="lane-axis" d={`M${x(at)} ${bottom}v${TICK.length}`} />
              <text className="lane-tick" x={x(at)} y={bottom + TICK.labelDrop} textAnchor="middle">
                {formatTick?.(at) ?? formatPhrase({ key: "seconds" }, at)}
              </text>
            </g>
          ))}
          <path className="lane-line" d={`M${left} ${bottom}H${x(now)}`} />
          {children}
        </Svg>
      </ScaleContext>
    </div>
  );
}

/** The time at a horizontal position, which may be beyond the axis. */
export function timeAt({ window, left, right }: Scale, position: number): number {
  return mix(window.from, window.to, (position - left) / (right - left));
}

/** The spans that have begun, cut off at the displayed time. */
export function elapsed<Item extends Span>(spans: readonly Item[], now: number): readonly Item[] {
  return spans.filter(({ from }) => from < now).map((span) => ({ ...span, to: Math.min(span.to, now) }));
}
