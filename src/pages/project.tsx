import useBrokenLinks from "@docusaurus/useBrokenLinks";
import Layout from "@theme/Layout";
import { lazy, type ReactNode, Suspense } from "react";
import { LoadBoundary } from "../ui/loading/load-boundary.tsx";
import { useIsHydrated } from "../ui/loading/use-is-hydrated.ts";
import { yearText } from "../features/project/text/year.ts";

const Project = lazy(async () => ({ default: (await import("../features/project/year/project.tsx")).Project }));

/** The next stage and the year of the book's project, or of the teacher's that `?stage=ID` belongs to. */
export default function ProjectPage(): ReactNode {
  useBrokenLinks().collectAnchor("year");
  const waiting = <p>{yearText.loading()}</p>;
  return (
    <Layout title={yearText.title()} description={yearText.lead()}>
      <main className="plain-page" style={{ maxWidth: "72rem", minHeight: "100vh", paddingTop: "1.5rem" }}>
        <h1>{yearText.title()}</h1>
        <p>{yearText.lead()}</p>
        <LoadBoundary isRequested>
          <Suspense fallback={waiting}>{useIsHydrated() ? <Project /> : waiting}</Suspense>
        </LoadBoundary>
      </main>
    </Layout>
  );
}
