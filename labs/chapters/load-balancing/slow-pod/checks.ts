import type { LabCode } from "../../../model/lab-code.ts";
import { levelCode } from "../level-checks.ts";

export const code: LabCode = levelCode({ count: 14, limitSeconds: 9 }, ["fits", "served"], {
  hashed: ({ methods }) => methods.includes("subnet-hash"),
  weighted: ({ weights }) => weights.some((weight) => weight > 1),
});
