import { use } from "react";
import { createSchedule, type Schedule } from "../../../runtime/storage/work/review-queue.ts";

const scheduling = createSchedule();

export function useSchedule(): Schedule {
  return use(scheduling);
}
