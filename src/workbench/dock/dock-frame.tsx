import type { ComponentProps, ReactNode } from "react";
import { labText } from "../../text/lab.ts";

/** The dock's place: at the right edge of a wide window, and at the bottom of a narrow one. */
export function DockFrame({ className = "", ...props }: ComponentProps<"section">): ReactNode {
  return <section className={`dock ${className}`} aria-label={labText.dock()} data-pagefind-ignore="" {...props} />;
}

export function CloseDock({ label, onClick }: { readonly label: string; readonly onClick: () => void }): ReactNode {
  return (
    <button type="button" className="dock-icon" aria-label={label} title={label} onClick={onClick}>
      ✕
    </button>
  );
}
