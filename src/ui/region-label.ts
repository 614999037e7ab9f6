import { type Context, createContext, use } from "react";

/** Added to the name of each pane where a page has two of each, so that a screen reader can tell them apart. */
export const RegionSuffix: Context<string> = createContext("");

export function useRegionLabel(label: string): string {
  return label + use(RegionSuffix);
}
