// The step of CI that decides what is tested.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";

const root = join(import.meta.dirname, "../..");
const hasBash = spawnSync("bash", ["--version"]).status === 0;
const home = mkdtempSync(join(tmpdir(), "workbook-workflows-"));
afterAll(() => rmSync(home, { recursive: true }));

function write(name: string, text: string): void {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), text, { mode: 0o755 });
}

test.skipIf(!hasBash)("CI fails if a program that its tests need is missing, and names it", () => {
  const options = { cwd: home, env: { PATH: join(home, "bin") }, encoding: "utf8" } as const;
  const check = (...args: string[]) => spawnSync("bash", [join(root, ".ci/check-programs"), ...args], options);
  const clients = ["python3", "stern", "k9s", "traefik", "flux"];
  const databases = ["postgres", "initdb", "psql", "pg_dump", "redis-server", "redis-cli"];
  for (const name of [...clients, ...databases, "script", "shellcheck", "openssl", "actionlint"])
    write(`bin/${name}`, "#!/bin/sh\n");
  symlinkSync(spawnSync("sh", ["-c", "command -v bash"], { encoding: "utf8" }).stdout.trim(), join(home, "bin/bash"));
  expect(check()).toMatchObject({ status: 1, stderr: expect.stringContaining("kubectl") });
  write("bin/kubectl", "#!/bin/sh\n");
  expect(check()).toMatchObject({ status: 0, stderr: "" });
  expect(check("--all", "--shard", "1/6")).toMatchObject({ status: 1, stderr: expect.stringContaining("helm") });
  write("bin/helm", "#!/bin/sh\n");
  expect(check("--all")).toMatchObject({ status: 0, stderr: "" });
});
