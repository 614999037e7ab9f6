import type { LabCode } from "../../../model/lab-code.ts";
import { levelCode } from "../level-checks.ts";

export const code: LabCode = levelCode({ count: 14, limitSeconds: 9 }, ["fits", "served"], {
  hashed: ({ methods }) => methods.includes("subnet-hash"),
  excluded: ({ busy, pods }) => busy < pods,
  weighted: ({ weights }) => weights.some((weight) => weight > 1),
});
