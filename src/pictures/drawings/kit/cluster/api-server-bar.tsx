import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { INK, Label } from "../shapes/strokes.tsx";

export const API_SERVER_HEIGHT = 26;
const PADDING = 12;

/** The API server, across the top of a drawing. `note` is a text for its right end. */
export function ApiServerBar({ width, note }: { readonly width: number; readonly note?: ReactNode }): ReactNode {
  const y = API_SERVER_HEIGHT / 2;
  const hasNote = note !== undefined;
  return (
    <>
      <rect width={width} height={API_SERVER_HEIGHT} rx={9} fill="var(--act-soft)" stroke={INK.act} strokeWidth={1.5} />
      <Label x={hasNote ? PADDING : width / 2} y={y} anchor={hasNote ? "start" : "middle"} font="bold" ink={INK.act}>
        {labClusterText.apiServer()}
      </Label>
      {hasNote ? (
        <Label x={width - PADDING} y={y} anchor="end">
          {note}
        </Label>
      ) : null}
    </>
  );
}
