// The requests of two Pods in a column, and beside it what they use over time.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import type { DrawingProps } from "../../contract.ts";
import { fit } from "../../kit/layout/fit.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { Chart, useScale } from "../../general/lanes/chart.tsx";
import { Label } from "../../general/lanes/parts.tsx";
import { COLUMN, layOutUsage, type MemoryScale, memoryScale } from "./layout.ts";
import type { MemoryPicture, PodMemory } from "./reader.ts";

const POD_RADIUS = 14;
const TEXT_INSET = 8;
const HEADING_Y = 10;
/** From the edge that each text belongs to. */
const TEXT_GAP = { neighbor: 16, free: 10, name: 12, excess: 10, limit: 12, right: 6 };
const PENDING = { podX: 18, textX: 38 };
const FAILURE = { lineLift: 22, textLift: 32, textReach: 90 };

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
      gutter={COLUMN.width + COLUMN.gap}
    >
      <NodeMemory {...data} />
    </Chart>
  );
}

function NodeMemory(data: MemoryPicture): ReactNode {
  const { allocatable, neighbor, pod } = data;
  const named = useNames();
  const scale = memoryScale(useScale(), data);
  const { left, right, y, free } = scale;
  const inColumn = (low: number, high: number): string => `M0 ${y(high)}H${COLUMN.width}V${y(low)}H0Z`;
  const overTime = (low: number, high: number): string => `M${left} ${y(high)}H${right}V${y(low)}H${left}Z`;
  const unrequested = allocatable - neighbor.request;
  const overlapY = y((unrequested + pod.request) / 2);
  const requests = [
    { ...neighbor, low: unrequested },
    { ...pod, low: 0 },
  ];
  return (
    <>
      <Label x={COLUMN.width / 2} y={HEADING_Y} text={timeLanesText.requested()} />
      <Label x={left} y={HEADING_Y} text={timeLanesText.used({ value: allocatable })} align={0} />
      <path className="lane-track" d={inColumn(0, allocatable) + overTime(0, allocatable)} />
      {requests.map(({ name, request, low }) => (
        <g key={name} data-tone="act" {...named(name)}>
          <path className="lane-bar" d={inColumn(low, low + request)} />
          <text x={COLUMN.width / 2} y={y(low + request / 2)} textAnchor="middle">{`${name} ${request}Mi`}</text>
        </g>
      ))}
      <g data-tone="act" {...named(neighbor.name)}>
        <path className="lane-bar" d={overTime(free, allocatable)} />
        <text
          x={left + TEXT_INSET}
          y={y(allocatable) + TEXT_GAP.neighbor}
        >{`${neighbor.name} ${Math.round(allocatable - free)}Mi`}</text>
      </g>
      {pod.request > unrequested ? (
        <g data-tone="bad">
          <path className="lane-solid" d={inColumn(unrequested, pod.request)} />
          <Pod x={left + PENDING.podX} y={overlapY} radius={POD_RADIUS} name={pod.name} look="outline" />
          <Label x={left + PENDING.textX} y={overlapY} text={timeLanesText.noRoom()} align={0} />
        </g>
      ) : (
        <text className="lane-tick" x={left + TEXT_INSET} y={y(free) + TEXT_GAP.free}>
          {timeLanesText.free()}
        </text>
      )}
      <Usage {...pod} scale={scale} />
    </>
  );
}

function Usage({
  name,
  usage,
  request,
  limit,
  failure,
  scale,
}: PodMemory & { readonly scale: MemoryScale }): ReactNode {
  const named = useNames();
  if (usage === undefined) return null;
  const { now, left, right, y, free } = scale;
  const { tip, area, excess, hasRoomForName, excessRoom } = layOutUsage(usage, request, scale);
  const atTip = { x: tip.x - TEXT_GAP.right, textAnchor: "end" } as const;
  const excessText = fit([timeLanesText.overRequest(), ""], excessRoom - TEXT_GAP.right, "sans", "large");
  const hasFailed = failure !== undefined && now >= usage.to;
  const failureX = Math.min(right - TEXT_GAP.right, tip.x + FAILURE.textReach);
  return (
    <>
      <g data-tone="act" {...named(name)}>
        <path className="lane-bar" d={area} />
        <path className="lane-line lane-dashed" d={`M${COLUMN.width} ${y(request)}H${right}`} />
        {hasRoomForName && (
          <text {...atTip} y={y(0) - TEXT_GAP.name}>
            {name}
          </text>
        )}
      </g>
      {excess && (
        <g data-tone="wait">
          <path className="lane-bar" d={excess} />
          {excessText && (
            <text {...atTip} y={y(request) - TEXT_GAP.excess}>
              {excessText}
            </text>
          )}
        </g>
      )}
      {limit !== undefined && (
        <g data-tone="bad">
          <path className="lane-line lane-strong" d={`M${left} ${y(limit)}H${right}`} />
          <Label
            x={left + TEXT_INSET}
            y={y(limit) + TEXT_GAP.limit}
            text={timeLanesText.limit({ name, value: limit })}
            align={0}
          />
        </g>
      )}
      {hasFailed && (
        <path className="lane-line" data-tone="bad" d={`M${tip.x} ${tip.y}V${y(free) - FAILURE.lineLift}`} />
      )}
      <Pod {...tip} radius={POD_RADIUS} name={name} look={hasFailed ? "failing" : "solid"} />
      {hasFailed && (
        <text
          x={failureX}
          y={y(free) - FAILURE.textLift}
          textAnchor="end"
          fontWeight={600}
        >{`${name} ${failureText(failure)}`}</text>
      )}
    </>
  );
}

function failureText(reason: string): string {
  if (reason === "Evicted") return timeLanesText.evicted();
  return reason === "OOMKilled" ? timeLanesText.oomKilled() : reason;
}
