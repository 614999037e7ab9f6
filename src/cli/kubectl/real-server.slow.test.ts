// `workbook kubectl` against servers, proxies and credential plugins that the tests start on loopback.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, get, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import { type AddressInfo, connect, createServer as createTcpServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Duplex, pipeline } from "node:stream";
import type { TLSSocket } from "node:tls";
import { AUTHORITY_CERTIFICATE } from "@workbook/engine";
import { afterAll, beforeEach, expect, test } from "vitest";
import { run } from "../main.ts";
import { credentialsFor } from "../serve/credentials.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-server-"));
const servers: Server[] = [];
let received: IncomingMessage[] = [];
let busyFor = 0;

function listener(message: IncomingMessage, reply: ServerResponse): void {
  received.push(message);
  const { pathname, searchParams } = new URL(message.url ?? "", "http://localhost");
  if (pathname === "/silent") return;
  if (pathname === "/unfinished") return void reply.write("x");
  if (pathname === "/moved") return void reply.writeHead(307, { location: searchParams.get("to") ?? "/moved" }).end();
  if (pathname === "/unchanged") return void reply.writeHead(304).end();
  if (busyFor-- > 0) reply.writeHead(429, { "retry-after": "0" });
  reply.end("from the server");
}

async function listening(server: Server): Promise<number> {
  servers.push(server.listen(0, "127.0.0.1"));
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

const { certificate: cert, key } = credentialsFor({ use: "server", name: "api", hosts: ["127.0.0.1", "api.example"] });
const tls = { cert, key, ca: AUTHORITY_CERTIFICATE, requestCert: true, rejectUnauthorized: false };
const port = await listening(createSecureServer(tls, listener));
const plainUrl = `http://127.0.0.1:${await listening(createServer(listener))}`;
const client = credentialsFor({ use: "client", name: "teacher" });
mkdirSync(join(home, "kube"));
writeFileSync(join(home, "kube/ca.crt"), AUTHORITY_CERTIFICATE);
writeFileSync(join(home, "kube/other.crt"), client.certificate);
writeFileSync(join(home, "kube/token"), "from-file\n");
writeFileSync(
  join(home, "kube/plugin"),
  '#!/bin/sh\nprintf %s "$KUBERNETES_EXEC_INFO" >> info\nprintf %s "$OUTPUT"\nexit $1\n',
  { mode: 0o755 },
);

beforeEach(() => {
  received = [];
  busyFor = 0;
  rmSync(join(home, "info"), { force: true });
});
afterAll(() => {
  for (const server of servers) server.close();
  rmSync(home, { recursive: true });
});

function configure(cluster: object, user: object = { token: "secret" }): void {
  const config = {
    clusters: [
      { name: "c", cluster: { server: `https://127.0.0.1:${port}`, "certificate-authority": "ca.crt", ...cluster } },
    ],
    users: [{ name: "u", user }],
    contexts: [{ name: "x", context: { cluster: "c", user: "u" } }],
    "current-context": "x",
  };
  writeFileSync(join(home, "kube/config"), JSON.stringify(config));
}

async function printed(args: readonly string[], environment: Record<string, string>): Promise<string> {
  let text = "";
  const add = (more: string): void => void (text += more);
  await run(["kubectl", ...args], {
    out: add,
    error: add,
    environment: { HOME: home, ...environment },
    workingDirectory: home,
  });
  return text;
}

function kubectl(...flags: readonly string[]): Promise<string> {
  return printed([...flags, "get", "--raw", "/version"], { KUBECONFIG: "kube/config" });
}

const NO_CA = { "certificate-authority": undefined };

test.each([
  [NO_CA, [], "x509: certificate signed by unknown authority"],
  [NO_CA, ["--insecure-skip-tls-verify=false"], "x509: certificate signed by unknown authority"],
  [{ "certificate-authority": "other.crt" }, [], "x509: certificate signed by unknown authority"],
  [{ "certificate-authority": "token" }, [], "unable to load root certificates"],
  [{ "tls-server-name": "wrong.example" }, [], "x509: certificate is valid for api.example, not wrong.example"],
  [{ "insecure-skip-tls-verify": true }, [], "root certificates file with the insecure flag is not allowed"],
])("no request reaches a server that cannot be verified: %j %j", async (cluster, flags, message) => {
  configure(cluster);
  expect(await kubectl(...flags)).toContain(message);
  expect(received).toEqual([]);
});

test.each([
  [{}, []],
  [{ "tls-server-name": "api.example" }, []],
  [{ ...NO_CA, "insecure-skip-tls-verify": true }, []],
  [{ "certificate-authority": "other.crt" }, ["--insecure-skip-tls-verify"]],
  [NO_CA, ["--certificate-authority", "kube/ca.crt"]],
])("a server is accepted with %j %j", async (cluster, flags) => {
  configure(cluster);
  expect(await kubectl(...flags)).toBe("from the server");
  expect(received[0]?.headers.authorization).toBe("Bearer secret");
});

test("a flag selects the cluster when KUBECONFIG is not set", async () => {
  configure({});
  expect(await printed(["--kubeconfig", "kube/config", "get", "--raw", "/version"], {})).toBe("from the server");
  expect(await printed(["get", "--raw", "/version", "-s", plainUrl], {})).toBe("from the server");
  expect(await printed(["--lab", "probes/slow-starter", "get", "pods", "--kubeconfig=kube/config"], {})).toContain(
    "exclude each other",
  );
});

test("--server does not send the token of another cluster in clear text", async () => {
  configure({});
  expect(await kubectl("--server", plainUrl)).toBe("from the server");
  expect(received[0]?.headers.authorization).toBeUndefined();
});

test("a path in the server's URL, tokenFile and impersonation are used", async () => {
  configure(
    { server: `https://127.0.0.1:${port}/clusters/one` },
    { tokenFile: "token", as: "ada", "as-groups": ["a", "b"] },
  );
  await kubectl();
  expect(received[0]?.url).toBe("/clusters/one/version");
  expect(received[0]?.headersDistinct).toMatchObject({
    authorization: ["Bearer from-file"],
    "impersonate-user": ["ada"],
    "impersonate-group": ["a", "b"],
  });
});

test("Retry-After is followed ten times", async () => {
  configure({});
  busyFor = 10;
  expect(await kubectl()).toBe("from the server");
  busyFor = 11;
  expect(await kubectl()).toContain("Error from server");
});

// The messages are those of kubectl 1.36 against such a server.
test.each([
  ["/silent", "Unable to connect to the server: context deadline exceeded\n"],
  ["/unfinished", "Unable to connect to the server: context deadline exceeded\n"],
])("--request-timeout ends get --raw %s", async (path, message) => {
  configure({});
  expect(await printed(["get", "--raw", path, "--request-timeout=200ms"], { KUBECONFIG: "kube/config" })).toBe(message);
});

test.each([
  ["/moved?to=/version", "from the server", "Bearer secret"],
  [`/moved?to=${plainUrl}/version`, "from the server", undefined],
  ["/moved", "Unable to connect to the server: stopped after 10 redirects\n", "Bearer secret"],
  [
    "/unchanged",
    "Error from server: the server responded with the status code 304 but did not return more information\n",
    "Bearer secret",
  ],
])("the redirect %s", async (path, text, authorization) => {
  configure({});
  expect(await printed(["get", "--raw", path], { KUBECONFIG: "kube/config" })).toBe(text);
  expect(received.at(-1)?.headers.authorization).toBe(authorization);
});

test("a comma does not split a group or an extra value", async () => {
  configure({});
  const flags = ["--as=ada", "--as-group=cn=admins,ou=groups", "--as-group=b", "--as-user-extra=k=1,2"];
  await kubectl(...flags);
  const groups = ["cn=admins,ou=groups", "b"];
  expect(received[0]?.headersDistinct).toMatchObject({ "impersonate-group": groups, "impersonate-extra-k": ["1,2"] });
  const simulated = await printed(["auth", "whoami", ...flags, "-o", "jsonpath={.status.userInfo.groups[0]}"], {});
  expect(simulated).toBe(groups[0]);
}, 60_000);

test.each([{ SSL_CERT_FILE: "kube/ca.crt" }, { SSL_CERT_DIR: "missing:kube" }])("%j is trusted", async (variables) => {
  const raw = (): Promise<string> => printed(["get", "--raw", "/"], { KUBECONFIG: "kube/config", ...variables });
  configure(NO_CA);
  expect(await raw()).toBe("from the server");
  configure({ "certificate-authority": "other.crt" });
  expect(await raw()).toContain("unknown authority");
});

test("the user agent names kubectl first, for the field manager, and then the workbook", async () => {
  configure({});
  await kubectl();
  expect(received[0]?.headers["user-agent"]).toMatch(/^kubectl\/v1\.36\S* .* kube-workbook\/\d+\.\d+\.\d+$/);
});

const V1BETA1 = "client.authentication.k8s.io/v1beta1";

function plugin(status: object, exec: object = {}): object {
  const value = JSON.stringify({ kind: "ExecCredential", apiVersion: V1BETA1, status });
  return { exec: { apiVersion: V1BETA1, command: "./plugin", args: ["0"], env: [{ name: "OUTPUT", value }], ...exec } };
}

test("a v1beta1 plugin provides a token, and runs once for all requests of a command", async () => {
  configure({}, plugin({ token: "issued" }, { provideClusterInfo: true }));
  busyFor = 1;
  await kubectl();
  expect(received.map(({ headers }) => headers.authorization)).toEqual(["Bearer issued", "Bearer issued"]);
  expect(JSON.parse(readFileSync(join(home, "info"), "utf8"))).toMatchObject({
    apiVersion: V1BETA1,
    spec: { cluster: { server: `https://127.0.0.1:${port}` } },
  });
});

test("a plugin provides a client certificate, and runs again when that has expired", async () => {
  const expirationTimestamp = "2000-01-01T00:00:00Z";
  configure({}, plugin({ clientCertificateData: client.certificate, clientKeyData: client.key, expirationTimestamp }));
  busyFor = 1;
  await kubectl();
  expect(received.map(({ socket }) => (socket as TLSSocket).authorized)).toEqual([true, true]);
  expect(readFileSync(join(home, "info"), "utf8").match(/ExecCredential/g)).toHaveLength(2);
});

test.each([
  [{ args: ["7"] }, "failed with exit code 7"],
  [{ command: "no-such-workbook-plugin", installHint: "Ask your administrator." }, "Ask your administrator."],
  [{ env: [] }, "decoding stdout"],
  [{ apiVersion: "client.authentication.k8s.io/v1", interactiveMode: "Never" }, `plugin returned version ${V1BETA1}`],
  [{}, "didn't return a token or cert/key pair"],
])("a plugin that fails is reported: %j", async (exec, message) => {
  configure({}, plugin({}, exec));
  expect(await kubectl()).toContain(message);
  expect(received).toEqual([]);
});

test("kuberc can forbid plugins", async () => {
  configure({}, plugin({ token: "issued" }));
  writeFileSync(join(home, "kuberc"), "kind: Preference\ncredentialPluginPolicy: DenyAll\n");
  expect(await kubectl("--kuberc=kuberc")).toContain("is not allowed by credentialPluginPolicy DenyAll");
});

test("proxy-url is used, over HTTP and SOCKS5, and the server is still verified", async () => {
  const used: string[] = [];
  const tunnel = (name: string, socket: Duplex, greeting: string | Buffer): void => {
    used.push(name);
    socket.write(greeting);
    pipeline(socket, connect(port, "127.0.0.1"), socket, () => {});
  };
  const http = createServer().on("connect", (_, socket) => tunnel("http", socket, "HTTP/1.1 200 OK\r\n\r\n"));
  const socks = createTcpServer((socket) => {
    socket.once("data", () => {
      socket.write(Buffer.from([5, 0]));
      socket.once("data", () => tunnel("socks5", socket, Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0])));
    });
  });
  for (const url of [`http://127.0.0.1:${await listening(http)}`, `socks5://127.0.0.1:${await listening(socks)}`]) {
    configure({ "proxy-url": url });
    expect(await kubectl()).toBe("from the server");
    configure({ "proxy-url": url, ...NO_CA });
    expect(await kubectl()).toContain("unknown authority");
  }
  expect(used).toEqual(["http", "http", "socks5", "socks5"]);
});

test("kubectl proxy adds the credentials, and refuses other hosts and exec", async () => {
  configure({});
  const env = { ...process.env, HOME: home, KUBECONFIG: join(home, "kube/config") };
  const proxy = spawn(process.execPath, [join(import.meta.dirname, "../bin.mjs"), "kubectl", "proxy", "--port=0"], {
    env,
  });
  try {
    const local = Number(/:(\d+)/.exec(String(await once(proxy.stdout, "data")))?.[1]);
    const status = (host: string, path: string): Promise<number | undefined> =>
      new Promise((resolve) => {
        get({ host: "127.0.0.1", port: local, path, headers: { host } }, (reply) => resolve(reply.resume().statusCode));
      });
    expect(await status("other.example", "/version")).toBe(403);
    expect(await status("localhost.other.example", "/version")).toBe(403);
    expect(await status("localhost", "/x/../api/v1/namespaces/a/pods/b/%65xec")).toBe(403);
    expect(await status(`localhost:${local}`, "/version?x=1")).toBe(200);
    expect(received.map(({ url, headers }) => [url, headers.authorization])).toEqual([
      ["/version?x=1", "Bearer secret"],
    ]);
  } finally {
    proxy.kill();
  }
});
