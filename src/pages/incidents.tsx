import Layout from "@theme/Layout";
import { type ReactNode, Suspense } from "react";
import { LoadBoundary } from "../ui/loading/load-boundary.tsx";
import { useLinkedId, useParameter } from "../ui/addresses.ts";
import { DrawStatus } from "../workbench/practice/draw-status.tsx";
import { IncidentChoice } from "../features/incident/choice/incident-choice.tsx";
import { RealOutages } from "../features/incident/choice/real-outages.tsx";
import { SubjectStart } from "../features/incident/choice/subject-start.tsx";
import { incidentsText } from "../features/incident/text/incidents.ts";
import { LazyIncident } from "../features/incident/lazy-incident.ts";

/** Offers generated incidents. The one that the address names fills the window. */
export default function IncidentsPage(): ReactNode {
  const id = useLinkedId("incident");
  const subject = useParameter("subject");
  const choice =
    subject === undefined ? (
      <>
        <IncidentChoice />
        <RealOutages />
      </>
    ) : (
      <SubjectStart subject={subject} />
    );
  return (
    <Layout title={incidentsText.title()} description={incidentsText.description()}>
      <main className="plain-page">
        <h1>{incidentsText.title()}</h1>
        <p>{incidentsText.lead()}</p>
        {id === undefined ? (
          choice
        ) : (
          <LoadBoundary isRequested>
            <Suspense fallback={<DrawStatus state="busy" />}>
              <LazyIncident key={id} id={id} />
            </Suspense>
          </LoadBoundary>
        )}
      </main>
    </Layout>
  );
}
