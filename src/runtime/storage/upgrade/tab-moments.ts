// Release 0.1.0 kept moments only in the tab, without a date, and their commands nowhere else.
import { commandLines } from "../../protocol/command-log.ts";
import type { LabMoment } from "../../protocol/moment.ts";
import type { Database } from "../database.ts";
import { withWork } from "../lab-versions.ts";
import type { ProgressStore } from "../progress-store.ts";

export function commandsOfFirstFormat({ typed }: LabMoment): readonly string[] {
  return commandLines(typed, typed[0]?.from ?? 0);
}

/** Copies the moment and its commands, unless there is newer work on its lab. Resolves to the tab's new text, once that is safe. */
export async function upgradeTabMoment(
  saved: { readonly moment: LabMoment; readonly commands: readonly string[] },
  database: Database,
  progress: Pick<ProgressStore, "update">,
): Promise<string | undefined> {
  const { commands, moment } = saved;
  const lab = { id: moment.lab, version: moment.version, points: 0 };
  if (commands.length > 0)
    progress.update((all) => (all.labs[lab.id]?.commands === undefined ? withWork(all, lab, { commands }) : all));
  const text = JSON.stringify({ ...saved, savedAt: 0 });
  if ((await database.get(lab.id).catch(() => undefined)) !== undefined) return text;
  return database.put(lab.id, text).then(
    () => text,
    () => undefined,
  );
}
