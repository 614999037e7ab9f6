import { expect, test } from "vitest";
import { readTextFile } from "./read-text-file.ts";

test("only text up to 1 MiB is accepted", async () => {
  const contents = ["kind: Pod", "x".repeat(1024 * 1024 + 1), new Uint8Array([0xff, 0xfe, 0x41]), "a\0b"];
  const read = await Promise.all(contents.map((content) => readTextFile(new Blob([content]))));
  expect(read).toEqual([
    { kind: "text", text: "kind: Pod" },
    { kind: "large" },
    { kind: "unreadable" },
    { kind: "unreadable" },
  ]);
});

test("UTF-16 with a mark is read, and a code page is not guessed", async () => {
  const contents = [Buffer.from("\ufeffname: 茶", "utf16le"), Buffer.from("name: M\xfcller", "latin1")];
  const read = await Promise.all(contents.map((content) => readTextFile(new Blob([content]))));
  expect(read).toEqual([{ kind: "text", text: "name: 茶" }, { kind: "unreadable" }]);
});
