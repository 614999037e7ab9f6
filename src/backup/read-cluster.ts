import { isDraft } from "../runtime/protocol/draft.ts";
import { parseMoment } from "../runtime/protocol/moment.ts";
import { isLines, isRecord } from "../runtime/protocol/record.ts";
import { isAmount } from "../runtime/storage/attempt-store.ts";
import type { DatedMoment } from "../runtime/storage/moment-store.ts";

/** A cluster as an export has it, unless it is damaged. */
export function readCluster(value: unknown): DatedMoment | undefined {
  const { moment: stored, transcript, commands, draft, usedAt } = isRecord(value) ? value : {};
  const moment = parseMoment(stored);
  if (moment === undefined || (draft !== undefined && !isDraft(draft))) return undefined;
  const isWhole = typeof transcript === "string" && isLines(commands) && isAmount(usedAt);
  return isWhole ? { moment, transcript, commands, draft, usedAt } : undefined;
}
