import { useEffect, useRef, useState } from "react";
import { type DrillWork, keepDrill, type KeptDrill, keptDrill } from "../../kinds/drill/drill-store.ts";

export interface OpenDrill extends KeptDrill {
  /** Changes whenever the work is replaced as a whole. */
  readonly opening: number;
  readonly change: (changes: DrillWork) => void;
  /** Returns to the example. */
  readonly forget: () => void;
}

/** The tab's work, which is stored with each change. */
export function useKeptDrill(): OpenDrill {
  const [kept, setKept] = useState(keptDrill);
  const [opening, setOpening] = useState(0);
  const shown = useRef(kept);
  const show = (next: KeptDrill): void => {
    shown.current = next;
    setKept(next);
  };
  const reopen = (next: KeptDrill): void => {
    show(next);
    setOpening((count) => count + 1);
  };
  useEffect(() => {
    // Delete all has run in another tab, or Back has restored this page after a later one changed the work.
    const refresh = (): void => (keptDrill() === shown.current ? undefined : reopen(keptDrill()));
    const listeners = new AbortController();
    for (const event of ["storage", "pageshow"]) addEventListener(event, refresh, listeners);
    return () => listeners.abort();
  }, []);
  useQuestionBeforeUnload(kept.isAtRisk && hasOwnWork(kept.work));
  return {
    ...kept,
    opening,
    change: (changes) => show(keepDrill({ ...keptDrill().work, ...changes })),
    forget: () => reopen(keepDrill({})),
  };
}

export function hasOwnWork({ application, patches = [], draft }: DrillWork): boolean {
  return application !== undefined || patches.length > 0 || draft !== undefined;
}

function useQuestionBeforeUnload(wouldLoseWork: boolean): void {
  useEffect(() => {
    const ask = (event: Event): void => event.preventDefault();
    if (wouldLoseWork) addEventListener("beforeunload", ask);
    return () => removeEventListener("beforeunload", ask);
  }, [wouldLoseWork]);
}
