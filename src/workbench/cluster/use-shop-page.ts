import { useCallback } from "react";
import type { BrowserView } from "../../pictures/worker/browser/browser-view.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { useViewData } from "./use-view-data.ts";

/** Each look loads the page again. */
const PAUSE_MILLIS = 2000;

/** The page that the learner's cluster serves now, if any. */
export function useShopPage(session: Session): Readonly<Record<"address" | "html", string>> | undefined {
  const request = useCallback(() => session.look({ name: "browser", options: {} }), [session]);
  const result = useViewData(session, request, undefined, PAUSE_MILLIS);
  if (result?.kind !== "data") return undefined;
  const { address, visit } = JSON.parse(result.json) as BrowserView;
  return visit?.page.kind === "response" && visit.page.isHtml
    ? { address: visit.page.redirectedTo ?? address, html: visit.page.body }
    : undefined;
}
