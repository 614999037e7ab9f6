import hashes from "@generated/workbook/default/questions.json";
import { dueCauses } from "../../../runtime/storage/work/incident-attempt.ts";
import type { Progress } from "../../../runtime/storage/progress.ts";
import { createSchedule, reviewOrder } from "../../../runtime/storage/work/review-queue.ts";

/** The number of questions and incidents that the review page would offer now. */
export async function countDue(items: Progress["items"]): Promise<number> {
  const schedule = await createSchedule();
  const now = Date.now();
  const questions = reviewOrder(items, hashes as Record<string, string>, schedule);
  return questions.filter(({ dueAt }) => dueAt <= now).length + dueCauses(items, schedule, now).length;
}
