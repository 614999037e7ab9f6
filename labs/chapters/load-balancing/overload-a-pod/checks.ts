import type { LabCode } from "../../../model/lab-code.ts";
import { levelCode } from "../level-checks.ts";

export const code: LabCode = levelCode({ count: 12, limit: 9 }, ["overloads"], {
  two: ({ connections }) => connections === 2,
});
