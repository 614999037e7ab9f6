import type { ReactNode } from "react";
import { timeLanesText } from "../../text/time-lanes.ts";
import type { MemoryPicture, PodMemory } from "../../worker/explorable/lanes/memory.ts";
import { mix, progress } from "../drawing/motion.ts";
import { useNames } from "../drawing/names.ts";
import type { PictureProps } from "../explorable/picture-props.ts";
import { Chart, useScale } from "./chart.tsx";
import { Label, Pod } from "./parts.tsx";

const COLUMN_WIDTH = 84;
/** The top of the scale, as a multiple of the node's memory. */
const HEADROOM = 1.2;

/** Requests are stacked on the left, and usage climbs on the right. Both have the node's memory as their ceiling. */
export function Memory({ data, options, share }: PictureProps<MemoryPicture, { readonly height?: number }>): ReactNode {
  return (
    <Chart
      window={{ from: 0, to: data.length }}
      now={share * data.length}
      height={options.height}
      gutter={COLUMN_WIDTH + 22}
    >
      <Content {...data} />
    </Chart>
  );
}

function Content({ allocatable, neighbor, pod }: MemoryPicture): ReactNode {
  const { x, now, left, right, bottom } = useScale();
  const named = useNames();
  const y = (mebibytes: number): number => mix(bottom, 26, mebibytes / (allocatable * HEADROOM));
  const base = Math.round(neighbor.usage?.last ?? 0);
  const stack = [
    { ...neighbor, below: 0 },
    { ...pod, below: neighbor.request },
  ];
  return (
    <>
      <Label x={COLUMN_WIDTH / 2} y={10} text={timeLanesText.requested()} />
      <Label x={left} y={10} text={timeLanesText.used()} align={0} />
      {stack.map(({ name, request, below, usage }) => (
        <g key={name} data-tone={usage === undefined ? "bad" : "act"} {...named(name)}>
          <rect
            className="lane-bar"
            y={y(below + request)}
            width={COLUMN_WIDTH}
            height={bottom - y(request) - 1}
            rx={4}
          />
          <text x={COLUMN_WIDTH / 2} y={y(below + request / 2)} textAnchor="middle">{`${name} ${request}Mi`}</text>
        </g>
      ))}
      <g data-tone="act" {...named(neighbor.name)}>
        <rect className="lane-bar" x={left} y={y(base)} width={x(now) - left} height={bottom - y(base) - 1} />
        {x(now) - left > COLUMN_WIDTH ? <text x={left + 8} y={y(base / 2)}>{`${neighbor.name} ${base}Mi`}</text> : null}
      </g>
      <path className="lane-line lane-strong" d={`M0 ${y(allocatable)}H${right}`} />
      <Label x={left} y={y(allocatable) - 11} text={timeLanesText.nodeFull({ value: allocatable })} align={0} />
      {pod.limit === undefined ? null : (
        <g data-tone="bad">
          <path className="lane-line lane-strong" d={`M${left} ${y(base + pod.limit)}H${right}`} />
          <Label
            x={left}
            y={y(base + pod.limit) + 12}
            text={timeLanesText.limit({ name: pod.name, value: pod.limit })}
            align={0}
          />
        </g>
      )}
      <Usage pod={pod} y={(used) => y(base + used)} />
    </>
  );
}

function Usage({
  pod: { name, usage, request, failure },
  y,
}: {
  readonly pod: PodMemory;
  readonly y: (used: number) => number;
}): ReactNode {
  const { x, now, left, right } = useScale();
  const named = useNames();
  if (usage === undefined)
    return (
      <>
        <Pod x={left + 14} y={y(0) - 60} radius={14} name={name} look="outline" />
        <Label x={left + 36} y={y(0) - 60} text={timeLanesText.noRoom()} tone="bad" align={0} />
      </>
    );
  const end = x(Math.min(now, usage.to));
  const used = mix(usage.first, usage.last, progress(now, usage.from, usage.to));
  const hasFailed = failure !== undefined && now >= usage.to;
  return (
    <>
      <g data-tone="act" {...named(name)}>
        <path className="lane-bar" d={`M${x(usage.from)} ${y(0)}V${y(usage.first)}L${end} ${y(used)}V${y(0)}Z`} />
        <path className="lane-line lane-dashed" d={`M${left} ${y(request)}H${right}`} />
        <text x={right} y={y(request) + 11} textAnchor="end">
          {timeLanesText.request()}
        </text>
      </g>
      <Pod x={end} y={y(used)} radius={14} name={name} look={hasFailed ? "failing" : "solid"} />
      {hasFailed ? <Label x={end} y={y(used) + 30} text={failure} tone="bad" /> : null}
    </>
  );
}
