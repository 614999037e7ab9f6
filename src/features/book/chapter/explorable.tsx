import { lazy, type ReactNode, useEffect, useRef, useState } from "react";
import { Island } from "../../../ui/loading/island.tsx";
import { whenNear } from "../../../ui/loading/when-near.ts";
import { useIsCovered } from "../../../ui/use-open-lab.ts";

const Loaded = lazy(async () => ({ default: (await import("../gallery/loaded-explorable.tsx")).LoadedExplorable }));

interface Props {
  readonly id: string;
  /** Whether it stands before the chapter's first section. */
  readonly isOpening?: boolean;
}

/** An `explorable` block of a chapter. It stays as it was served, without any code of its own, until it comes near the window. On a small screen, or if it needs the engine to play, it also waits for the reader to act. */
export function Explorable({ id, isOpening = false }: Props): ReactNode {
  const figure = useRef<HTMLElement>(null);
  const [isReached, setReached] = useState(false);
  // Keys pressed in a lab must not start a hidden engine.
  const isCovered = useIsCovered();
  useEffect(() => {
    const element = figure.current;
    if (element === null || isReached || isCovered) return undefined;
    const listeners = new AbortController();
    const watch = (): void => {
      const stop = whenNear(element, () => setReached(true));
      listeners.signal.addEventListener("abort", stop);
    };
    for (const type of ["pointermove", "pointerdown", "keydown", "focusin", "scroll"])
      document.addEventListener(type, watch, { signal: listeners.signal, once: true });
    const needsEngine = element.querySelector("[data-needs-engine]") !== null;
    if (scrollY > 0 || (!needsEngine && matchMedia("(min-width: 1200px)").matches)) watch();
    return () => listeners.abort();
  }, [isReached, isCovered]);
  return (
    <figure ref={figure} data-explorable={id} data-opening={isOpening ? "" : undefined} data-pagefind-ignore="">
      <Island name={`explorable-${id}`} waiting={null} hydrates={isReached ? "now" : "never"}>
        <Loaded id={id} isOpening={isOpening} />
      </Island>
    </figure>
  );
}

/** A small figure that plays a recording. */
export function InlineExplorable({ id, isOpening = false }: Props): ReactNode {
  const isCovered = useIsCovered();
  return (
    <figure data-explorable={id} data-inline="" data-opening={isOpening ? "" : undefined} data-pagefind-ignore="">
      <Island name={`explorable-${id}`} waiting={null} hydrates={isCovered ? "never" : "near"}>
        <Loaded id={id} isOpening={isOpening} />
      </Island>
    </figure>
  );
}
