import type { ReactNode } from "react";
import { isLoadFailure } from "../../runtime/protocol/load-failure.ts";
import { practiceText } from "../text/practice.ts";
import { LoadFailure } from "../../ui/loading/load-boundary.tsx";
import type { RandomDraw } from "./use-draw.ts";

export function DrawStatus({ state }: Pick<RandomDraw, "state">): ReactNode {
  if (state === "idle") return null;
  if (typeof state === "object") return <Failure why={state.failure} />;
  return state === "busy" ? (
    <p className="studio-wait" role="status">
      {practiceText.preparing()}
    </p>
  ) : (
    <p className="warning" role="alert">
      {practiceText.noIncident()}
    </p>
  );
}

export function Failure({ why }: { readonly why: string }): ReactNode {
  if (isLoadFailure(why)) return <LoadFailure isRequested />;
  return (
    <p className="warning" role="alert">
      {practiceText.failed({ why })}
    </p>
  );
}
