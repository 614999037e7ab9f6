import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";

const program = join(import.meta.dirname, "../bin.mjs");
const home = mkdtempSync(join(tmpdir(), "workbook serving "));
afterAll(() => rmSync(home, { recursive: true, force: true }));

async function serving(...options: readonly string[]): Promise<{ server: ChildProcess; kubeconfig: string }> {
  const server = spawn(process.execPath, [program, "serve", "--port", "0", ...options], { cwd: home });
  const [said] = await once(server.stdout, "data");
  return { server, kubeconfig: /KUBECONFIG='?(.*?)'?\n/.exec(String(said))?.[1] ?? "" };
}

test.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)(
  "%s ends a server, and the kubeconfig that nobody named goes with it",
  { timeout: 30_000 },
  async (signal) => {
    const { server, kubeconfig } = await serving();
    expect(existsSync(kubeconfig)).toBe(true);
    server.kill(signal);
    expect(await once(server, "exit")).toEqual([0, null]);
    expect(existsSync(join(kubeconfig, ".."))).toBe(false);
  },
);

test("a file of its own is written anew, somebody else's is not", { timeout: 30_000 }, async () => {
  for (const time of ["first", "second"]) {
    const { server, kubeconfig } = await serving("--kubeconfig", "mine");
    expect(readFileSync(kubeconfig, "utf8"), time).toContain("https://127.0.0.1:");
    server.kill();
    await once(server, "exit");
  }
  writeFileSync(join(home, "real"), "apiVersion: v1\nkind: Config\n");
  expect(refusal("--kubeconfig", "real")).toMatch(/^workbook: real: is there already/);
  expect(readFileSync(join(home, "real"), "utf8")).toBe("apiVersion: v1\nkind: Config\n");
});

function refusal(...options: readonly string[]): string {
  const ended = spawnSync(process.execPath, [program, "serve", ...options], {
    cwd: home,
    encoding: "utf8",
    timeout: 20_000,
  });
  expect({ status: ended.status, out: ended.stdout }).toEqual({ status: 2, out: "" });
  return ended.stderr;
}

test("what cannot be served ends at once", { timeout: 60_000 }, () => {
  expect(refusal("--port", "0", "--kubeconfig", ".")).toMatch(/cannot be written: illegal operation on a directory/);
  expect(refusal("--port", "1.5")).toMatch(/--port: expected a whole number from 0 to 65535/);
  expect(refusal("--nodes", "1.5")).toMatch(/--nodes: expected a whole number/);
});
