// The real flux against `workbook serve`, if it is on this machine. `.ci/run --all` installs it, and fails without it.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startTestServer } from "./served-for-tests.ts";

const PORT = 18_476;
const read = (name: string): string =>
  readFileSync(new URL(`../../../test/parity/flux/${name}`, import.meta.url), "utf8");

test("flux installs, creates, gets, reconciles, suspends, resumes and diffs", { timeout: 240_000 }, async (context) => {
  if (spawnSync("flux", ["version", "--client"]).status !== 0) return context.skip("no flux on PATH");
  const home = mkdtempSync(join(tmpdir(), "workbook-flux-"));
  writeFileSync(join(home, "set-up.sh"), read("files.sh") + read("push.sh"));
  execFileSync("sh", ["-c", read("files.sh")], { cwd: home });
  const server = await startTestServer(PORT, "--set-up", join(home, "set-up.sh"), "--speed", "4");
  onTestFinished(async () => {
    await server.stop();
    rmSync(home, { recursive: true });
  });
  const env = { PATH: process.env["PATH"], HOME: home, KUBECONFIG: server.kubeconfig };
  const steps = [
    ["install --components=source-controller,kustomize-controller", "✔ install finished", 0],
    [
      "create source git shop --url=https://git.workbook.example/shop.git --branch=main",
      "✔ fetched revision: main@sha1:",
      0,
    ],
    ["create kustomization web --source=shop --path=./web --prune", "✔ Kustomization web is ready", 0],
    ["get kustomizations", "Applied revision: main@sha1:", 0],
    ["reconcile kustomization web --with-source", "✔ applied revision main@sha1:", 0],
    ["suspend kustomization web", "✔ kustomization suspended", 0],
    ["resume kustomization web", "✔ applied revision main@sha1:", 0],
    ["diff kustomization web --path=shop/next", "► Deployment/default/web drifted", 1],
  ] as const;
  for (const [line, expected, code] of steps) {
    const { stdout, stderr, status } = spawnSync("flux", [...line.split(" "), "--timeout=1m"], {
      cwd: home,
      env,
      encoding: "utf8",
    });
    expect([stdout + stderr, status]).toEqual([expect.stringContaining(expected), code]);
  }
});
