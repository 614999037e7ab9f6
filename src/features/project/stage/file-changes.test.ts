import { expect, test } from "vitest";
import { withNewFile } from "./file-changes.ts";

const stage = { directories: ["deploy/"] };

test.each([
  "app.yaml",
  "deploy/",
  "deploy/../x",
  "deploy/.git/HEAD",
  "deploy/a",
  "deploy/a/b.yaml",
  "deploy/a/b.yaml/c",
])("%s cannot be added", (path) =>
  expect(withNewFile(stage, { "deploy/a/b.yaml": "" }, [path, ""])).toBeTypeOf("string"),
);

test("a hidden file can be added", () => {
  expect(withNewFile(stage, {}, ["deploy/.env", "A=1"])).toEqual({ "deploy/.env": "A=1" });
});
