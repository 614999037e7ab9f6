import type { LabCode } from "../../../model/lab-code.ts";
import { levelCode } from "../level-checks.ts";

export const code: LabCode = levelCode({ count: 18, limit: 6 }, ["takes-turns", "served"], {
  "served/port": ({ directPorts }) => directPorts.some((port) => port !== 8080),
});
