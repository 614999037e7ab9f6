import type { BenchCard } from "../../runtime/protocol/card.ts";
import { type LabStartState, chooseStartState } from "../../runtime/storage/start-state.ts";
import { momentStore } from "../../runtime/storage/moment-store.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import { browserWorkStore, guestWorkStore, type WorkStore } from "./work-store.ts";

/** What a session starts from, and where its work goes. */
export interface SessionStart extends LabStartState {
  readonly store: WorkStore;
}

export async function loadStartState(card: BenchCard, link: string | undefined): Promise<SessionStart> {
  const own = browserWorkStore();
  const kept = await momentStore().find(card.id);
  const state = await chooseStartState({ lab: card.id, link, kept, commands: savedCommands(own, card) });
  return { ...state, store: state.isFromLink && state.moment ? guestWorkStore(card, state.moment) : own };
}

export function savedCommands({ progress }: WorkStore, card: BenchCard): readonly string[] | undefined {
  return card.takesCommands ? workOn(progress.state().progress, card)?.commands : undefined;
}

/** Whether starting over would discard commands that are the learner's answer. */
export function hasSavedCommands(store: WorkStore, card: BenchCard): boolean {
  return (savedCommands(store, card)?.length ?? 0) > 0;
}
