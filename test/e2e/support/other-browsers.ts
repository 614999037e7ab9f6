// Drives the system's Firefox (WebDriver BiDi) and WebKitGTK (WebDriver), because Playwright needs builds of its own.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, mkdirSync } from "node:fs";
import { createServer } from "node:http";
import { expect } from "@playwright/test";
import { freePort } from "../serve.ts";

export interface Browser {
  /** Opens a path of the site. */
  goto(path: string): Promise<unknown>;
  /** The value of an expression, which must be a string, a number or a boolean. */
  evaluate(expression: string): Promise<unknown>;
  /** Both protocols describe input in the same way. */
  perform(source: object): Promise<unknown>;
  /** The errors on the console so far. */
  errors(): Promise<readonly string[]>;
}

/** In a process group of its own, so that its children end with it. */
function launch(command: string, args: readonly string[]): { output: () => string; end: () => Promise<void> } {
  const child: ChildProcess = spawn(command, args, { detached: true, stdio: ["ignore", "pipe", "pipe"] });
  const exited = once(child, "exit");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream?.on("data", (data) => (output += String(data)));
  const kill = (): void => {
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid);
  };
  // A test that runs out of time does not reach its end.
  process.once("exit", kill);
  const end = async (): Promise<void> => {
    process.off("exit", kill);
    kill();
    await exited;
  };
  return { output: () => output, end };
}

export async function withFirefox(
  site: string,
  profile: string,
  use: (browser: Browser) => Promise<void>,
): Promise<void> {
  mkdirSync(profile, { recursive: true });
  const port = await freePort();
  const { output, end } = launch("firefox-esr", [
    "--headless",
    "--profile",
    profile,
    `--remote-debugging-port=${port}`,
  ]);
  try {
    await expect.poll(output).toContain("WebDriver BiDi listening");
    const socket = new WebSocket(`ws://127.0.0.1:${port}/session`);
    await once(socket, "open");
    const waiting = new Map();
    const errors: string[] = [];
    socket.addEventListener("message", ({ data }) => {
      const message = JSON.parse(String(data));
      if (message.type !== "event") waiting.get(message.id)(message);
      else if (message.params.level === "error") errors.push(message.params.text);
    });
    const send = async (method: string, params: object) => {
      const id = waiting.size;
      socket.send(JSON.stringify({ id, method, params }));
      const reply: Reply = await new Promise((resolve) => void waiting.set(id, resolve));
      if (reply.type === "error") throw new Error(`${method}: ${reply.message}`);
      return reply.result;
    };
    await send("session.new", { capabilities: {} });
    await send("session.subscribe", { events: ["log.entryAdded"] });
    const { context } = await send("browsingContext.create", { type: "tab" });
    await send("browsingContext.setViewport", { context, viewport: { width: 1280, height: 720 } });
    await use({
      goto: (path) => send("browsingContext.navigate", { context, url: site + path, wait: "complete" }),
      evaluate: async (expression) =>
        (await send("script.evaluate", { expression, target: { context }, awaitPromise: true })).result?.value,
      perform: (source) => send("input.performActions", { context, actions: [source] }),
      errors: () => Promise.resolve(errors),
    });
  } finally {
    await end();
  }
}

interface Reply {
  readonly type: string;
  readonly message?: string;
  readonly result: { readonly context?: string; readonly result?: { readonly value?: unknown } };
}

export async function withWebKit(site: string, use: (browser: Browser) => Promise<void>): Promise<void> {
  const [binary = ""] = globSync("/usr/lib/*/webkit2gtk-*/MiniBrowser");
  expect(binary, "install webkit2gtk-driver").not.toBe("");
  const port = await freePort();
  const proxy = await recordingProxy(site);
  // Without a graphics card, compositing takes most of the processor.
  const driver = ["env", "WEBKIT_DISABLE_COMPOSITING_MODE=1", "WebKitWebDriver", `--port=${port}`];
  const { end } = launch("xvfb-run", ["-a", "-s", "-screen 0 1400x900x24", ...driver]);
  const send = async (path: string, body: object) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method: "POST", body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.message}`);
    return value;
  };
  try {
    await expect(() => fetch(`http://127.0.0.1:${port}/status`)).toPass();
    const { sessionId } = await send("/session", {
      capabilities: { alwaysMatch: { "webkitgtk:browserOptions": { binary, args: ["--automation"] } } },
    });
    const session = `/session/${sessionId}`;
    await send(`${session}/window/rect`, { width: 1300, height: 800 });
    const evaluate = (expression: string) =>
      send(`${session}/execute/sync`, { script: `return ${expression}`, args: [] });
    await use({
      goto: (path) => send(`${session}/url`, { url: proxy.url + path }),
      evaluate,
      perform: (source) => send(`${session}/actions`, { actions: [source] }),
      errors: () => evaluate(`JSON.parse(sessionStorage.errors ?? "[]")`),
    });
  } finally {
    await end();
    proxy.close();
  }
}

const RECORDER = `{
  const record = (text) => (sessionStorage.errors = JSON.stringify([...JSON.parse(sessionStorage.errors ?? "[]"), text]));
  console.error = (...parts) => record(parts.join(" "));
  addEventListener("error", (event) => record(event.message ?? "cannot load " + (event.target.src ?? event.target.href)), true);
  addEventListener("unhandledrejection", (event) => record(String(event.reason)));
  addEventListener("securitypolicyviolation", (event) => record("Content Security Policy: " + event.violatedDirective + " " + event.blockedURI));
}`;

/** WebDriver cannot read the console, so the site is served with a first script that records the page's errors. It does not see those of workers. */
async function recordingProxy(site: string): Promise<{ readonly url: string; readonly close: () => void }> {
  const server = createServer(({ url = "" }, response) => {
    const forward = async (): Promise<void> => {
      const original = await fetch(site + url);
      const type = original.headers.get("content-type") ?? "text/plain";
      const body = Buffer.from(await original.arrayBuffer());
      response.writeHead(original.status, { "content-type": type });
      response.end(
        type.includes("html") ? String(body).replace(/<script/, '<script src="/recorder.js"></script>$&') : body,
      );
    };
    if (url === "/recorder.js") response.writeHead(200, { "content-type": "text/javascript" }).end(RECORDER);
    else forward().catch(() => response.destroy());
  });
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${port}`, close: () => server.close().closeAllConnections() };
}
