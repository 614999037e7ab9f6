import { ok } from "node:assert";
import budgets from "../../docs/size-budgets.json" with { type: "json" };

/** Prints a gzipped size, and fails if it is over its budget. `advice` is added to the failure. */
export function assertWithinBudget(name: keyof typeof budgets, bytes: number, advice = "") {
  const { kilobytes, what } = budgets[name];
  const result = `${what}: ${(bytes / 1024).toFixed(1)} of ${kilobytes} KB.`;
  console.log(result);
  ok(bytes < kilobytes * 1024, `${result} ${advice}`);
}
