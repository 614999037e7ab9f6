import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { LabStartState } from "../../runtime/storage/start-state.ts";
import { findStartState } from "./find-start-state.ts";
import { savedCommandsOf } from "./saved-commands.ts";
import { browserWorkStore, guestWorkStore, type WorkStore } from "./work-store.ts";

/** What a session starts from, and where its work goes. */
export interface SessionStart extends LabStartState {
  readonly store: WorkStore;
}

export async function loadStartState(card: BenchCard, link: string | undefined): Promise<SessionStart> {
  const state = await findStartState(card, link);
  return {
    ...state,
    store: state.isFromLink && state.moment ? guestWorkStore(card, state.moment) : browserWorkStore(),
  };
}

/** Whether starting over would discard commands that are the learner's answer. */
export function hasSavedCommands(store: WorkStore, card: BenchCard): boolean {
  const { run, queued } = savedCommandsOf(card, store);
  return card.takesCommands && (run()?.length ?? 0) + queued().length > 0;
}
