// Programs of others against `workbook serve`, each if it is on this machine. `.ci/run --all` installs them, and fails without them.
import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type TestServerProcess, startTestServer } from "./served-for-tests.ts";

const PORT = 18_437;
const folder = mkdtempSync(join(tmpdir(), "workbook-clients-"));
let server: TestServerProcess | undefined;

beforeAll(async () => {
  server = await startTestServer(PORT);
}, 60_000);
afterAll(async () => {
  await server?.stop();
  rmSync(folder, { recursive: true, force: true });
});

async function run(program: string, ...args: readonly string[]): Promise<string> {
  const home = { HOME: folder, KUBECONFIG: server?.kubeconfig };
  return (await promisify(execFile)(program, args, { cwd: folder, env: { ...process.env, ...home } })).stdout;
}

function isHere(program: string, ...args: readonly string[]): boolean {
  return spawnSync(program, args).status === 0;
}

async function create(path: string, body: object): Promise<void> {
  const headers = { "content-type": "application/json" };
  const reply = await fetch(`http://127.0.0.1:${PORT}${path}`, { method: "POST", headers, body: JSON.stringify(body) });
  expect(reply.status).toBe(201);
}

const hasHelm = isHere("helm", "version");
const hasStern = isHere("stern", "--version");
const hasK9s = isHere("k9s", "version") && isHere("script", "--version");
const hasTraefik = isHere("traefik", "version");
const hasPython = isHere("python3", "-c", "import kubernetes");

test("helm installs, upgrades, rolls back and uninstalls", { timeout: 240_000 }, async (context) => {
  if (!hasHelm) return context.skip("no helm on PATH");
  await run("helm", "create", "shop");
  expect(await run("helm", "install", "shop", "./shop", "--wait")).toContain("STATUS: deployed");
  expect(await run("helm", "upgrade", "shop", "./shop", "--set", "replicaCount=3", "--wait")).toContain("REVISION: 2");
  expect(await run("helm", "get", "values", "shop")).toContain("replicaCount: 3");
  expect(await run("helm", "rollback", "shop", "1", "--wait")).toContain("Rollback was a success!");
  expect(await run("helm", "history", "shop")).toMatch(/superseded[^]*superseded[^]*deployed.*Rollback to 1/);
  expect(await run("helm", "test", "shop")).toContain("Phase:          Succeeded");
  expect(await run("helm", "uninstall", "shop", "--wait")).toBe('release "shop" uninstalled\n');
});

test("helm rolls back a release of the simulated helm", { timeout: 120_000 }, async (context) => {
  if (!hasHelm) return context.skip("no helm on PATH");
  const script = join(folder, "set-up.sh");
  writeFileSync(
    script,
    "helm create app\nhelm install app ./app --set replicaCount=2\nhelm upgrade app ./app --set replicaCount=3",
  );
  const prepared = await startTestServer(PORT + 3, "--set-up", script, "--speed", "10");
  const helm = (...args: readonly string[]) => run("helm", "--kubeconfig", prepared.kubeconfig, ...args);
  try {
    expect(await helm("rollback", "app", "1", "--wait")).toContain("Rollback was a success!");
    expect(await helm("history", "app")).toMatch(/superseded.*app-0.1.0[^]*superseded[^]*deployed.*Rollback to 1/);
    const reply = await fetch(`http://127.0.0.1:${prepared.port}/apis/apps/v1/namespaces/default/deployments/app`);
    expect(await reply.json()).toMatchObject({ status: { replicas: 2, readyReplicas: 2 } });
    expect(await helm("test", "app")).toContain("Phase:          Succeeded");
  } finally {
    await prepared.stop();
  }
});

test("helm waits for a chart whose image is not in the catalogue", { timeout: 120_000 }, async (context) => {
  if (!hasHelm) return context.skip("no helm on PATH");
  const kubeadm = await startTestServer(PORT + 2, "--kubeadm");
  const helm = (...args: readonly string[]): Promise<string> =>
    run("helm", "--kubeconfig", kubeadm.kubeconfig, ...args);
  try {
    await helm("create", "forum");
    const values = "image.repository=ghcr.io/example-org/forum,image.tag=3.1.4,service.port=4567";
    expect(await helm("install", "forum", "./forum", "--set", values, "--wait", "--timeout", "90s")).toContain(
      "STATUS: deployed",
    );
    const events = await fetch(`http://127.0.0.1:${kubeadm.port}/api/v1/namespaces/default/events`);
    expect(await events.text()).toContain("is not simulated: a placeholder runs instead");
    // A registry that does not exist must still fail, or --wait would prove nothing.
    const broken = helm(
      "install",
      "lost",
      "./forum",
      "--set",
      "image.repository=no.such.test/forum",
      "--wait",
      "--timeout",
      "4s",
    );
    await expect(broken).rejects.toThrow("INSTALLATION FAILED");
  } finally {
    await kubeadm.stop();
  }
});

test("the official Python client watches, executes, forwards and reads logs", { timeout: 240_000 }, async (context) => {
  if (!hasPython) return context.skip("no Python with the package kubernetes on PATH");
  const script = join(import.meta.dirname, "official-client.py");
  expect((await run("python3", script, server?.kubeconfig ?? "")).split("\n")).toEqual([
    "created",
    "watched",
    "executed",
    "forwarded",
    "logged",
    "deleted",
    "",
  ]);
});

const labels = { app: "gate" };
const spec = { containers: [{ name: "web", image: "nginx" }] };

test("stern finds a Pod and shows its log", { timeout: 60_000 }, async (context) => {
  if (!hasStern) return context.skip("no stern on PATH");
  await create("/api/v1/namespaces/default/pods", { metadata: { name: "gate", labels }, spec });
  await setTimeout(3000);
  expect(await run("stern", "gate", "--no-follow", "--tail", "1")).toMatch(/^gate web .*start worker process \d+\n$/);
});

test("k9s lists a Pod and shows its log", { timeout: 240_000 }, async (context) => {
  if (!hasK9s) return context.skip("no k9s on PATH, or no script to give it a terminal");
  const patience = { timeout: 60_000, interval: 200 };
  await create("/api/v1/namespaces", { metadata: { name: "museum" } });
  const textAt = async (path: string): Promise<string> =>
    await (await fetch(`http://127.0.0.1:${PORT}/api/v1/namespaces/museum/${path}`)).text();
  await expect.poll(() => textAt("serviceaccounts"), patience).toContain('"default"');
  await create("/api/v1/namespaces/museum/pods", { metadata: { name: "turnstile" }, spec });
  // k9s redraws only the characters that change, so the Pod must have its final status before the first screen.
  await expect.poll(() => textAt("pods/turnstile/log"), patience).toContain("start worker process");
  await expect.poll(() => textAt("pods/turnstile"), patience).toContain('"Running"');
  // It would otherwise ask GitHub for its latest version.
  writeFileSync(join(folder, "config.yaml"), "k9s:\n  skipLatestRevCheck: true\n");
  const directories = { HOME: folder, K9S_CONFIG_DIR: folder, K9S_LOGS_DIR: folder };
  const env = { ...process.env, ...directories, KUBECONFIG: server?.kubeconfig, TERM: "xterm" };
  const command = "stty cols 160 rows 40; exec k9s --splashless --readonly -n museum -c pods";
  const terminal = spawn("script", ["-qfec", command, "/dev/null"], { env });
  const exit = once(terminal, "exit");
  let screen = "";
  terminal.stdout.on("data", (chunk: Buffer) => (screen += chunk.toString()));
  try {
    await expect.poll(() => screen, patience).toMatch(/turnstile[^]*Running/);
    terminal.stdin.write("l");
    await expect.poll(() => screen, patience).toContain("docker-entrypoint");
  } finally {
    terminal.kill();
    await exit;
  }
});

test("traefik sends an Ingress to the addresses of its Pods", { timeout: 60_000 }, async (context) => {
  if (!hasTraefik) return context.skip("no traefik on PATH");
  await create("/api/v1/namespaces/default/pods", { metadata: { name: "shop", labels: { app: "shop" } }, spec });
  const ports = [{ port: 80 }];
  await create("/api/v1/namespaces/default/services", {
    metadata: { name: "shop" },
    spec: { selector: { app: "shop" }, ports },
  });
  const backend = { service: { name: "shop", port: { number: 80 } } };
  const http = { paths: [{ path: "/", pathType: "Prefix", backend }] };
  const ingress = { metadata: { name: "shop" }, spec: { rules: [{ host: "shop.example", http }] } };
  await create("/apis/networking.k8s.io/v1/namespaces/default/ingresses", ingress);
  const dashboard = `127.0.0.1:${PORT + 1}`;
  const flags = [
    "--providers.kubernetesingress=true",
    "--api.insecure=true",
    `--entrypoints.traefik.address=${dashboard}`,
  ];
  const doors = ["--entrypoints.web.address=127.0.0.1:0", "--global.checknewversion=false"];
  const env = { ...process.env, KUBECONFIG: server?.kubeconfig };
  const traefik = spawn("traefik", [...flags, ...doors], { env, cwd: folder, stdio: "ignore" });
  try {
    const routed = async (): Promise<string> =>
      await fetch(`http://${dashboard}/api/http/services`).then(
        (reply) => reply.text(),
        () => "",
      );
    await expect.poll(routed, { timeout: 30_000 }).toMatch(/"url":"http:\/\/10\.244\.\d+\.\d+:80"/);
  } finally {
    traefik.kill();
  }
});
