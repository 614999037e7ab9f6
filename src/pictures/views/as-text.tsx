import type { ReactNode } from "react";
import "./views.css";

/** The text equivalent of a picture, folded away below it. */
export function AsText({ summary, children }: { readonly summary: string; readonly children: ReactNode }): ReactNode {
  return (
    <details className="view-text">
      <summary>{summary}</summary>
      {children}
    </details>
  );
}
