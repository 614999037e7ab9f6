import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { generateTextModules } from "./generate-texts.ts";

test("each catalog has the module that `npm run generate` writes", () => {
  const modules = [...generateTextModules()];
  expect(modules.length).toBeGreaterThan(40);
  const outdated = modules.filter(([path, text]) => !existsSync(path) || readFileSync(path, "utf8") !== text);
  expect(outdated.map(([path]) => path)).toEqual([]);
});
