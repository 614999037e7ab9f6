import { useState } from "react";
import { isOutdated } from "../../../workbench/session/outdated-cluster.ts";
import type { LabAttempt } from "./use-attempt.ts";
import type { ManagedSession } from "../../../workbench/session/use-managed-session.ts";

/**
 * Returns how often the lab has been reset, and the handler of its "Start over" button. `managed` holds the cluster's
 * session and stores it, and `attempt` holds the learner's files and answers.
 */
export function useStartOver(managed: ManagedSession, attempt: LabAttempt): readonly [number, () => void] {
  const [count, setCount] = useState(0);
  const startOver = async (): Promise<void> => {
    if (needsNewSession(managed)) return void managed.startOver();
    const isConfirmed = await attempt.reset();
    if (!isConfirmed) return;
    // Deletes the stored cluster and commands.
    managed.forget();
    setCount(count + 1);
  };
  return [count, () => void startOver()];
}

/** Whether the session has to be replaced, because resetting it in place would not do. */
function needsNewSession({ startState, card }: ManagedSession): boolean {
  // A guest has opened someone's shared link, and returns to their own work.
  if (startState.isFromLink) return true;
  // A cluster from another version of its chapter gives way to the current one.
  if (isOutdated(card)) return true;
  // A lab that is one stage of a project keeps its files, which a reset would replace.
  return card.stage !== undefined;
}
