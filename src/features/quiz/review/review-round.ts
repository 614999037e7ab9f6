// A round is about five minutes of questions. Its length is an estimate, so no clock hurries the learner.
import type { Item } from "@workbook/labs";
import type { ScheduledReview } from "../../../runtime/storage/work/review-queue.ts";

export interface Candidate {
  readonly id: string;
  readonly kind: Item["kind"] | "interview";
  /** Undefined if it was never answered. */
  readonly last: ScheduledReview["last"] | undefined;
}

const ROUND_SECONDS = 300;
const CHOICE_SECONDS = 25;

/** The kinds whose answer has to be recalled, because the question does not show it. */
const RECALL_SECONDS: Partial<Record<Candidate["kind"], number>> = {
  command: 50,
  fix: 50,
  number: 25,
  text: 25,
  interview: 30,
};

const URGENCY = { wrong: 0, unanswered: 1, right: 2 };

/** Mistakes come first, and among equally urgent questions, recall comes before recognition. Ties keep their order. */
export function chooseRound(candidates: readonly Candidate[]): readonly string[] {
  const round: string[] = [];
  let seconds = 0;
  for (const { id, kind } of candidates.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    seconds += RECALL_SECONDS[kind] ?? CHOICE_SECONDS;
    if (seconds > ROUND_SECONDS) break;
    round.push(id);
  }
  return round;
}

function rankOf({ kind, last }: Candidate): number {
  return 2 * URGENCY[last ?? "unanswered"] + (kind in RECALL_SECONDS ? 0 : 1);
}
