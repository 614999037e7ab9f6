// The outage of a server outside the cluster, as a strip on top of the container.
import type { ReactNode } from "react";
import { vitalsText } from "../../../text/vitals.ts";
import { clamp } from "../../../views/geometry.ts";
import { useScale } from "../../general/lanes/chart.tsx";
import { GrowingBar, Label, LINE_PITCH } from "../../general/lanes/parts.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import type { VitalsPartProps } from "./layout.ts";

const STRIP_HEIGHT = 5;
const BOLT_REACH = 9;

/** Its label stands at its middle, or else after the last bolt or goal's label in its way, if there is room. */
export function Outage(parts: VitalsPartProps): ReactNode {
  const { outage, kills } = parts.data;
  const { x, now, width } = useScale();
  if (outage === undefined || now <= outage.from) return null;
  const { name, from, to } = outage;
  const middle = x((from + to) / 2);
  const labels = parts.labels.filter(({ kind }) => kind !== "serve");
  const before = labels.filter(({ left }) => left < middle).map(({ right }) => right - BOLT_REACH);
  const after = labels.filter(({ left }) => left >= middle).map(({ left }) => left + BOLT_REACH);
  const start = Math.max(0, ...before, ...kills.filter((at) => at < to).map(x)) + BOLT_REACH;
  const end = Math.min(width, ...after, ...kills.filter((at) => at >= to).map(x)) - BOLT_REACH;
  const full = vitalsText.down({ name });
  const text = widthOf(full, "bold", "large") <= end - start ? full : vitalsText.missing({ name });
  const half = widthOf(text, "bold", "large") / 2;
  const y = parts.layout.body.y - STRIP_HEIGHT - 1;
  return (
    <>
      {2 * half <= end - start + BOLT_REACH ? (
        <Label x={clamp(middle, start + half, end - half)} text={text} y={y - LINE_PITCH / 2} tone="wait" />
      ) : null}
      <GrowingBar bar={{ from, to, tone: "wait" }} y={y} height={STRIP_HEIGHT} />
    </>
  );
}
