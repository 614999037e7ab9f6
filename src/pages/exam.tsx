import Layout from "@theme/Layout";
import { lazy, type ReactNode, Suspense } from "react";
import { LoadBoundary } from "../ui/loading/load-boundary.tsx";
import { useLinkedId } from "../ui/addresses.ts";
import { CompetencyMap } from "../features/exam/choice/competency-map.tsx";
import { DrawStatus } from "../workbench/practice/draw-status.tsx";
import { ExamChoice } from "../features/exam/choice/exam-choice.tsx";
import { examText } from "../features/exam/text/exam.ts";

const Paper = lazy(async () => ({ default: (await import("../features/exam/paper.tsx")).Paper }));

/** Offers practice papers above the map of competencies, or shows the paper that the address names. */
export default function ExamPage(): ReactNode {
  const id = useLinkedId("paper");
  return (
    <Layout title={examText.title()} description={examText.description()}>
      <main className="plain-page">
        {id === undefined ? (
          <>
            <h1>{examText.title()}</h1>
            <p>{examText.lead()}</p>
            <ExamChoice />
            <CompetencyMap />
          </>
        ) : (
          <LoadBoundary isRequested>
            <Suspense fallback={<DrawStatus state="busy" />}>
              <Paper key={id} id={id} />
            </Suspense>
          </LoadBoundary>
        )}
      </main>
    </Layout>
  );
}
