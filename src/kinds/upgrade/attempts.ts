// Converts the incidents and exams of earlier releases as they are read.
import { isRecord } from "../../runtime/protocol/record.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Releases up to 0.4.0 did not record when an incident was solved, so it gets the time at which it was last opened. */
export function upgradeIncident(attempt: Fields): Fields {
  return attempt["isSolved"] === true ? { solvedAt: attempt["savedAt"], ...attempt } : attempt;
}

/** Release 0.3.0 had no pending commands, and a draft had only the line that opens its editor. That line is entered again. */
export function upgradeExam(attempt: Fields): Fields {
  const { pending = [], draft, login } = attempt;
  if (!Array.isArray(pending)) return attempt;
  const line = isRecord(draft) && draft["editing"] === undefined && login !== null ? draft["line"] : undefined;
  const [first]: readonly unknown[] = pending;
  const isEntered = line === undefined || (isRecord(first) && first["line"] === line && first["edited"] === undefined);
  return { ...attempt, pending: isEntered ? pending : [{ line }, ...(pending as readonly unknown[])] };
}
