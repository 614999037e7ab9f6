// The strips below the apps: their revisions, or their running Pods over time.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Box } from "../../../views/geometry.ts";
import { Covered } from "../../kit/controls/covered.tsx";
import { fit, widthOf } from "../../kit/layout/fit.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { Revision, UptimeMark } from "./model.ts";

/** The circle of a revision, whose middle is `rise` above the bottom of the strip. */
const DOT = { radius: 11, rise: 33, versionDrop: 22 };
const ARROW = { rise: 22, tipLength: 9, captionRise: 31 };
const STEP_MAX = 84;

export function History({ revisions, ...box }: Box & { readonly revisions: readonly Revision[] }): ReactNode {
  const { x, y, width, height } = box;
  const caption = pathsPictureText.revisions();
  const left = x + widthOf(caption) + DOT.radius;
  const step = Math.min(STEP_MAX, (x + width - left) / Math.max(1, revisions.length));
  const xOf = (number: number): number => left + step * (0.5 + revisions.findIndex((one) => one.number === number));
  const lineY = y + height - DOT.rise;
  const current = revisions.at(-1)?.number ?? 0;
  // The arrows of several rollbacks would cover each other.
  const lastRollback = revisions
    .filter(({ restores }) => revisions.some(({ number }) => number === restores))
    .slice(-1);
  return (
    <>
      <Label x={x} y={lineY} anchor="start" ink={INK.quiet}>
        {caption}
      </Label>
      <path d={`M${left} ${lineY}H${xOf(current)}`} stroke="var(--line)" strokeWidth={4} />
      {lastRollback.map(({ number, restores }) =>
        restores === undefined ? null : (
          <g key={number}>
            <path
              d={`M${xOf(restores)} ${lineY}v${-ARROW.rise}H${xOf(number)}v${ARROW.tipLength}m-4-5l4 5 4-5`}
              fill="none"
              stroke={INK.act}
              strokeWidth={1.8}
            />
            <Label x={(xOf(restores) + xOf(number)) / 2} y={lineY - ARROW.captionRise} ink={INK.act}>
              {pathsPictureText.rollback()}
            </Label>
          </g>
        ),
      )}
      {revisions.map(({ number, version, cover, renumberedTo }) => (
        <g key={number} color={number === current ? INK.act : INK.quiet}>
          <circle
            cx={xOf(number)}
            cy={lineY}
            r={DOT.radius}
            fill={number === current ? INK.act : INK.paper}
            stroke="currentColor"
            strokeWidth={1.5}
            strokeDasharray={renumberedTo === undefined ? undefined : "3 3"}
          />
          <Label x={xOf(number)} y={lineY} font="bold" ink={number === current ? INK.paper : INK.plain}>
            {number}
          </Label>
          <Covered cover={cover}>
            <Text
              x={xOf(number)}
              y={lineY + DOT.versionDrop}
              text={
                renumberedTo === undefined
                  ? [version || "?", version.replace(/^.*-(?=\d)/, "")]
                  : pathsPictureText.renumbered({ number: renumberedTo })
              }
              room={step}
            />
          </Covered>
        </g>
      ))}
    </>
  );
}

export function uptimeText({ outages, downSeconds: seconds }: UptimeMark): string {
  return outages.length === 0 ? pathsPictureText.neverDown() : pathsPictureText.downFor({ seconds });
}

const CAPTION = 20;
const AXIS = 16;
const BOTTOM_MARGIN = 2;
/** The numbers of Pods, at both ends of the chart and in each outage. */
const COUNT = { belowTop: 4, riseMin: 6, zeroRise: 11 };
/** The scale does not change until there are more Pods than this. */
const SCALE_MIN = 8;

interface UptimeProps extends Box {
  readonly uptime: UptimeMark;
  readonly share: number;
}

/** The old Pods are gray, and the new ones are stacked on them. */
export function Uptime({ uptime, share, ...box }: UptimeProps): ReactNode {
  const { counts, outages } = uptime;
  const x = box.x + AXIS;
  const width = box.width - 2 * AXIS;
  const top = box.y + CAPTION;
  const bottom = box.y + box.height - BOTTOM_MARGIN;
  const unit = (bottom - top) / Math.max(SCALE_MIN, ...counts.map(({ running }) => running));
  const areaOf = (pods: "running" | "old"): string => {
    const steps = counts
      .filter((count) => count.share <= share)
      .map((count) => `H${x + count.share * width}V${bottom - count[pods] * unit}`);
    return `M${x} ${bottom}${steps.join("")}H${x + share * width}V${bottom}Z`;
  };
  const ends = [
    { labelX: x - AXIS / 2, pods: counts[0]?.running },
    { labelX: x + width + AXIS / 2, pods: counts.at(-1)?.running },
  ];
  return (
    <>
      <Label x={x} y={box.y + CAPTION / 2} anchor="start" ink={INK.quiet}>
        {pathsPictureText.runningPods()}
      </Label>
      <Label
        x={x + width}
        y={box.y + CAPTION / 2}
        anchor="end"
        font="bold"
        ink={outages.length === 0 ? INK.good : INK.bad}
      >
        {uptimeText(uptime)}
      </Label>
      <path d={areaOf("running")} fill="var(--sheet-blue)" />
      <path d={areaOf("old")} fill={INK.quiet} />
      <path d={`M${x} ${bottom}h${width}`} stroke={INK.edge} />
      {ends.map(({ labelX, pods = 0 }) => (
        <Label
          key={labelX}
          x={labelX}
          y={bottom - Math.max(COUNT.riseMin, pods * unit - COUNT.belowTop)}
          ink={INK.plain}
        >
          {pods}
        </Label>
      ))}
      {outages.map(([from, to]) => (
        <g key={from} opacity={Number(from <= share)}>
          <path d={`M${x + from * width} ${bottom - 1}H${x + to * width}`} stroke={INK.bad} strokeWidth={4} />
          <Label x={x + ((from + to) / 2) * width} y={bottom - COUNT.zeroRise} font="bold" ink={INK.bad}>
            {fit(["0"], (to - from) * width)}
          </Label>
        </g>
      ))}
    </>
  );
}
