import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runPlugin } from "./plugins.ts";

const folder = mkdtempSync(join(tmpdir(), "plugins-"));
const program = "#!/bin/sh\nexit $#\n";
for (const name of ["kubectl-hello", "kubectl-create-foo"]) writeFileSync(join(folder, name), program, { mode: 0o755 });
writeFileSync(join(folder, "kubectl-text"), program, { mode: 0o644 });
mkdirSync(join(folder, "empty"));
afterAll(() => rmSync(folder, { recursive: true }));

function run(line: string): { readonly code: number | undefined; readonly out: string; readonly error: string } {
  let out = "";
  let error = "";
  const terminal = {
    out: (text: string) => void (out += text),
    error: (text: string) => void (error += text),
    environment: { PATH: `${folder}:${folder}/empty` },
    workingDirectory: folder,
  };
  const code = runPlugin(line.split(" "), terminal, ([first = ""]) => (["create", "get"].includes(first) ? first : ""));
  return { code, out, error };
}

/** As kubectl 1.36.4 does with such a PATH. */
test.each([
  ["hello world --x", 2],
  ["create foo x", 1],
  ["create deployment x", undefined],
  ["nothing", undefined],
  ["-n x hello", undefined],
  ["get pods", undefined],
])("%s: exit code %s", (line, code) => {
  expect(run(line).code).toBe(code);
});

test("the list warns of what cannot run and of what hides behind a command", () => {
  const { code, out, error } = run("plugin list --name-only");
  expect(code).toBe(1);
  expect(out).toBe(
    "The following compatible plugins are available:\n\nkubectl-create-foo\nkubectl-hello\nkubectl-text\n",
  );
  expect(error).toBe(
    `  - warning: kubectl-create-foo overwrites existing command: "kubectl create"\n  - warning: ${folder}/kubectl-text identified as a kubectl plugin, but it is not executable\nerror: 2 plugin warnings were found\n`,
  );
});
