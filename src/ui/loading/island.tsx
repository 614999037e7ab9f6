import { type ReactNode, startTransition, Suspense, useEffect, useState } from "react";
import { repeatEarlyClicks } from "./early-clicks.ts";
import { LoadBoundary } from "./load-boundary.tsx";
import { restoreIslandState } from "./island-state.ts";
import { servedHtml } from "./served-islands.ts";
import { whenNear } from "./when-near.ts";

interface Props {
  /** Unique in the book. */
  readonly name: string;
  /** Shown while the content loads, if its served HTML is missing. */
  readonly waiting: ReactNode;
  /** When the content replaces the served HTML. By default, when it comes near the window. */
  readonly hydrates?: "never" | "near" | "now";
  readonly children: ReactNode;
}

/**
 * A part of a chapter whose content needs a file of its own. Hydration leaves the served HTML alone, and a transition replaces it once that file has loaded,
 * so nothing jumps and the main thread is not blocked.
 */
export function Island({ name, waiting, hydrates = "near", children }: Props): ReactNode {
  const [serverElement, setAsServed] = useState(() => servedElement(name));
  useEffect(() => {
    if (serverElement === undefined) return repeatEarlyClicks(name);
    if (hydrates === "never") return undefined;
    const hydrate = (): void => startTransition(() => setAsServed(undefined));
    if (hydrates === "now" || shouldHydrateAll) return hydrate();
    const stop = whenNear(document.querySelector(`[data-place="${CSS.escape(name)}"] > *`), hydrate);
    pendingHydrations.add(hydrate);
    return () => {
      stop();
      pendingHydrations.delete(hydrate);
    };
  }, [serverElement, hydrates, name]);
  return (
    <LoadBoundary>
      <Suspense fallback={waiting}>
        {serverElement ?? (
          <div ref={restoreIslandState} className="place" data-place={name}>
            {children}
          </div>
        )}
      </Suspense>
    </LoadBoundary>
  );
}

const pendingHydrations = new Set<() => void>();
let shouldHydrateAll = false;

/** Tab would skip the served controls, which are disabled, and a search would lose its match when the HTML is replaced. */
function hydrateAllFor({ key, ctrlKey, metaKey, defaultPrevented }: KeyboardEvent): void {
  if (defaultPrevented) return;
  shouldHydrateAll ||= key === "Tab" || key === "F3" || (key === "f" && (ctrlKey || metaKey));
  if (shouldHydrateAll) for (const hydrate of pendingHydrations) hydrate();
}

if (typeof document !== "undefined") document.addEventListener("keydown", hydrateAllFor);

function servedElement(name: string): ReactNode {
  const html = servedHtml.get(name);
  if (html === undefined) return undefined;
  return <div key="served" className="place" data-place={name} dangerouslySetInnerHTML={{ __html: html }} />;
}
