import type { LabCode } from "../../../model/lab-code.ts";
import { levelCode } from "../level-checks.ts";

export const code: LabCode = levelCode({ count: 18, limit: 6 }, ["fits"], {
  "unknown-pod": ({ busy, pods }) => busy < pods,
});
