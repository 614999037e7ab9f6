import { useLocation } from "@docusaurus/router";
import { type ReactNode, Suspense, useState } from "react";
import type { Assignment } from "../../assignment/assignment.ts";
import { useLinkedId } from "../../ui/addresses.ts";
import { AssignedLabs } from "../../ui/assigned-work.tsx";
import { offerLevels, seriesOf } from "../../ui/contents/series.ts";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import { SeriesRunner } from "../lab/series.tsx";
import type { KnownLab } from "./labels.ts";
import { LazyIncident } from "../incident/lazy-incident.ts";

interface Props {
  readonly assignment: Assignment;
  readonly labs: readonly KnownLab[];
}

/** The lab, level, stage or incident that the address names, over the whole window. */
export function OpenedWork({ assignment, labs }: Props): ReactNode {
  const incident = useLinkedId("incident");
  const asked = new URLSearchParams(useLocation().search).get("lab");
  // A lab that was closed keeps running, as in a chapter, so that its last grade is stored.
  const [started, setStarted] = useState<string | null>(null);
  if (asked !== null && asked !== started) setStarted(asked);
  const lab = labs.find(({ id }) => id === started);
  const levels = lab?.level === undefined ? [lab].filter((one) => one !== undefined) : seriesOf(lab, labs);
  return (
    <AssignedLabs value={Object.keys(assignment.items)}>
      {lab === undefined ? null : <SeriesRunner key={levels[0]?.id} levels={offerLevels(levels)} />}
      {incident === undefined ? null : (
        <LoadBoundary isRequested>
          <Suspense>
            <LazyIncident key={incident} id={incident} />
          </Suspense>
        </LoadBoundary>
      )}
    </AssignedLabs>
  );
}
