import { expect, test } from "vitest";
import { canBeSaved, uniqueFileName, withUniqueNames } from "./incoming-files.ts";

test("a new file gets a plain name and replaces no other", () => {
  const wanted = ["web.yaml", "my app.yaml", "../../etc/passwd", "--help", " ", "notes"];
  expect(wanted.map((name) => uniqueFileName(name, ["web.yaml", "web-2.yaml", "notes"]))).toEqual([
    "web-3.yaml",
    "my-app.yaml",
    "etc-passwd",
    "help",
    "file.yaml",
    "notes-2",
  ]);
});

test("a directory whose name is taken is renamed as a whole", () => {
  const added = { "shop/a.yaml": "a", "shop/b/c.yaml": "c", "web.yaml": "w" };
  expect(withUniqueNames(added, { "shop/z.yaml": "" })).toEqual({
    "shop-2/a.yaml": "a",
    "shop-2/b/c.yaml": "c",
    "web.yaml": "w",
  });
});

test("files are saved only while they all fit into a link", () => {
  const half = { a: "x".repeat(400_000) };
  const many = Object.fromEntries(Array.from({ length: 501 }, (_, index) => [index, ""]));
  expect(canBeSaved(half, {})).toBe(true);
  expect(canBeSaved(half, { b: half.a })).toBe(false);
  expect(canBeSaved({ "db.tgz": "\udc80".repeat(200_000) }, {})).toBe(false);
  expect(canBeSaved(many, {})).toBe(false);
});
