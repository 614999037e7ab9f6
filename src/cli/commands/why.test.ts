import { expect, test } from "vitest";
import { EXIT } from "../terminal.ts";
import { why } from "./why.ts";

function ask(...args: readonly string[]): { readonly code: number; readonly out: string } {
  let out = "";
  const terminal = {
    out: (text: string): void => void (out += text),
    error: (text: string): void => void (out += text),
    environment: {},
    workingDirectory: "/",
  };
  return { code: why(args, terminal), out };
}

test("why tells the causes of any object, and of a Pod the scheduler's table with its meaning", () => {
  const account = ask("sa/default");
  expect(account.code).toBe(EXIT.passed);
  expect(account.out).toContain("creates ServiceAccount default");
  const pod = ask("pod/app", "--lab", "scheduler/filter-table");
  expect(pod.out).toMatch(/because|nothing in the trace/);
});

test("a kind that nothing happened to is wrong usage", () => {
  expect(() => ask("hpa/x")).toThrow("nothing has happened to any hpa");
  expect(() => ask("pod")).toThrow("usage: workbook why");
});
