import type { EditorDraft } from "../protocol/draft.ts";
import type { SavedMoment } from "./moment-store.ts";
import { type ReplicaExcess, findReplicaExcess, type LabMoment, unpackMoment } from "../protocol/moment.ts";

/** What a lab starts from when it is opened. */
export interface LabStartState {
  readonly moment?: LabMoment;
  readonly draft?: EditorDraft | undefined;
  /** Saved commands that rebuild the cluster where no moment matches them, as after an import. */
  readonly commands?: readonly string[];
  readonly transcript: string;
  readonly isFromLink: boolean;
  readonly isLinkUnreadable?: boolean;
  readonly linkExcess?: ReplicaExcess;
  readonly isClusterUnreadable?: boolean;
}

export const FRESH_START: LabStartState = { transcript: "", isFromLink: false };

interface Sources {
  readonly lab: string;
  readonly link: string | undefined;
  readonly kept: SavedMoment | "unreadable" | undefined;
  /** The commands in the learner's progress, in a lab where they are the answer. */
  readonly commands: readonly string[] | undefined;
}

/** A link comes first, then the stored cluster, then the stored commands. Any version of the lab may have written them. */
export async function chooseStartState({ lab, link, kept, commands }: Sources): Promise<LabStartState> {
  const linked = link === undefined ? undefined : await unpackMoment(link);
  const linkExcess = linked === undefined ? undefined : findReplicaExcess(linked);
  if (linked?.lab === lab && linkExcess === undefined) return { moment: linked, transcript: "", isFromLink: true };
  const linkStatus = linkExcess === undefined ? { isLinkUnreadable: link !== undefined } : { linkExcess };
  const local = { ...FRESH_START, ...linkStatus, isClusterUnreadable: kept === "unreadable" };
  const isCurrent = (stored: SavedMoment): boolean =>
    commands === undefined || JSON.stringify(commands) === JSON.stringify(stored.commands);
  if (typeof kept === "object" && isCurrent(kept))
    return { ...local, moment: kept.moment, transcript: kept.transcript, draft: kept.draft };
  return { ...local, ...startFromCommands(commands) };
}

export function startFromCommands(commands: readonly string[] = []): LabStartState {
  if (commands.length === 0) return { ...FRESH_START };
  return { ...FRESH_START, commands, transcript: commands.map((line) => `$ ${line}\n`).join("") };
}
