import { useLocation } from "@docusaurus/router";
import useBaseUrl from "@docusaurus/useBaseUrl";
import { LAB_INDEX_PATH } from "../ui/contents/book.ts";

/** Whether the lab was opened from the index of labs, where there is no chapter to return to. */
export function useIsLabIndex(): boolean {
  return useLocation().pathname === useBaseUrl(LAB_INDEX_PATH);
}
