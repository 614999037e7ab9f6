import { expect, test } from "vitest";
import { layOut } from "./layout.ts";

test("identity stays while it reads a Secret in plain text", () => {
  const secrets = [{ name: "db", stored: { key: undefined, isReadable: true } }];
  const { diagram } = layOut({ loadedKeys: ["spring", "identity"], leakedKey: undefined, secrets, cover: undefined });
  expect(diagram?.parts.find(({ name }) => name === "identity")).toMatchObject({ note: { key: "onlyReads" } });
  expect(diagram?.links).toEqual([{ from: "key identity", to: "db" }]);
});

test("the key that an unreadable Secret needs is not named while it is covered", () => {
  const secrets = [{ name: "db", stored: { key: "spring", isReadable: false } }];
  const facts = { loadedKeys: ["summer"], leakedKey: "spring", secrets, cover: undefined };
  expect(JSON.stringify(layOut(facts))).toContain("spring");
  expect(JSON.stringify(layOut({ ...facts, secretCover: { uncoveredBy: "look" } }))).not.toContain("spring");
});
