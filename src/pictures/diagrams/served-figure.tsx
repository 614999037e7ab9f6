import { lazy, type ReactNode } from "react";
import { Island } from "../../ui/loading/island.tsx";

const Figure = lazy(async () => ({ default: (await import("./figure.tsx")).Figure }));

/** A concept figure has no controls, so its code loads only for a chapter that was not served as HTML. */
export function ServedFigure({ name, spec }: { readonly name: string; readonly spec: string }): ReactNode {
  return (
    <Island name={`figure-${name}`} hydrates="never" waiting={null}>
      <Figure spec={spec} />
    </Island>
  );
}
