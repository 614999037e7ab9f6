import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Box } from "../../../views/geometry.ts";
import type { StreamMark } from "../../reading/marks.ts";
import { ROOMY_HEIGHT } from "../layout/phases.ts";
import { INK, Label } from "../shapes/strokes.tsx";

const PITCH = 9;
const CAPTION = 18;
const ROWS = 5;
const PER_ROW = 50;

export function streamHeight(stream: StreamMark | undefined, pictureHeight: number): number {
  if (stream === undefined) return 0;
  return (
    CAPTION + PITCH * (pictureHeight < ROOMY_HEIGHT ? 1 : Math.min(ROWS, Math.ceil(stream.requests / PER_ROW) + 1))
  );
}

export function streamText({ failed: count, requests: total, isGood, losses, seconds }: StreamMark): string {
  const lastLoss = losses.at(-1)?.[1] ?? 1;
  if (isGood && lastLoss < 1) return pathsPictureText.recovered({ seconds: Math.ceil(lastLoss * seconds) });
  return count === 0 ? pathsPictureText.served({ count: total }) : pathsPictureText.lost({ count, total });
}

/** The lost requests are spread evenly over the periods that had losses. */
function lostAmong(count: number, { losses, failed, requests }: StreamMark): ReadonlySet<number> {
  const suspects = Array.from({ length: count }, (_, index) => index).filter((index) =>
    losses.some(([from, to]) => from < (index + 1) / count && to > index / count),
  );
  const length = Math.ceil((failed * count) / requests);
  return new Set(
    Array.from({ length }, (_, index) => suspects[Math.floor(((index + 0.5) * suspects.length) / length)] ?? -1),
  );
}

/** The requests of a client over time. A lost one is a cross. */
export function Stream({
  stream,
  share,
  x,
  y,
  width,
  height,
}: Box & { readonly stream: StreamMark; readonly share: number }): ReactNode {
  const rowsMax = Math.round((height - CAPTION) / PITCH);
  const count = Math.min(stream.requests, Math.floor(width / PITCH) * rowsMax);
  const rows = Math.ceil(count / Math.floor(width / PITCH));
  const step = width / Math.ceil(count / rows);
  const top = y + CAPTION + ((rowsMax - rows) * PITCH) / 2;
  const lost = lostAmong(count, stream);
  const cells = Array.from({ length: Math.round(count * share) }, (_, index) => {
    const isLost = lost.has(index);
    return { isLost, at: `M${x + (Math.floor(index / rows) + 0.5) * step} ${top + ((index % rows) + 0.5) * PITCH}` };
  });
  const pathOf = (isLost: boolean, mark: string): string =>
    cells.flatMap((cell) => (cell.isLost === isLost ? cell.at + mark : [])).join("");
  return (
    <>
      <Label x={x} y={y + PITCH} anchor="start" font="bold" ink={stream.isGood ? INK.good : INK.bad}>
        {streamText(stream)}
      </Label>
      <Label x={x + width} y={y + PITCH} anchor="end" ink={INK.quiet}>
        {pathsPictureText.seconds({ seconds: stream.seconds })}
      </Label>
      <path d={pathOf(false, "h.01")} stroke={INK.act} strokeWidth={4.5} />
      <path d={pathOf(true, "m-2.5-2.5l5 5m0-5l-5 5")} stroke={INK.bad} strokeWidth={1.8} />
    </>
  );
}
