// The customers, each with an arrow to the Pod that got its request if there are two.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { vitalsText } from "../../../text/vitals.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { bottomOf, GrowingBar } from "../../general/lanes/parts.tsx";
import { Face } from "../../kit/cluster/face.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { listGates, type VitalsPartProps } from "./layout.ts";

export function Customers({ data, layout, win }: VitalsPartProps): ReactNode {
  const { x, now } = useScale();
  const { faces, body, gate, isLow } = layout;
  const radius = faces.height / 2;
  const y = faces.y + radius;
  const spare = isLow ? undefined : data.spare;
  const past = data.customers.filter(({ at }) => at <= now);
  return (
    <>
      {past.map(({ at, isServed, pod }) => (
        <g key={at} data-tone={isServed ? "good" : "bad"} style={isServed ? undefined : win?.failureStyleAt(at)}>
          {spare && pod === "own" ? (
            <path className="lane-line" d={`M${x(at)} ${y}V${bottomOf(body) + 2}m-3 4 3-4 3 4`} />
          ) : null}
          {spare && pod === "other" ? (
            <path className="lane-line" d={`M${x(at)} ${y}V${layout.spare.y - 1}m-3-4 3 4 3-4`} />
          ) : null}
          <Face x={x(at)} y={y} radius={radius} mood={isServed ? "happy" : "angry"} />
        </g>
      ))}
      {listGates(data, layout, x).map(({ from, to }) => {
        const isWide = x(to) - x(from) > widthOf(vitalsText.notReady(), "bold", "large");
        const text = isWide ? vitalsText.notReady() : timeLanesText.notReady();
        return <GrowingBar key={from} bar={{ from, to, tone: "act", text }} {...gate} />;
      })}
      {spare?.bars.map((span) => {
        const { name = vitalsText.spare() } = spare;
        const text = x(span.to) - x(span.from) > widthOf(name, "bold", "large") ? name : vitalsText.spare();
        return <GrowingBar key={span.from} bar={{ tone: "good", text, ...span }} {...layout.spare} />;
      })}
    </>
  );
}
