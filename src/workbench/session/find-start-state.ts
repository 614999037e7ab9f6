import type { BenchCard } from "../../runtime/protocol/card.ts";
import { momentStore } from "../../runtime/storage/moment-store.ts";
import { chooseStartState, type LabStartState } from "../../runtime/storage/start-state.ts";
import { savedCommandsOf } from "./saved-commands.ts";

/** What a lab opens with. Its first frame asks too, so this loads none of the code that runs it. */
export async function findStartState(card: BenchCard, link: string | undefined): Promise<LabStartState> {
  const kept = await momentStore().find(card.id);
  return chooseStartState({ lab: card.id, link, kept, commands: savedCommandsOf(card).run() });
}
