import hashes from "@generated/workbook/default/questions.json";
import { dueCauses } from "../../../kinds/incident/incident-attempt.ts";
import type { Answered } from "../../../runtime/storage/work/interview-marks.ts";
import { createSchedule, reviewOrder } from "../../../runtime/storage/work/review-queue.ts";

/** The number of questions and incidents that the review page would offer at this time. */
export async function countDue(progress: Answered, now: number): Promise<number> {
  const schedule = await createSchedule();
  const questions = reviewOrder(progress, hashes as Record<string, string>, schedule);
  return questions.filter(({ dueAt }) => dueAt <= now).length + dueCauses(progress.items, schedule, now).length;
}
