import { type ReactNode, Suspense } from "react";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import type { ReplayDrawing } from "../../runtime/protocol/session.ts";
import { watchText } from "../../workbench/text/watch.ts";
import { Drawing } from "../../workbench/watch/drawing.tsx";

/** The labs' drawing of the Pod that fares worst. Its code loads when it is first shown. */
export function CloseUp({ drawing, share }: { readonly drawing: ReplayDrawing; readonly share: number }): ReactNode {
  return (
    <LoadBoundary>
      <Suspense>
        <Drawing drawing={drawing} share={share} />
        {drawing.isSample ? <small>{watchText.sample()}</small> : null}
      </Suspense>
    </LoadBoundary>
  );
}
