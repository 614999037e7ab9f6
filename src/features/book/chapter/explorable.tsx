import { useLocation } from "@docusaurus/router";
import { lazy, type ReactNode, useEffect, useRef, useState } from "react";
import { Island } from "../../../ui/loading/island.tsx";

const Loaded = lazy(async () => ({ default: (await import("../gallery/loaded-explorable.tsx")).LoadedExplorable }));

interface Props {
  readonly id: string;
  /** Whether it stands before the chapter's first section. */
  readonly isOpening?: boolean;
}

/** An `explorable` block of a chapter. It stays as it was served, without any code of its own, until it is in view. On a small screen, or if it needs the engine to play, it also waits for the reader to act. */
export function Explorable({ id, isOpening = false }: Props): ReactNode {
  const figure = useRef<HTMLElement>(null);
  const [isReached, setReached] = useState(false);
  // `?lab=` opens a lab over the whole window: see `useOpenLab`. Keys pressed there must not start a hidden engine.
  const isCovered = new URLSearchParams(useLocation().search).has("lab");
  useEffect(() => {
    const element = figure.current;
    if (element === null || isReached || isCovered) return undefined;
    const listeners = new AbortController();
    const observer = new IntersectionObserver((entries) => setReached(entries.some((entry) => entry.isIntersecting)));
    const watch = (): void => observer.observe(element);
    for (const type of ["pointermove", "pointerdown", "keydown", "focusin", "scroll"])
      document.addEventListener(type, watch, { signal: listeners.signal, once: true });
    const needsEngine = element.querySelector("[data-needs-engine]") !== null;
    if (scrollY > 0 || (!needsEngine && matchMedia("(min-width: 1200px)").matches)) watch();
    return () => {
      listeners.abort();
      observer.disconnect();
    };
  }, [isReached, isCovered]);
  return (
    <figure ref={figure} data-explorable={id} data-opening={isOpening ? "" : undefined} data-pagefind-ignore="">
      <Island name={`explorable-${id}`} waiting={null} hydrates={isReached ? "now" : "never"}>
        <Loaded id={id} />
      </Island>
    </figure>
  );
}

/** A small figure that plays a recording. */
export function InlineExplorable({ id, isOpening = false }: Props): ReactNode {
  return (
    <figure data-explorable={id} data-inline="" data-opening={isOpening ? "" : undefined} data-pagefind-ignore="">
      <Island name={`explorable-${id}`} waiting={null}>
        <Loaded id={id} />
      </Island>
    </figure>
  );
}
