import { useHistory, useLocation } from "@docusaurus/router";
import useBaseUrl from "@docusaurus/useBaseUrl";
import { useEffect } from "react";
import { anchorOf } from "../../../runtime/protocol/card.ts";

/** Follows a link to a lab, a question or a section that has left this page. `onlyTo` allows one destination. */
export function useForwarding(chapter: string, onlyTo?: string): void {
  const history = useHistory();
  const { search, hash } = useLocation();
  const base = useBaseUrl("/");
  useEffect(() => {
    const query = new URLSearchParams(search);
    const lab = query.get("lab") ?? query.get("dock");
    const anchor = lab === null ? hash.slice(1) : anchorOf(lab);
    if (anchor === "" || document.getElementById(anchor) !== null) return undefined;
    let isCurrent = true;
    const follow = async (): Promise<void> => {
      const { destinationOf } = await import("./forwards.ts");
      const destination = destinationOf({ chapter, anchor, isLab: lab !== null, onlyTo }, base, history.location);
      if (destination !== undefined && isCurrent) history.replace(destination);
    };
    // Offline, the list may be missing, and the reader stays at the top of the chapter.
    follow().catch(() => undefined);
    return () => void (isCurrent = false);
  }, [base, chapter, hash, history, onlyTo, search]);
}
