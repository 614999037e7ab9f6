import { expect, test } from "vitest";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { takeawayOf } from "./takeaway.ts";

test.each([
  ["**Raft.** A leader writes. Now crash it.", "Raft", "A leader writes."],
  ["**`preStop`:** It waits.", "`preStop`", "It waits."],
  ["**多数派**。过半即可。再试一次。", "多数派", "过半即可。"],
  ["**Pods** share an address.", "quorum", "**Pods** share an address."],
  ["It waits.", "quorum", "It waits."],
])("the win of %s", (learned, term, rule) => {
  const words = { level: { learned }, terms: [{ term: "quorum" }], simplified: ["First.", "Second."] };
  expect(takeawayOf({ id: "a/b", words } as unknown as BenchCard)).toEqual({ term, rule, caveat: "First." });
});
