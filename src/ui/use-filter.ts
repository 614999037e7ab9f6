import { useLocation } from "@docusaurus/router";
import { useState } from "react";
import { useIsHydrated } from "./loading/use-is-hydrated.ts";

/**
 * A field of the filter above a list, which is "" while it lets everything through. It belongs to the entry in the
 * browser's history. So Back and a reload restore it, while a link, which may lead to a hidden row, begins without it.
 */
export function useFilter(name: string): readonly [value: string, set: (value: string) => void] {
  const location = useLocation();
  const entry = useIsHydrated() ? location : undefined;
  const key = `filter.${name}`;
  const stored = (): string => (entry && (history.state as Readonly<Record<string, string>> | null)?.[key]) ?? "";
  const [state, setState] = useState(() => ({ entry, value: stored() }));
  if (state.entry !== entry) {
    // A lab opens over the list, which stays as it is.
    const isCovered = new URLSearchParams(location.search).has("lab");
    setState({ entry, value: isCovered ? state.value : stored() });
  }
  const set = (value: string): void => {
    setState({ entry, value });
    try {
      // The router would scroll to the top.
      history.replaceState({ ...history.state, [key]: value }, "");
    } catch {
      // Safari refuses more than 100 changes in ten seconds.
    }
  };
  return [state.value, set];
}
