import hashes from "@generated/workbook/default/questions.json";
import { dueCauses } from "../../session/incident-attempt.ts";
import type { Progress } from "../../session/progress.ts";
import { createSchedule, reviewOrder } from "../../session/review-queue.ts";

/** The number of questions and incidents that the review page would offer now. */
export async function countDue(items: Progress["items"]): Promise<number> {
  const schedule = await createSchedule();
  const now = Date.now();
  const questions = reviewOrder(items, hashes as Record<string, string>, schedule);
  return questions.filter(({ dueAt }) => dueAt <= now).length + dueCauses(items, schedule, now).length;
}
