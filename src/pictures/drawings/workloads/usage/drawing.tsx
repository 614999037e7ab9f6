// Each Pod's CPU request is a column, which its usage fills. The handle spreads the same load over more Pods.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { DrawingProps } from "../../contract.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import type { UsagePicture } from "./reader.ts";

const VERDICT_Y = 16;
const COLUMN_TOP = 52;
/** Measured up from the lower edge. */
const LIFT = { rail: 52, pod: 116, floor: 138 };
const POD_RADIUS = 15;
const WIDE = { left: 150, right: 60, column: 60 };
const PHONE = { left: 60, right: 26, column: 38 };
const LABEL = { halfPitch: 8, gap: 6, lift: 13 };

export function Drawing(props: DrawingProps<UsagePicture, object>): ReactNode {
  const { data, size, handle } = props;
  if (handle === undefined) throw new Error("the usage picture needs a figure with a handle");
  const { requestMillicores, targetPercent, usedMillicores } = data;
  const { left, right, column } = size.width < NARROW ? PHONE : WIDE;
  const pitch = (size.width - left - right) / Math.max(...handle.stops.map(({ value }) => value));
  const xOf = (count: number): number => left + (count - 0.5) * pitch;
  const floor = size.height - LIFT.floor;
  const yOf = (millicores: number): number => floor - ((floor - COLUMN_TOP) * millicores) / requestMillicores;
  const targetY = yOf((requestMillicores * targetPercent) / 100);
  const podY = size.height - LIFT.pod;
  const rail = { y: size.height - LIFT.rail, xOf, text: placesText.podCount(), stemTo: podY + POD_RADIUS };
  const fill = `color-mix(in srgb, ${handle.result.tone === "bad" ? INK.bad : INK.act} 32%, var(--surface))`;
  return (
    <HandleSheet {...props} handle={handle} rail={rail}>
      {usedMillicores.map((used, index) => {
        const x = xOf(index + 1);
        const box = { x: x - column / 2, width: column, rx: 4 };
        return (
          <g key={index}>
            <rect {...box} className="handle-glide" y={yOf(used)} height={floor - yOf(used)} fill={fill} />
            <rect {...box} y={COLUMN_TOP} height={floor - COLUMN_TOP} fill="none" stroke={INK.edge} />
            <Label x={x} y={floor - LABEL.lift} font="bold" ink={INK.plain}>
              {`${used}m`}
            </Label>
            <Pod x={x} y={podY} radius={POD_RADIUS} />
          </g>
        );
      })}
      <path
        d={`M${left} ${targetY}H${size.width - right}`}
        stroke={INK.plain}
        strokeWidth={1.5}
        strokeDasharray="5 5"
      />
      <Level x={left} y={COLUMN_TOP} name={placesText.cpuRequest()} value={`${requestMillicores}m`} />
      <Level x={left} y={targetY} name={placesText.cpuTarget()} value={`${targetPercent}%`} />
      <HandleVerdict handle={handle} x={left} y={VERDICT_Y} room={size.width - left} />
    </HandleSheet>
  );
}

function Level({ x, y, name, value }: Readonly<{ x: number; y: number; name: string; value: string }>): ReactNode {
  return (
    <>
      <Label x={x - LABEL.gap} y={y - LABEL.halfPitch} anchor="end" ink={INK.quiet}>
        {name}
      </Label>
      <Label x={x - LABEL.gap} y={y + LABEL.halfPitch} anchor="end" font="bold" ink={INK.plain}>
        {value}
      </Label>
    </>
  );
}
