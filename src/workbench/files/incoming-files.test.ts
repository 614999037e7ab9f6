import { expect, test } from "vitest";
import { canBeSaved, replacedBy, skippedByApply, uniqueFileName, withPlainNames } from "./incoming-files.ts";

test("a new file gets a plain name and replaces no other", () => {
  const wanted = ["web.yaml", "my app.yaml", "../../etc/passwd", "--help", " ", "notes", "应用.yaml", "?.yml"];
  expect(wanted.map((name) => uniqueFileName(name, ["web.yaml", "web-2.yaml", "notes"]))).toEqual([
    "web-3.yaml",
    "my-app.yaml",
    "etc-passwd",
    "help",
    "file.yaml",
    "notes-2",
    "应用.yaml",
    "file.yml",
  ]);
});

test("opened files keep their names, and replace a directory as a whole", () => {
  const added = withPlainNames({ "my shop/a.yaml": "a", "my shop/b.yaml": "new", "my?shop": "", "web.yaml": "w" });
  expect(Object.keys(added)).toEqual(["my-shop/a.yaml", "my-shop/b.yaml", "my-shop-2", "web.yaml"]);
  const replaced = { "my-shop/b.yaml": "old", "my-shop/z.yaml": "" };
  expect(replacedBy(added, { ...replaced, "my-shop/a.yaml": "a", "other.yaml": "" })).toEqual(replaced);
});

test("Apply is known to skip the open file and manifests without an extension, but not notes", () => {
  const manifest = "apiVersion: v1\nkind: Pod\n";
  const files = { "a.yml": manifest, myapp: manifest, notes: "", "shop/b.yaml": manifest };
  expect(skippedByApply(files, "a.yml")).toEqual(["myapp"]);
  expect(skippedByApply(files, "shop/b.yaml")).toEqual(["myapp", "shop/b.yaml"]);
});

test("files are saved only while they all fit into a link", () => {
  const half = { a: "x".repeat(400_000) };
  const many = Object.fromEntries(Array.from({ length: 501 }, (_, index) => [index, ""]));
  expect(canBeSaved(half, {})).toBe(true);
  expect(canBeSaved(half, { b: half.a })).toBe(false);
  expect(canBeSaved({ "db.tgz": "\udc80".repeat(200_000) }, {})).toBe(false);
  expect(canBeSaved(many, {})).toBe(false);
});
