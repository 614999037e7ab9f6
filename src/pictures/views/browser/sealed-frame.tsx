import { type ReactNode, useMemo } from "react";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { sealedDocumentOf } from "./sealed-document.ts";

/** Shows a page of the simulated cluster, which can neither run scripts nor load anything. */
export function SealedFrame({ html, title }: { readonly html: string; readonly title: string }): ReactNode {
  // The build has no DOM, so it serves an empty frame.
  const isHydrated = useIsHydrated();
  const sealed = useMemo(() => (isHydrated ? sealedDocumentOf(html) : ""), [html, isHydrated]);
  // A new frame for each document, because a frame that navigates adds an entry to the page's history.
  return <iframe key={sealed} className="browser-page" title={title} sandbox="" srcDoc={sealed} />;
}
