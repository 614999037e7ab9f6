import { useHistory, useLocation } from "@docusaurus/router";
import useBaseUrl from "@docusaurus/useBaseUrl";
import { useEffect } from "react";
import { anchorOf } from "../../../runtime/protocol/card.ts";

/** Follows a link to a lab or a question that has left this page. `onlyTo` allows one destination. */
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
      const { default: forwards } = await import("@generated/workbook/default/forwards.json");
      const targets = forwards as Readonly<Record<string, string>>;
      const [path, moved] = (targets[`${chapter}#${anchor}`] ?? targets[`#${anchor}`])?.split("#") ?? [];
      // A lab on this page has no anchor while it is loading.
      const isStillHere = base + path?.slice(1) === history.location.pathname && moved === anchor;
      // A shared link keeps its recording in the hash.
      const newHash = lab === null || hash === "" ? `#${moved}` : hash;
      if (path !== undefined && path === (onlyTo ?? path) && !isStillHere && isCurrent)
        history.replace({ pathname: base + path.slice(1), search, hash: newHash });
    };
    // Offline, the list may be missing, and the reader stays at the top of the chapter.
    follow().catch(() => undefined);
    return () => void (isCurrent = false);
  }, [base, chapter, hash, history, onlyTo, search]);
}
