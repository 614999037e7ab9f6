// Records what a real API server does with the files and requests in cases.ts. It starts etcd and kube-apiserver from
// the PATH on the loopback address, with certificates from kubeadm, and takes a few minutes.
//   node test/parity/api-server-files/record.ts DIR [PORT]
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request as httpsRequest } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import { AUDIT, BROKEN, ENCRYPTION, type Request, type Start, type ApiServerStep } from "./cases.ts";

const [directory = "", port = "6943"] = process.argv.slice(2);
const files = `${directory}/files`;
const pki = `${directory}/pki`;
const store = `http://127.0.0.1:${Number(port) + 1}`;
const peers = `http://127.0.0.1:${Number(port) + 2}`;
const FLAGS = `--secure-port=${port} --bind-address=127.0.0.1 --advertise-address=192.0.2.1 --etcd-servers=${store}
  --authorization-mode=Node,RBAC --enable-bootstrap-token-auth=true --endpoint-reconciler-type=none
  --service-cluster-ip-range=10.96.0.0/12 --client-ca-file=${pki}/ca.crt --tls-cert-file=${pki}/apiserver.crt
  --tls-private-key-file=${pki}/apiserver.key --service-account-issuer=https://kubernetes.default.svc.cluster.local
  --service-account-key-file=${pki}/sa.pub --service-account-signing-key-file=${pki}/sa.key`.split(/\s+/);

/** A JSON object, or the text of any other response. */
type Answer =
  | string
  | { readonly metadata: { readonly resourceVersion?: string }; readonly status?: { readonly token?: string } };

let server: ChildProcess | undefined;
let token = "";

function argumentsFor(start: Start): string[] {
  rmSync(files, { recursive: true, force: true });
  mkdirSync(files, { recursive: true });
  for (const [name, text] of Object.entries(start.files ?? {})) writeFileSync(`${files}/${name}`, text);
  return [...FLAGS, ...start.flags.map((flag) => flag.replace("DIR", files))];
}

async function stopServer(): Promise<void> {
  if (server?.kill("SIGKILL") === true) await once(server, "exit");
}

function send({ method, url, body, headers, as }: Request): Promise<{ code: number; body: Answer }> {
  const credential = (part: string): Buffer =>
    Buffer.from(
      new RegExp(`client-${part}-data: (.*)`).exec(readFileSync(`${directory}/super-admin.conf`, "utf8"))![1]!,
      "base64",
    );
  const text = body === undefined ? "" : JSON.stringify(body);
  const options = {
    method,
    agent: false,
    servername: "kubernetes",
    ca: readFileSync(`${pki}/ca.crt`),
    ...(as === undefined ? { cert: credential("certificate"), key: credential("key") } : {}),
    headers: {
      "user-agent": "recorder",
      "content-type": "application/json",
      "content-length": Buffer.byteLength(text),
      ...(as?.endsWith("token") === true ? { authorization: `Bearer ${as === "token" ? token : "wrong"}` } : {}),
      ...headers,
    },
  };
  return new Promise((resolve) => {
    const request = httpsRequest(`https://127.0.0.1:${port}${url}`, options, async (response) => {
      const answer = Buffer.concat(await response.toArray()).toString();
      resolve({ code: response.statusCode!, body: answer.startsWith("{") ? JSON.parse(answer) : answer });
    });
    request.on("error", () => resolve({ code: 0, body: "" })).end(text);
  });
}

function auditLines(): string[] {
  return existsSync(`${files}/audit.log`) ? readFileSync(`${files}/audit.log`, "utf8").split("\n").slice(0, -1) : [];
}

async function run(step: ApiServerStep): Promise<object> {
  if ("start" in step) {
    await stopServer();
    server = spawn("kube-apiserver", argumentsFor(step.start), { stdio: "ignore" });
    for (let tries = 0; tries < 40 && (await send({ method: "GET", url: "/livez" })).code !== 200; tries++)
      await sleep(1000);
    await sleep(2000);
    return {};
  }
  if ("reload" in step) {
    writeFileSync(`${files}/enc.yaml`, step.reload);
    // The server reads the file once a minute.
    await sleep(63_000);
    return {};
  }
  if ("stored" in step) {
    const answer = execFileSync("etcdctl", ["--endpoints", store, "get", step.stored, "-w", "json"]);
    const object = await send({
      method: "GET",
      url: step.stored.replace(/^\/registry\/(\w+)\/default/, "/api/v1/namespaces/default/$1"),
    });
    return { value: JSON.parse(answer.toString()).kvs?.[0].value, object: object.body };
  }
  const before = auditLines().length;
  const result = "replace" in step ? await replace(step.replace) : await send(step.request);
  const issued = "body" in result && typeof result.body === "object" ? result.body.status?.token : undefined;
  token = issued ?? token;
  await sleep(200);
  return { ...result, ...(issued === undefined ? {} : { body: "" }), audit: auditLines().slice(before) };
}

async function replace(url: string): Promise<{ isWritten: boolean }> {
  const { body } = await send({ method: "GET", url });
  const replaced = await send({ method: "PUT", url, body });
  const [before, after] = [body, replaced.body].map((it) =>
    typeof it === "string" ? it : it.metadata.resourceVersion,
  );
  return { isWritten: before !== after };
}

async function runAll(steps: readonly ApiServerStep[]): Promise<object[]> {
  const results = [];
  for (const step of steps) results.push(await run(step));
  return results;
}

function errorOf(start: Start): string {
  const { stderr } = spawnSync("kube-apiserver", argumentsFor(start), {
    encoding: "utf8",
    timeout: 8000,
    killSignal: "SIGKILL",
  });
  return /"command failed".*|^Error: .*/ms.exec(stderr)?.[0].trimEnd().replaceAll(files, "DIR") ?? "runs";
}

function save(name: string, results: readonly unknown[]): void {
  const lines = results.map((result) => JSON.stringify(result));
  writeFileSync(`${import.meta.dirname}/../data/api-server-files/${name}.jsonl`, `${lines.join("\n")}\n`);
}

if (!existsSync(pki)) {
  const common = ["--cert-dir", pki, "--kubernetes-version", "v1.34.3", "--apiserver-advertise-address", "192.0.2.1"];
  execFileSync("kubeadm", ["init", "phase", "certs", "all", ...common]);
  execFileSync("kubeadm", ["init", "phase", "kubeconfig", "super-admin", "--kubeconfig-dir", directory, ...common]);
}
rmSync(`${directory}/etcd`, { recursive: true, force: true });
const etcdFlags = `--data-dir=${directory}/etcd --listen-client-urls=${store} --advertise-client-urls=${store} --listen-peer-urls=${peers}`;
const etcd = spawn("etcd", etcdFlags.split(" "), { stdio: "ignore" });
try {
  save("broken", BROKEN.map(errorOf));
  save("audit", await runAll(AUDIT));
  await run({ start: { flags: [] } });
  save("encryption", await runAll(ENCRYPTION));
} finally {
  await stopServer();
  etcd.kill();
}
