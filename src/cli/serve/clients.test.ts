// Real clients against `workbook serve`: none of them knows that the cluster is simulated.
import { execFile, spawnSync } from "node:child_process";
import { once } from "node:events";
import { get, type OutgoingHttpHeaders, request } from "node:http";
import { connect as connectHttp2 } from "node:http2";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { networkInterfaces } from "node:os";
import { Writable } from "node:stream";
import { promisify } from "node:util";
import { gunzipSync } from "node:zlib";
import {
  AppsV1Api,
  CoordinationV1Api,
  CoreV1Api,
  Exec,
  type Informer,
  KubeConfig,
  makeInformer,
  type V1ConfigMap,
  type V1Lease,
  V1MicroTime,
  type V1Status,
} from "@kubernetes/client-node";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type TestServerProcess, startTestServer } from "./served-for-tests.ts";

const PORT = 18_431;
let server: TestServerProcess | undefined;

beforeAll(async () => {
  server = await startTestServer(PORT);
}, 60_000);
afterAll(async () => await server?.stop());

function config(): KubeConfig {
  const made = new KubeConfig();
  made.loadFromFile(server?.kubeconfig ?? "");
  return made;
}

const namespace = "default";

function configMap(name: string, data: Record<string, string> = {}): V1ConfigMap {
  return { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace }, data };
}

/** Waits until it holds; the limit of the test says when it is too late. */
async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await holds())) await new Promise((done) => setTimeout(done, 20));
}

const LEASE_SECONDS = 1;

/** One try to hold the Lease, as client-go does it: read, and write what was read with the own name; the loser of a race is told by 409. */
function candidate(identity: string): { readonly campaign: () => Promise<boolean> } {
  const api = config().makeApiClient(CoordinationV1Api);
  const place = { name: "leader", namespace };
  const held = (): V1Lease["spec"] => ({
    holderIdentity: identity,
    leaseDurationSeconds: LEASE_SECONDS,
    renewTime: new V1MicroTime(),
  });
  const attempt = async (): Promise<boolean> => {
    const found = await api.readNamespacedLease(place).catch(() => undefined);
    const body = { metadata: { ...found?.metadata, name: place.name }, spec: { ...found?.spec, ...held() } };
    const { holderIdentity, renewTime } = found?.spec ?? {};
    // The client gives the time as the text that it was sent.
    const renewedAt = renewTime === undefined ? 0 : Date.parse(String(renewTime));
    const isFresh = renewedAt + LEASE_SECONDS * 1000 > Date.now();
    if (found !== undefined && holderIdentity !== identity && isFresh) return false;
    if (found === undefined) await api.createNamespacedLease({ namespace, body });
    else await api.replaceNamespacedLease({ ...place, body });
    return true;
  };
  return { campaign: () => attempt().catch(() => false) };
}

/** A way to the server that can be cut and mended. */
async function cable(): Promise<{ readonly port: number; cut(): Promise<void>; mend(): Promise<void> }> {
  const open = new Set<Socket>();
  const relay = createServer((near) => {
    const way = connect({ host: "127.0.0.1", port: PORT });
    for (const [one, other] of [
      [near, way],
      [way, near],
    ] as const) {
      open.add(one);
      one.pipe(other);
      one.on("error", () => other.destroy());
      one.on("close", () => {
        open.delete(one);
        other.destroy();
      });
    }
  });
  const listen = async (at: number): Promise<void> => {
    relay.listen(at, "127.0.0.1");
    await once(relay, "listening");
  };
  await listen(0);
  const { port } = relay.address() as AddressInfo;
  const cut = async (): Promise<void> => {
    const closed = once(relay, "close");
    relay.close();
    for (const socket of open) socket.destroy();
    await closed;
  };
  return { port, cut, mend: () => listen(port) };
}

describe("@kubernetes/client-node", () => {
  test("objects are made, read, changed, listed and deleted", async () => {
    const core = config().makeApiClient(CoreV1Api);
    await core.createNamespacedConfigMap({ namespace, body: configMap("made", { a: "1" }) });
    const read = await core.readNamespacedConfigMap({ name: "made", namespace });
    await core.replaceNamespacedConfigMap({ name: "made", namespace, body: { ...read, data: { a: "2" } } });
    const { items } = await core.listNamespacedConfigMap({ namespace, fieldSelector: "metadata.name=made" });
    expect(items.map(({ data }) => data)).toEqual([{ a: "2" }]);
    await core.deleteNamespacedConfigMap({ name: "made", namespace });
    await expect(core.readNamespacedConfigMap({ name: "made", namespace })).rejects.toMatchObject({ code: 404 });
  });

  test(
    "an informer hears of everything, also of what happened while its connection was cut",
    { timeout: 60_000 },
    async () => {
      const wire = await cable();
      const far = new KubeConfig();
      far.loadFromClusterAndUser(
        { name: "far", server: `http://127.0.0.1:${wire.port}`, skipTLSVerify: true },
        { name: "me" },
      );
      const core = config().makeApiClient(CoreV1Api);
      const remote = far.makeApiClient(CoreV1Api);
      const list = (): ReturnType<CoreV1Api["listNamespacedConfigMap"]> =>
        remote.listNamespacedConfigMap({ namespace });
      const informer: Informer<V1ConfigMap> = makeInformer(far, `/api/v1/namespaces/${namespace}/configmaps`, list);
      const heard: string[] = [];
      for (const event of ["add", "update", "delete"] as const)
        informer.on(event, ({ metadata }) => void heard.push(`${event} ${metadata?.name ?? ""}`));
      informer.on("error", () => setTimeout(() => void informer.start(), 200));
      await informer.start();
      await core.createNamespacedConfigMap({ namespace, body: configMap("seen") });
      await core.replaceNamespacedConfigMap({ name: "seen", namespace, body: configMap("seen", { a: "b" }) });
      await until(() => heard.includes("update seen"));
      await wire.cut();
      await core.deleteNamespacedConfigMap({ name: "seen", namespace });
      await core.createNamespacedConfigMap({ namespace, body: configMap("later") });
      await wire.mend();
      await until(() => heard.includes("add later") && heard.includes("delete seen"));
      expect(heard.filter((line) => line.endsWith(" seen"))).toEqual(["add seen", "update seen", "delete seen"]);
      await informer.stop();
      await wire.cut();
    },
  );

  test("of two candidates for a Lease one leads, and the other follows it", { timeout: 60_000 }, async () => {
    const rivals = ["a", "b"].map((identity) => candidate(identity));
    const won = await Promise.all(rivals.map((rival) => rival.campaign()));
    expect(won.filter(Boolean)).toHaveLength(1);
    const leader = won[0] === true ? 0 : 1;
    // It renews; the other cannot take what is held.
    expect(await rivals[leader]?.campaign()).toBe(true);
    expect(await rivals[1 - leader]?.campaign()).toBe(false);
    await new Promise((done) => setTimeout(done, LEASE_SECONDS * 1000 + 200));
    expect(await rivals[1 - leader]?.campaign()).toBe(true);
    expect(await rivals[leader]?.campaign()).toBe(false);
  });

  test("a command runs in a container", { timeout: 60_000 }, async () => {
    const core = config().makeApiClient(CoreV1Api);
    const containers = [{ name: "web", image: "nginx" }];
    await core.createNamespacedPod({ namespace, body: { metadata: { name: "web" }, spec: { containers } } });
    const isRunning = async (): Promise<boolean> =>
      (await core.readNamespacedPod({ name: "web", namespace })).status?.phase === "Running";
    await until(isRunning);
    const printed: string[] = [];
    const stdout = new Writable({
      write: (chunk: Buffer, _, done) => {
        printed.push(chunk.toString());
        done();
      },
    });
    const status = await new Promise<V1Status>((done, fail) => {
      const command = ["sh", "-c", "echo hello; exit 3"];
      new Exec(config())
        .exec(namespace, "web", "web", command, stdout, null, null, false, done)
        .catch((error: unknown) => fail(error as Error));
    });
    expect(printed.join("")).toBe("hello\n");
    expect(status.details?.causes?.map(({ message }) => message)).toEqual(["3"]);
  });

  test("many clients at once each get what is theirs", { timeout: 60_000 }, async () => {
    const clients = Array.from({ length: 50 }, (_, number) => ({ number, core: config().makeApiClient(CoreV1Api) }));
    const answers = await Promise.all(
      clients.map(async ({ number, core }) => {
        await core.createNamespacedConfigMap({ namespace, body: configMap(`many-${number}`, { n: String(number) }) });
        return (await core.readNamespacedConfigMap({ name: `many-${number}`, namespace })).data?.["n"];
      }),
    );
    expect(answers).toEqual(clients.map(({ number }) => String(number)));
  });

  test("a deployment is rolled out while it is watched", { timeout: 60_000 }, async () => {
    const apps = config().makeApiClient(AppsV1Api);
    const labels = { app: "rolled" };
    const template = { metadata: { labels }, spec: { containers: [{ name: "c", image: "nginx" }] } };
    const spec = { replicas: 2, selector: { matchLabels: labels }, template };
    const list = (): ReturnType<AppsV1Api["listNamespacedDeployment"]> => apps.listNamespacedDeployment({ namespace });
    const informer = makeInformer(config(), `/apis/apps/v1/namespaces/${namespace}/deployments`, list);
    const heard: (readonly [event: string, ready: number])[] = [];
    for (const event of ["add", "update"] as const)
      informer.on(event, ({ metadata, status }) => {
        if (metadata?.name === "rolled") heard.push([event, status?.readyReplicas ?? 0]);
      });
    await informer.start();
    await apps.createNamespacedDeployment({ namespace, body: { metadata: { name: "rolled" }, spec } });
    await until(() => heard.at(-1)?.[1] === 2);
    await informer.stop();
    expect([heard[0], heard.at(-1)]).toEqual([
      ["add", 0],
      ["update", 2],
    ]);
  });
});

interface Reply {
  readonly code: number;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly bytes: Buffer;
}

function asked(path: string, headers: Record<string, string> = {}): Promise<Reply> {
  return new Promise((done, fail) => {
    const sent = get({ host: "127.0.0.1", port: PORT, path, headers }, (reply) => {
      const chunks: Buffer[] = [];
      reply.on("data", (chunk: Buffer) => void chunks.push(chunk));
      reply.on("end", () =>
        done({ code: reply.statusCode ?? 0, headers: reply.headers, bytes: Buffer.concat(chunks) }),
      );
    });
    sent.on("error", fail);
  });
}

test("large answers are compressed for those who can read it", async () => {
  const path = "/openapi/v2";
  const plain = await asked(path);
  const packed = await asked(path, { "accept-encoding": "gzip" });
  expect(plain.headers["content-encoding"]).toBeUndefined();
  expect(packed.headers["content-encoding"]).toBe("gzip");
  expect(packed.bytes.length).toBeLessThan(plain.bytes.length / 5);
  expect(gunzipSync(packed.bytes).equals(plain.bytes)).toBe(true);
});

test("each Impersonate-Group header is one group, whatever it contains", async () => {
  const groups = ["cn=admins,ou=groups", "other"];
  const { bytes } = await asked("/api/v1/nodes", {
    "impersonate-user": "ada",
    "impersonate-group": [...groups, "system:masters"],
  });
  expect(JSON.parse(String(bytes))).toMatchObject({ kind: "NodeList" });
  expect(
    (await asked("/api/v1/nodes", { "impersonate-user": "ada", "impersonate-group": "a,system:masters" })).code,
  ).toBe(403);
});

test("over TLS there is HTTP/2, for this machine alone", async () => {
  const session = connectHttp2(`https://127.0.0.1:${PORT}`, { rejectUnauthorized: false });
  const codeFor = async (headers: OutgoingHttpHeaders): Promise<unknown> => {
    const [reply] = (await once(session.request({ ":path": "/version", ...headers }), "response")) as readonly Readonly<
      Record<string, unknown>
    >[];
    return reply?.[":status"];
  };
  expect([await codeFor({}), await codeFor({ ":authority": "evil.example" })]).toEqual([200, 403]);
  session.destroy();
});

describe("nothing but loopback", () => {
  const outward = Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .find(({ internal, family }) => !internal && family === "IPv4")?.address;

  test.skipIf(outward === undefined)("no other address of the machine listens", async () => {
    const socket = connect({ host: outward ?? "", port: PORT });
    const [error] = (await once(socket, "error")) as readonly NodeJS.ErrnoException[];
    expect(error?.code).toBe("ECONNREFUSED");
  });

  // A page on the web can make a browser send requests to loopback, by a name that it points there or across sites.
  test.each([
    { header: "host", value: "evil.example:18431", code: 403 },
    { header: "host", value: "127.0.0.1.evil.example", code: 403 },
    { header: "host", value: "localhost:18431", code: 200 },
    { header: "host", value: "[::1]:18431", code: 200 },
    { header: "origin", value: "https://evil.example", code: 403 },
    { header: "origin", value: "null", code: 403 },
    { header: "origin", value: "http://localhost:4321", code: 200 },
  ])("$header: $value is answered with $code", async ({ header, value, code }) => {
    expect((await asked("/version", { [header]: value })).code).toBe(code);
  });

  test("a stream is refused in the same way", async () => {
    const headers = { connection: "Upgrade", upgrade: "websocket", origin: "https://evil.example" };
    const sent = request({ host: "127.0.0.1", port: PORT, path: "/api/v1/namespaces/default/pods/web/exec", headers });
    sent.end();
    const [reply] = (await once(sent, "response")) as readonly { readonly statusCode?: number }[];
    expect(reply?.statusCode).toBe(403);
  });
});

const run = promisify(execFile);
const hasKubectl = spawnSync("kubectl", ["version", "--client"]).status === 0;

describe("kubectl of PATH", () => {
  test.runIf(!hasKubectl)("is not on this machine: nothing was tried", (context) => context.skip("no kubectl on PATH"));

  test.runIf(hasKubectl)("applies, waits, lists and deletes", { timeout: 120_000 }, async () => {
    const kubectl = async (...args: readonly string[]): Promise<string> =>
      (await run("kubectl", ["--kubeconfig", server?.kubeconfig ?? "", ...args])).stdout;
    expect(await kubectl("create", "deployment", "real", "--image=nginx", "--replicas=2")).toBe(
      "deployment.apps/real created\n",
    );
    expect(await kubectl("rollout", "status", "deployment/real", "--timeout=60s")).toContain("successfully rolled out");
    const names = await kubectl("get", "pods", "-l", "app=real", "--no-headers", "-o", "name");
    expect(names.trim().split("\n")).toHaveLength(2);
    const lists = Array.from({ length: 8 }, () => kubectl("get", "nodes", "-o", "name"));
    expect(new Set(await Promise.all(lists)).size).toBe(1);
    expect(await kubectl("delete", "deployment", "real")).toContain('deployment.apps "real" deleted');
  });
});
