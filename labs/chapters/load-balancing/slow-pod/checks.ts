import type { LabCode } from "../../../model/lab-code.ts";
import { levelCode } from "../level-checks.ts";

export const code: LabCode = levelCode({ count: 14, limitSeconds: 9 }, ["fits", "served"], {
  "least-connections": ({ methods }) => methods.includes("least-connections"),
  backward: ({ favorite }) => favorite === "shop-2",
  "left-out": ({ busy }) => busy < 3,
});
