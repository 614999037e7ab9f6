// Converts what earlier releases stored, as parsed JSON, into today's forms. Every reader calls this first, on load and on
// import, so the code behind it knows only those. What is damaged stays as it is, for the reader to refuse.
import { isRecord, isTime } from "../../protocol/record.ts";
import { type AnswerRecord, PROGRESS_SCHEMA } from "../progress.ts";

type Fields = Readonly<Record<string, unknown>>;

const FIRST_SCHEMA = "workbook.progress/v1";

/** Version 1 stored that a chapter was finished like the answer to a question. */
const FINISHED_PREFIX = "finished-chapter/";

/** Returns the same object unless it has version 1, which releases up to 0.10.0 wrote. */
export function upgradeProgress(stored: Fields): Fields {
  if (stored["schema"] !== FIRST_SCHEMA) return stored;
  const upgraded = { ...stored, schema: PROGRESS_SCHEMA };
  if (!isRecord(stored["items"])) return upgraded;
  const items = new Map<string, readonly AnswerRecord[]>();
  const completed: string[] = [];
  for (const [id, item] of Object.entries(stored["items"])) {
    const currentId = upgradeItemId(id);
    if (id.startsWith(FINISHED_PREFIX)) completed.push(id.slice(FINISHED_PREFIX.length));
    else items.set(currentId, [...(items.get(currentId) ?? []), ...answersOf(item)]);
  }
  return { ...upgraded, items: Object.fromEntries(items), completed: completed.toSorted() };
}

/**
 * Version 1 stored two results, and from 0.2.0 on also the latest answers. A result that those do not show becomes an
 * answer without a date. A damaged item has no answers.
 */
function answersOf(item: unknown): readonly AnswerRecord[] {
  const { isRight, wasRightFirst, savedAt, history, hash: storedHash } = isRecord(item) ? item : {};
  if (typeof isRight !== "boolean" || typeof wasRightFirst !== "boolean" || !isTime(savedAt)) return [];
  const hash = typeof storedHash === "string" ? storedHash : null;
  const known = (Array.isArray(history) ? history : []).filter(isDatedAnswer);
  const answers = (known.length > 0 ? known : [{ at: savedAt, isRight }]).map((answer, index): AnswerRecord => ({
    at: answer.at,
    isRight: answer.isRight,
    isFirst: index === 0 && answer.isRight === wasRightFirst,
    hash,
  }));
  if (answers[0]?.isFirst !== true) answers.push({ at: null, isRight: wasRightFirst, isFirst: true, hash });
  if (isRight && !answers.some((answer) => answer.isRight)) answers.push({ at: null, isRight, isFirst: false, hash });
  return answers;
}

function isDatedAnswer(value: unknown): value is { readonly at: number; readonly isRight: boolean } {
  return isRecord(value) && isTime(value["at"]) && typeof value["isRight"] === "boolean";
}

/** Release 0.9.0 had a card of its own for each series, which stands for its subject's interview question. */
export function upgradeItemId(id: string): string {
  const series = /^interview\/series-(.+)$/.exec(id)?.[1];
  if (series === undefined) return id;
  return `interview/${series.replace("termination", "pod-termination").replace("ip-classes", "address-classes")}`;
}
