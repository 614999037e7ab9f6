// Where commands are the answer, the record has all that were entered: those that have run, and then the queued ones.
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { type CommandQueue, storedQueue } from "../../runtime/storage/command-queue.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import { progressStore } from "../../runtime/storage/progress-store.ts";
import { type LabStore, saveLab } from "./save-lab.ts";

export interface CommandStore {
  readonly progress: LabStore;
  readonly queueOf: (id: string) => CommandQueue;
}

export interface SavedCommands {
  /** Those that have run or begun. Undefined unless they are the answer, and some were saved. */
  readonly run: () => readonly string[] | undefined;
  readonly queued: () => readonly string[];
  /** A part that is left out stays as it is. */
  readonly save: (parts: Partial<Readonly<Record<"run" | "queued", readonly string[]>>>) => void;
}

/** Without a store, they are the learner's own. */
export function savedCommandsOf(
  card: BenchCard,
  { progress, queueOf }: CommandStore = { progress: progressStore(), queueOf: storedQueue },
): SavedCommands {
  const queue = queueOf(card.id);
  const recorded = (): readonly string[] | undefined =>
    card.takesCommands ? workOn(progress.state().progress, card)?.commands : undefined;
  const run: SavedCommands["run"] = () => {
    const all = recorded();
    const queued = queue.read();
    const endsWithQueue = all !== undefined && queued.length > 0 && isSame(all.slice(-queued.length), queued);
    return endsWithQueue ? all.slice(0, -queued.length) : all;
  };
  return {
    run,
    queued: queue.read,
    save: ({ queued = queue.read(), ...parts }) => {
      const commands = [...(parts.run ?? run() ?? []), ...queued];
      if (!isSame(queue.read(), queued)) queue.write(queued);
      if (card.takesCommands && !isSame(recorded() ?? [], commands)) saveLab(progress, card, { commands });
    },
  };
}

function isSame(one: readonly string[], other: readonly string[]): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
