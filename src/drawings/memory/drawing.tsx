import type { ReactNode } from "react";
import { timeLanesText } from "../../text/time-lanes.ts";
import type { DrawingProps } from "../contract.ts";
import { mix, progress } from "../kit/motion.ts";
import { useNames } from "../kit/names.ts";
import { Pod } from "../kit/shapes.tsx";
import { widthOf } from "../kit/fit.ts";
import { Chart, useScale } from "../lanes/chart.tsx";
import { Label } from "../lanes/parts.tsx";
import type { MemoryPicture, PodMemory } from "./reader.ts";

const COLUMN_WIDTH = 84;
const TOP = 26;

/** The height is the node's memory. The neighbor takes its share from the top, and the Pod from the bottom. */
export function Drawing({
  data,
  options,
  share,
}: DrawingProps<MemoryPicture, { readonly height?: number }>): ReactNode {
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
  const { left, right, bottom } = useScale();
  const named = useNames();
  const y = (mebibytes: number): number => mix(bottom, TOP, mebibytes / allocatable);
  const taken = Math.round(neighbor.usage?.last ?? 0);
  const ceiling = y(allocatable - taken);
  const excess = pod.request + neighbor.request - allocatable;
  const requests = [
    { ...neighbor, top: allocatable },
    { ...pod, top: pod.request },
  ];
  return (
    <>
      <Label x={COLUMN_WIDTH / 2} y={10} text={timeLanesText.requested()} />
      <Label x={left} y={10} text={timeLanesText.used({ value: allocatable })} align={0} />
      <path
        className="lane-track"
        d={`M0 ${TOP}H${COLUMN_WIDTH}V${bottom}H0ZM${left} ${TOP}H${right}V${bottom}H${left}Z`}
      />
      {requests.map(({ name, request, top }) => (
        <g key={name} data-tone="act" {...named(name)}>
          <path className="lane-bar" d={`M0 ${y(top)}H${COLUMN_WIDTH}V${y(top - request)}H0Z`} />
          <text x={COLUMN_WIDTH / 2} y={y(top - request / 2)} textAnchor="middle">{`${name} ${request}Mi`}</text>
        </g>
      ))}
      <g data-tone="act" {...named(neighbor.name)}>
        <path className="lane-bar" d={`M${left} ${TOP}H${right}V${ceiling}H${left}Z`} />
        <text x={left + 8} y={TOP + 16}>{`${neighbor.name} ${taken}Mi`}</text>
      </g>
      {excess > 0 ? (
        <g data-tone="bad">
          <path className="lane-solid" d={`M0 ${y(pod.request)}H${COLUMN_WIDTH}V${y(pod.request - excess)}H0Z`} />
          <Pod x={left + 18} y={y(pod.request - excess / 2)} radius={14} name={pod.name} look="outline" />
          <Label x={left + 38} y={y(pod.request - excess / 2)} text={timeLanesText.noRoom()} align={0} />
        </g>
      ) : (
        <text className="lane-tick" x={left + 8} y={ceiling + 10}>
          {timeLanesText.free()}
        </text>
      )}
      <Usage pod={pod} room={allocatable - taken} y={y} />
    </>
  );
}

function Usage({
  pod: { name, usage, request, limit, failure },
  room,
  y,
}: {
  /** What the neighbor leaves free. */
  readonly room: number;
  readonly pod: PodMemory;
  readonly y: (used: number) => number;
}): ReactNode {
  const { x, now, left, right } = useScale();
  const named = useNames();
  if (usage === undefined) return null;
  const end = x(Math.min(now, usage.to));
  const used = mix(usage.first, usage.last, progress(now, usage.from, usage.to));
  const xOf = (mebibytes: number): number => x(mix(usage.from, usage.to, progress(mebibytes, usage.first, usage.last)));
  const crossing = xOf(request);
  // A node has a reserve beyond what it offers to Pods, which is not drawn.
  const peak = Math.min(used, room);
  const ceiling = y(room);
  const slope = `L${peak < used ? xOf(peak) : end} ${y(peak)}H${end}`;
  const over = timeLanesText.overRequest();
  const fits =
    y(request) - y(used) > 56 &&
    (end - crossing) * (1 - 16 / (y(request) - y(used))) > widthOf(over, "sans", "large") + 6;
  const hasFailed = failure !== undefined && now >= usage.to;
  const causes: Readonly<Record<string, string>> = {
    Evicted: timeLanesText.evicted(),
    OOMKilled: timeLanesText.oomKilled(),
  };
  return (
    <>
      <g data-tone="act" {...named(name)}>
        <path className="lane-bar" d={`M${x(usage.from)} ${y(0)}V${y(usage.first)}${slope}V${y(0)}Z`} />
        <path className="lane-line lane-dashed" d={`M${COLUMN_WIDTH} ${y(request)}H${right}`} />
        {y(0) - y(used) > 40 ? (
          <text x={end - 6} y={y(0) - 12} textAnchor="end">
            {name}
          </text>
        ) : null}
      </g>
      {used > request ? (
        <g data-tone="wait">
          <path className="lane-bar" d={`M${crossing} ${y(request)}${slope}V${y(request)}Z`} />
          {fits ? (
            <text x={end - 6} y={y(request) - 10} textAnchor="end">
              {over}
            </text>
          ) : null}
        </g>
      ) : null}
      {limit === undefined ? null : (
        <g data-tone="bad">
          <path className="lane-line lane-strong" d={`M${left} ${y(limit)}H${right}`} />
          <Label x={left + 8} y={y(limit) + 12} text={timeLanesText.limit({ name, value: limit })} align={0} />
        </g>
      )}
      {hasFailed ? <path className="lane-line" data-tone="bad" d={`M${end} ${y(peak)}V${ceiling - 22}`} /> : null}
      <Pod x={end} y={y(peak)} radius={14} name={name} look={hasFailed ? "failing" : "solid"} />
      {hasFailed ? (
        <text x={Math.min(right - 6, end + 90)} y={ceiling - 32} textAnchor="end" fontWeight={600}>
          {`${name} ${causes[failure] ?? failure}`}
        </text>
      ) : null}
    </>
  );
}
