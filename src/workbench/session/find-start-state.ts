import type { BenchCard } from "../../runtime/protocol/card.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import { momentStore } from "../../runtime/storage/moment-store.ts";
import { progressStore } from "../../runtime/storage/progress-store.ts";
import type { Progress } from "../../runtime/storage/progress.ts";
import { chooseStartState, type LabStartState } from "../../runtime/storage/start-state.ts";

/** What a lab opens with. Its first frame asks too, so this loads nothing that writes work. */
export async function findStartState(card: BenchCard, link: string | undefined): Promise<LabStartState> {
  const kept = await momentStore().find(card.id);
  return chooseStartState({ lab: card.id, link, kept, commands: commandsIn(progressStore().state().progress, card) });
}

/** The stored commands, in a lab where they are the answer. */
export function commandsIn(progress: Progress, card: BenchCard): readonly string[] | undefined {
  return card.takesCommands ? workOn(progress, card)?.commands : undefined;
}
