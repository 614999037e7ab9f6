// Streams of the kubelet as real clients open them: Python's and others' with channels, Go's with SPDY, people's in a terminal.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { connect } from "node:tls";
import { AUTHORITY_CERTIFICATE } from "@workbook/engine";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { WebSocket } from "ws";
import { credentialsFor } from "./credentials.ts";
import { type TestServerProcess, startTestServer } from "./served-for-tests.ts";

const PORT = 18_432;
const pods = `http://127.0.0.1:${PORT}/api/v1/namespaces/default/pods`;
let server: TestServerProcess | undefined;

beforeAll(async () => {
  server = await startTestServer(PORT);
  const body = {
    metadata: { name: "web" },
    spec: {
      volumes: [{ name: "node", hostPath: { path: "/" } }],
      containers: [{ name: "web", image: "nginx", volumeMounts: [{ name: "node", mountPath: "/host" }] }],
    },
  };
  await fetch(pods, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });
  const answers = async (): Promise<boolean> => (await fetch(`${pods}/web:80/proxy/`)).ok;
  while (!(await answers())) await setTimeout(200);
}, 60_000);
afterAll(async () => await server?.stop());

/** What has come on each channel, once it is enough or the stream is over. */
async function heard(client: WebSocket, isEnough: (texts: readonly string[]) => boolean): Promise<readonly string[]> {
  const texts = ["", "", "", "", ""];
  const isText = client.protocol.includes("base64");
  for (;;) {
    const isOver = client.readyState === WebSocket.CLOSED;
    for (const message of arrived.get(client)?.splice(0) ?? []) {
      const channel = isText ? Number(message.toString("latin1", 0, 1)) : message.readUInt8(0);
      const bytes = isText ? Buffer.from(message.toString("latin1", 1), "base64") : message.subarray(1);
      texts[channel] += bytes.toString("latin1");
    }
    if (isOver || isEnough(texts)) return texts;
    await setTimeout(5);
  }
}

/** Messages that nobody has read yet. */
const arrived = new WeakMap<WebSocket, Buffer[]>();

async function opened(path: string, protocol: string): Promise<WebSocket> {
  const client = new WebSocket(`ws://127.0.0.1:${PORT}/api/v1/namespaces/default/pods/web/${path}`, protocol);
  const messages: Buffer[] = [];
  arrived.set(client, messages);
  client.on("message", (message: Buffer) => void messages.push(message));
  await once(client, "open");
  return client;
}

const FAILURE = '"reason":"NonZeroExitCode"';

test.each([
  ["v5.channel.k8s.io", FAILURE],
  ["v4.channel.k8s.io", FAILURE],
  ["v4.base64.channel.k8s.io", FAILURE],
  ["channel.k8s.io", "command terminated with non-zero exit code"],
  ["base64.channel.k8s.io", "command terminated with non-zero exit code"],
])("%s: a command prints on its channels, and says how it ended", async (protocol, end) => {
  const words = ["sh", "-c", "echo out; echo err >&2; exit 3"].map((word) => `command=${encodeURIComponent(word)}`);
  const client = await opened(`exec?${words.join("&")}&stdout=true&stderr=1`, protocol);
  const [, stdout, stderr, error] = await heard(client, () => false);
  expect([stdout, stderr]).toEqual(["out\n", "err\n"]);
  expect(error).toContain(end);
});

test("a shell answers each line as it comes", async () => {
  const client = await opened("exec?command=sh&stdin=True&stdout=True&stderr=True", "v4.channel.k8s.io");
  const say = (line: string): void => client.send(Buffer.from(`\0${line}\n`));
  say("cd /tmp; name=there");
  say("echo hello $name");
  expect((await heard(client, ([, stdout = ""]) => stdout.includes("\n")))[1]).toBe("hello there\n");
  say("pwd");
  expect((await heard(client, ([, stdout = ""]) => stdout.includes("\n")))[1]).toBe("/tmp\n");
  say("exit 4");
  expect((await heard(client, () => false))[3]).toContain('"message":"4"');
});

test("in a terminal, chroot opens a shell on the node and returns from it", async () => {
  const client = await opened("exec?command=bash&stdin=true&stdout=true&tty=true", "v5.channel.k8s.io");
  for (const [line, shown] of [
    ["cd /tmp", "root@web:/tmp# "],
    ["chroot /host bash", "root@web:/# "],
    ["cd /etc/sysctl.d", "root@web:/etc/sysctl.d# "],
    ["ls", "k8s.conf"],
    ["exit", "root@web:/tmp# "],
  ] as const) {
    client.send(Buffer.from(`\0${line}\r`));
    expect((await heard(client, ([, stdout = ""]) => stdout.includes(shown)))[1]).toContain(shown);
  }
  client.close();
});

test("in a terminal the keys are shown, and a line can be changed, broken off and brought back", async () => {
  const client = await opened("exec?command=bash&stdin=true&stdout=true&tty=true", "v5.channel.k8s.io");
  const shows = async (text: string): Promise<void> => {
    expect((await heard(client, ([, stdout = ""]) => stdout.includes(text)))[1]).toContain(text);
  };
  const press = (keys: string): void => client.send(Buffer.from(`\0${keys}`));
  await shows("root@web:/# ");
  press("for n in 1 2; do\r");
  await shows("> ");
  press("echo $n\rdone\r");
  await shows("1\r\n2\r\nroot@web:/# ");
  press("sleep 1000\r");
  press("\u0003");
  await shows("^C\r\nroot@web:/# ");
  press("hostnamee\u007f\r");
  await shows("web\r\nroot@web:/# ");
  press("\u001B[A\r");
  await shows("web\r\nroot@web:/# ");
  press("nothing\r");
  await shows("bash: nothing: command not found\r\nroot@web:/# ");
  press("\u0004");
  expect((await heard(client, () => false))[3]).toContain("exit code 127");
});

test("a loop that is broken off is over", async () => {
  const client = await opened("exec?command=sh&stdin=true&stdout=true&tty=true", "v5.channel.k8s.io");
  const says = async (keys: string, answer: string): Promise<string> => {
    client.send(Buffer.from(`\0${keys}`));
    const [, stdout = ""] = await heard(client, ([, text = ""]) => text.includes(answer));
    expect(stdout).toContain(answer);
    return stdout;
  };
  await says("while :; do echo round; sleep 1; done\r", "round\r\n");
  await says("\u0003", "^C\r\n# ");
  expect(await says("sleep 2; echo end\r", "end\r\n# ")).not.toContain("round");
});

/** What k9s and Lens open: they do not know which shell there is. */
const ANY_SHELL = "command -v bash >/dev/null && exec bash || exec sh";

test("a script may become a shell, and that may start another one", async () => {
  const words = ["sh", "-c", ANY_SHELL].map((word) => `command=${encodeURIComponent(word)}`);
  const client = await opened(`exec?${words.join("&")}&stdin=true&stdout=true&tty=true`, "v5.channel.k8s.io");
  const says = async (line: string, answer: string): Promise<void> => {
    client.send(Buffer.from(`\0${line}\r`));
    expect((await heard(client, ([, stdout = ""]) => stdout.includes(answer)))[1]).toContain(answer);
  };
  await says("echo in $0", "in bash\r\nroot@web:/# ");
  await says("sh", "sh\r\n# ");
  await says("echo in $0", "in sh\r\n# ");
  await says("exit", "exit\r\nroot@web:/# ");
  client.send(Buffer.from("\0exit 4\r"));
  expect((await heard(client, () => false))[3]).toContain("exit code 4");
});

const hasTerminals = spawnSync("script", ["--version"]).status === 0;

test.runIf(hasTerminals)("the workbook's own kubectl passes on each key", { timeout: 60_000 }, async () => {
  const workbook = join(import.meta.dirname, "../bin.mjs");
  const command = `"${process.execPath}" "${workbook}" kubectl --server http://127.0.0.1:${PORT} exec -it web -- bash`;
  const terminal = spawn("script", ["-qec", command, "/dev/null"]);
  const waiting = ["hostnamee\u007f\r", "exit 4\r"];
  let screen = "";
  terminal.stdout.on("data", (chunk: Buffer) => {
    screen += chunk.toString();
    if (screen.endsWith("root@web:/# ")) terminal.stdin.write(waiting.shift() ?? "");
  });
  expect(await new Promise((done) => terminal.on("exit", done))).toBe(4);
  expect(screen.replaceAll(/\r+/g, "")).toMatch(/\nweb\nroot@web:[^]*exit code 4\n$/);
});

test("ports are forwarded in channels, the number of the port first", async () => {
  const client = await opened("portforward?ports=80,81", "v4.channel.k8s.io");
  client.send(Buffer.from("\0GET / HTTP/1.1\r\nHost: web\r\n\r\n"));
  const [data, , ...others] = await heard(client, ([data = ""]) => data.includes("</html>"));
  expect(data?.slice(0, 2)).toBe("P\0");
  expect(data).toContain("Welcome to nginx!");
  expect(others[0]).toBe("Q\0");
  client.send(Buffer.from("\u0002GET / HTTP/1.1\r\n\r\n"));
  expect((await heard(client, () => false))[3]).toContain("connection refused");
});

test(
  "workbook kubectl passes a request on as it is, and ends at a closed port",
  { timeout: 60_000 },
  async ({ onTestFinished }) => {
    const args = ["kubectl", "--kubeconfig", server?.kubeconfig ?? "", "port-forward", "web", ":80", ":81"];
    const forward = spawn(process.execPath, [join(import.meta.dirname, "../bin.mjs"), ...args]);
    onTestFinished(() => void forward.kill());
    const closed = once(forward, "close");
    let output = "";
    for (const stream of [forward.stdout, forward.stderr])
      stream.on("data", (text: Buffer) => (output += text.toString()));
    await expect.poll(() => output, { timeout: 40_000 }).toContain("-> 81");
    const [open = "", shut = ""] = output.match(/127\.0\.0\.1:\d+/g) ?? [];
    const headers = { authorization: "Bearer shop", "user-agent": "tester" };
    expect(await (await fetch(`http://${open}`, { headers })).text()).toContain("Welcome to nginx!");
    expect(await (await fetch(`${pods}/web/log`)).text()).toContain('"tester"');
    await expect(fetch(`http://${shut}`)).rejects.toThrow("fetch failed");
    expect(await closed).toEqual([1, null]);
    expect(output).toMatch(/Handling connection for \d+\n[^]*connection refused[^]*error: lost connection to pod/);
  },
);

const hasKubectl = spawnSync("kubectl", ["version", "--client"]).status === 0;

describe("SPDY, which kubectl speaks when it is told to", () => {
  test.runIf(!hasKubectl)("is not tried: no kubectl on PATH", (context) => context.skip("no kubectl on PATH"));

  test.runIf(hasKubectl)("a command reads its input and prints", { timeout: 60_000 }, () => {
    const env = { ...process.env, KUBECTL_REMOTE_COMMAND_WEBSOCKETS: "false" };
    const args = ["--kubeconfig", server?.kubeconfig ?? "", "exec", "-i", "web", "--", "sh", "-c", "cat; hostname"];
    expect(execFileSync("kubectl", args, { env, input: "hello\n", encoding: "utf8" })).toBe("hello\nweb\n");
  });
});

test("the server ends the connection of a finished command without waiting for the client", async () => {
  const admin = credentialsFor({ use: "client", name: "admin", groups: ["system:masters"] });
  const socket = connect({
    host: "127.0.0.1",
    port: PORT,
    ca: AUTHORITY_CERTIFICATE,
    cert: admin.certificate,
    key: admin.key,
  });
  const head = [
    "GET /api/v1/namespaces/default/pods/web/exec?command=hostname&stdout=true HTTP/1.1",
    "Host: 127.0.0.1",
    "Connection: Upgrade",
    "Upgrade: websocket",
    "Sec-WebSocket-Version: 13",
    `Sec-WebSocket-Key: ${Buffer.alloc(16).toString("base64")}`,
    "Sec-WebSocket-Protocol: v4.channel.k8s.io",
  ];
  socket.write(`${head.join("\r\n")}\r\n\r\n`);
  const records: string[] = [];
  socket.on("data", (record: Buffer) => records.push(record.toString("latin1")));
  await once(socket, "end");
  // One TLS record for each frame: the greeting, the output, the status and the close frame.
  expect(records.slice(1).map((record) => record.length - 2 - record.charCodeAt(1))).toEqual([0, 0, 0, 0]);
}, 20_000);
