import { type ReactNode, useEffect, useRef } from "react";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";

/** Content that appears because the address names it. It loads too late for the router to scroll there. */
export function LinkTarget({ children }: { readonly children: ReactNode }): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    element.current?.scrollIntoView();
  }, []);
  return (
    <div ref={element} className="link-target">
      <LoadBoundary isRequested>{children}</LoadBoundary>
    </div>
  );
}
