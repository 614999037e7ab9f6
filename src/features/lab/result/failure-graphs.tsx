import type { MetricsView } from "@workbook/engine";
import { createElement, type ReactNode, Suspense } from "react";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { componentOf } from "../../../pictures/views/load.ts";

/** The graphs that come with the result of a check. Their code loads when the first one is shown. */
export function FailureGraphs({ graphs }: { readonly graphs: MetricsView }): ReactNode {
  return (
    <LoadBoundary>
      <Suspense>{createElement(componentOf("metrics"), { data: graphs, options: {} })}</Suspense>
    </LoadBoundary>
  );
}
