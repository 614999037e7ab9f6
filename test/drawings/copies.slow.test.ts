import { expect, test } from "vitest";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import { run } from "./play.ts";

test.each<[Values, Values]>([
  [{ step: 0 }, { probe: "readable", stored: "readable", before: "readable", after: "readable" }],
  [{ step: 1 }, { probe: "encrypted", stored: "readable", after: "readable" }],
  [{ step: 2 }, { stored: "encrypted", after: "encrypted", before: "readable", user: "readable" }],
  [
    { step: 3, list: false },
    { before: "outdated", user: "refused", node: "readable" },
  ],
])("the copies of a password with %j", (settings, facts) => {
  expect(run("where-is-the-password", settings).values).toMatchObject(facts);
});

test.each(["audience", "old", "orphan"])("the token %s is refused at authentication", (token) => {
  expect(run("limits-of-a-token", { token }).values).toMatchObject({ refusedBy: "authentication" });
});
