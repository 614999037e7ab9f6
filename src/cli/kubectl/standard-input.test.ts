import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

test("standard input is waited for: what feeds it may be slower than kubectl", () => {
  const script = `import { readInput } from ${JSON.stringify(join(import.meta.dirname, "standard-input.ts"))}; console.log(readInput(false));`;
  const line = '(sleep 1; echo late) | "$0" --input-type=module --eval "$1"';
  expect(execFileSync("sh", ["-c", line, process.execPath, script], { encoding: "utf8" })).toBe("late\n\n");
});
