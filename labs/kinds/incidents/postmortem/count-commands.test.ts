import { expect, test } from "vitest";
import { countCommands } from "./count-commands.ts";

test.each([
  ["a; b; c", 3],
  ["a && b || c", 3],
  ["a & b", 2],
  ["a\nb", 2],
  ["a | b | c", 1],
  ["{ a; b; } 2>&1 | c", 2],
  ["(a; b)", 2],
  ["a 'b; c' \"d && e\" $(f | g)", 1],
  ["a <<'EOF'\nb; c\nd\nEOF", 1],
  ["for x in 1 2 3; do a; b; done", 2],
  ["until a; do sleep 1; done", 1],
  ["if [[ -n x && -n y ]]; then a; else b; fi", 3],
  ["a; sleep 5; b", 2],
  ["sleep 2.5", 0],
  ["clear; a", 1],
  ["# a; b", 0],
  ["select count(*) from orders;", 1],
])("%j is %i commands", (line, count) => {
  expect(countCommands([line])).toBe(count);
});
