import Link from "@docusaurus/Link";
import type { IncidentTicket } from "@workbook/labs";
import { type ReactNode, use, useEffect } from "react";
import { keepCheckerAhead } from "../../runtime/client/keep-checker-ahead.ts";
import { bootCluster, preloadParts } from "../../runtime/client/new-worker.ts";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { AssignedLabs } from "../../ui/assigned-work.tsx";
import { Failure } from "../../workbench/practice/draw-status.tsx";
import { useStored } from "../../workbench/practice/use-attempts.ts";
import { ifReadable } from "../../runtime/storage/attempt-store.ts";
import { incidentStore, newIncident } from "../../kinds/incident/incident-attempt.ts";
import { progressStore } from "../../runtime/storage/progress-store.ts";
import { incidentsText } from "./text/incidents.ts";
import { workbenchText } from "../../workbench/text/workbench.ts";
import { OpenInAnotherTab } from "../../workbench/notices.tsx";
import { Bar, FullWindow } from "../../workbench/practice/frame.tsx";
import { useReply } from "../../workbench/practice/use-reply.ts";
import { Starting, useStatus } from "../../workbench/starting.tsx";
import { useManagedSession } from "../../workbench/session/use-managed-session.ts";
import { IncidentBench } from "./incident-bench.tsx";
import { Opening } from "./opening.tsx";
import "./incident.lazy.css";

/** An incident over the whole window, from its ticket to its postmortem. */
export function Incident({ id }: { readonly id: string }): ReactNode {
  const { reply } = useReply("openIncident", id, ({ card, ticket }) => {
    if (ticket === undefined) return;
    preloadParts(card.parts);
    bootCluster(id);
  });
  return (
    <FullWindow id={id}>
      {reply?.kind === "card" && reply.ticket !== undefined ? (
        <RunningIncident card={reply.card} level={reply.level} causes={reply.causes} ticket={reply.ticket} />
      ) : (
        <Waiting title={incidentsText.title()}>
          {reply === undefined ? (
            <p role="status">{workbenchText.starting()}</p>
          ) : (
            <>
              <Failure why={reply.kind === "failed" ? reply.message : incidentsText.assigned()} />
              <Link to="/incidents/">{incidentsText.another()}</Link>
            </>
          )}
        </Waiting>
      )}
    </FullWindow>
  );
}

interface RunningIncidentProps {
  readonly card: BenchCard;
  readonly level: number;
  readonly causes: readonly number[];
  readonly ticket: IncidentTicket;
}

function RunningIncident({ card, level, causes, ticket }: RunningIncidentProps): ReactNode {
  const { id } = card;
  const { title } = card.words;
  const managed = useManagedSession(card, undefined);
  const { session } = managed;
  useEffect(() => session && keepCheckerAhead(session), [session]);
  const status = useStatus(session);
  const isReady = status === "ready" && !managed.isElsewhere;
  const stored = ifReadable(useStored(incidentStore, id));
  // Only opening the incident here begins an attempt, so one that another tab deletes stays deleted.
  useEffect(() => {
    if (!managed.isElsewhere && ifReadable(incidentStore.find(id)) === undefined)
      incidentStore.put(newIncident({ id, title, level }, progressStore().state().progress.labs[id]));
  }, [managed.isElsewhere, id, title, level]);
  const isNewlyAssigned = use(AssignedLabs) !== undefined && stored !== undefined && stored.isAssigned !== true;
  useEffect(() => {
    if (isNewlyAssigned) incidentStore.change(id, (attempt) => ({ ...attempt, isAssigned: true }));
  }, [isNewlyAssigned, id]);
  if (session !== undefined && isReady && stored !== undefined)
    return (
      <IncidentBench
        key={managed.sessionKey}
        card={card}
        causes={causes}
        ticket={ticket}
        stored={stored}
        managed={managed}
        session={session}
      />
    );
  if (managed.isElsewhere)
    return (
      <Waiting title={title}>
        <OpenInAnotherTab onContinue={managed.openSavedWork} />
      </Waiting>
    );
  const starting = (
    <Starting session={session} isRestored={managed.isRestored} onStartOver={() => void managed.startOver()} />
  );
  if (status === "failed") return <Waiting title={title}>{starting}</Waiting>;
  return (
    <Opening card={card} ticket={ticket}>
      {starting}
    </Opening>
  );
}

function Waiting({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <>
      <Bar title={title} back={incidentsText.back()} />
      <div className="studio-wait">{children}</div>
    </>
  );
}
