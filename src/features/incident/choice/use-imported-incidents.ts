import { useEffect, useState } from "react";
import { callOnce } from "../../../runtime/client/call-once.ts";
import { incidentStore, newIncident } from "../../../kinds/incident/incident-attempt.ts";
import { useProgress } from "../../../ui/use-progress.ts";

/** Adds the attempts that imported work on incidents lacks, one at a time. Only the worker knows an incident's title and level. */
export function useImportedIncidents(): void {
  const { labs } = useProgress().progress;
  const [tried, setTried] = useState<readonly string[]>([]);
  useEffect(() => {
    const id = Object.keys(labs).find(
      (lab) => lab.startsWith("incident/") && !tried.includes(lab) && incidentStore.find(lab) === undefined,
    );
    if (id === undefined) return undefined;
    return callOnce("openIncident", id, {
      onResult: (reply) => {
        if (reply.kind === "card")
          incidentStore.restore(newIncident({ id, title: reply.card.words.title, level: reply.level }, labs[id]));
        setTried([...tried, id]);
      },
    });
  }, [labs, tried]);
}
