import { type ReactNode, useMemo, useState } from "react";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import type { LabDrawing } from "../../runtime/protocol/lab-picture.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { LabPicture } from "../../pictures/drawings/picture.tsx";
import { useViewData } from "./use-view-data.ts";

interface Props {
  readonly session: Session;
  /** The picture of the untouched lab, which is shown until the worker has answered. */
  readonly first: LabDrawing | undefined;
  /** Shown if there has been nothing to draw so far. */
  readonly children: ReactNode;
}

/** A lab's own picture of its running cluster. */
export function LivePicture({ session, first, children }: Props): ReactNode {
  const result = useViewData(session, session.picture, first);
  const latest = useMemo(
    () => (result?.kind === "data" ? (JSON.parse(result.json) as LabDrawing | null) : null),
    [result],
  );
  const [drawing, setDrawing] = useState(latest);
  if (latest !== null && latest !== drawing) setDrawing(latest);
  if (drawing === null) return result === undefined ? null : children;
  return (
    <LoadBoundary>
      <LabPicture drawing={drawing} />
    </LoadBoundary>
  );
}
