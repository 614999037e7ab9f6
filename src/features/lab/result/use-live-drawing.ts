import { useCallback, useMemo, useState } from "react";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import type { Session, ViewResult } from "../../../runtime/protocol/session.ts";
import { useViewData } from "../../../workbench/cluster/use-view-data.ts";

interface Options {
  readonly session: Session;
  readonly hints: readonly string[];
  /** The picture of the untouched lab, which is shown until the worker has answered. */
  readonly first: LabDrawing | undefined;
  readonly isNeeded: boolean;
}

const NOTHING: ViewResult = { kind: "data", json: "null", millis: 0 };

/** A lab's own picture of its running cluster. Null if there has been nothing to draw so far, and undefined until that is known. */
export function useLiveDrawing({ session, hints, first, isNeeded }: Options): LabDrawing | null | undefined {
  const request = useCallback(async () => (isNeeded ? session.picture(hints) : NOTHING), [session, hints, isNeeded]);
  const result = useViewData(session, request, first);
  const latest = useMemo(
    () => (result?.kind === "data" ? (JSON.parse(result.json) as LabDrawing | null) : null),
    [result],
  );
  const [drawing, setDrawing] = useState(latest);
  if (latest !== null && latest !== drawing) setDrawing(latest);
  return result === undefined ? undefined : drawing;
}
