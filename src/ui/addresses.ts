// The addresses of an incident and of a paper. They hold only the scrambled codes.
import { useLocation } from "@docusaurus/router";
import { useIsHydrated } from "./loading/use-is-hydrated.ts";

export function incidentAddress(id: string): string {
  return `/incidents/?${id.replace("/", "=")}`;
}

export function paperAddress(id: string): string {
  return `/exam/?${id.replace("/", "=")}`;
}

/** The id that the page's address names. */
export function useLinkedId(family: "incident" | "paper"): string | undefined {
  const { search } = useLocation();
  const code = new URLSearchParams(useIsHydrated() ? search : "").get(family);
  return code === null ? undefined : `${family}/${code}`;
}
