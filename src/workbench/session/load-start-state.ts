import type { BenchCard } from "../../runtime/protocol/card.ts";
import { type LabStartState, chooseStartState } from "../../runtime/storage/start-state.ts";
import { momentStore } from "../../runtime/storage/moment-store.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import { progressStore } from "../../runtime/storage/progress-store.ts";

/** What a lab starts from in this browser. */
export async function loadStartState(card: BenchCard, link: string | undefined): Promise<LabStartState> {
  const saved = await momentStore().find(card.id);
  return chooseStartState({ lab: card.id, link, kept: saved, commands: savedCommands(card) });
}

export function savedCommands(card: BenchCard): readonly string[] | undefined {
  return card.takesCommands ? workOn(progressStore().state().progress, card)?.commands : undefined;
}
