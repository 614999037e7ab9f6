import { lazy, type ReactNode, Suspense } from "react";
import { labText } from "../../text/lab.ts";
import { playgroundText } from "./text/playground.ts";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import { useIsHydrated } from "../../ui/loading/use-is-hydrated.ts";

const FreePlay = lazy(async () => ({ default: (await import("./free-play.tsx")).FreePlay }));

/** The playground, which loads once the page is running in a browser. */
export function FreePlayground(): ReactNode {
  const waiting = (
    <div className="plain-page">
      <h1>{playgroundText.title()}</h1>
      <p>{labText.starting()}</p>
    </div>
  );
  return (
    <LoadBoundary isRequested>
      <Suspense fallback={waiting}>{useIsHydrated() ? <FreePlay /> : waiting}</Suspense>
    </LoadBoundary>
  );
}
