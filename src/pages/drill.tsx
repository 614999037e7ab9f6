import Layout from "@theme/Layout";
import { lazy, type ReactNode, Suspense } from "react";
import { LoadBoundary } from "../ui/loading/load-boundary.tsx";
import { useIsHydrated } from "../ui/loading/use-is-hydrated.ts";
import { drillText } from "../features/drill/text/drill.ts";

const Drill = lazy(async () => ({ default: (await import("../features/drill/drill.tsx")).Drill }));

/** Runs the reader's own manifests through the drills. Its code and styles load only here, so the frame's are inline. */
export default function DrillPage(): ReactNode {
  const waiting = <p>{drillText.starting()}</p>;
  return (
    <Layout title={drillText.title()} description={drillText.lead()}>
      <main className="plain-page" style={{ maxWidth: "78rem", minHeight: "100vh", paddingTop: "0.9rem" }}>
        <header
          style={{
            display: "flex",
            flexWrap: "wrap",
            alignItems: "baseline",
            gap: "0 1.25rem",
            marginBottom: "0.6rem",
          }}
        >
          <h1 style={{ margin: 0, fontSize: "2rem" }}>{drillText.title()}</h1>
          <span style={{ color: "var(--quiet)" }}>{drillText.lead()}</span>
        </header>
        <LoadBoundary isRequested>
          <Suspense fallback={waiting}>{useIsHydrated() ? <Drill /> : waiting}</Suspense>
        </LoadBoundary>
      </main>
    </Layout>
  );
}
