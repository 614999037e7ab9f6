import useBrokenLinks from "@docusaurus/useBrokenLinks";
import type { ReactNode } from "react";

/** A `:::source` block, which is hidden until the reader asks for the source notes or follows a link to one. */
export function SourceNote({ id, children }: { readonly id: string; readonly children: ReactNode }): ReactNode {
  useBrokenLinks().collectAnchor(id);
  return (
    <div id={id} className="source-note" data-source-notes="">
      {children}
    </div>
  );
}
