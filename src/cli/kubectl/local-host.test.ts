import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { LocalCommandHost } from "./local-host.ts";
import { HttpServer } from "./http-server.ts";

const folder = mkdtempSync(join(tmpdir(), "workbook-desk-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("what the system does not let a command write is told in its words", async () => {
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: folder };
  writeFileSync(join(folder, "file"), "");
  const answers: unknown[] = [];
  function* writing(): Generator<{ kind: "write"; path: string; text: string }, number> {
    for (const path of ["file/below", "new/folder/file"]) answers.push(yield { kind: "write", path, text: "" });
    return 0;
  }
  expect(await new LocalCommandHost(terminal, new HttpServer(undefined, terminal)).run(writing())).toBe(0);
  const cause = process.platform === "win32" ? "no such file or directory" : "not a directory";
  expect(answers).toEqual([
    { kind: "denied", message: `open ${join(folder, "file/below")}: ${cause}` },
    { kind: "done" },
  ]);
});
