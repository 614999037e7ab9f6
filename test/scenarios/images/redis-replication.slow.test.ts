// Two simulated Redis servers must reply as two real ones do. The transcript is kept, so the model is tested without them too.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { boot, exec, type World, workers } from "@workbook/engine";
import { expect, test, vi } from "vitest";

type Name = "a" | "b";

/** The fields of `INFO replication` that are the same in every run. */
const INFO = "info replication | grep -E '^(role|master_link_status|slave_read_only|connected_slaves):' | tr -d '\\r'";
const MIGRATE = 'migrate A "" 0 1000 copy';

/** A server and its command, in which A and B stand for the servers' hosts and ports. `up` waits for the link. */
const STEPS = [
  "a set first 1",
  "b set own 1",
  "b replicaof A",
  `b ${INFO}`,
  "b --no-raw role",
  "b get own",
  "b set refused 1",
  "b replicaof A",
  "b replicaof somewhere port",
  "b config set masterauth secret",
  "up",
  `a ${INFO}`,
  `b ${INFO}`,
  "a --no-raw role",
  "b role",
  "b --no-raw mget first own",
  "b info keyspace | tr -d '\\r'",
  `b ${MIGRATE} keys first`,
  "b config set replica-read-only maybe",
  "b config set replica-read-only no",
  "b set local 1",
  "a set second 2",
  "up",
  "b keys '*' | sort",
  "a exists local",
  // An established link outlives its password.
  "b config set masterauth wrong",
  "a set third 3",
  "up",
  "b get third",
  "b replicaof no one",
  "b config get replicaof",
  `b ${INFO}`,
  `b ${MIGRATE} keys local`,
  `b ${MIGRATE} auth wrong keys local`,
  `b ${MIGRATE} auth secret keys first`,
  `b ${MIGRATE} replace auth secret keys absent`,
  `b ${MIGRATE} replace auth secret keys first local`,
  'b migrate B "" 0 200 copy replace auth secret keys local',
  "a setnx local 2",
  "a keys '*' | sort",
  "a config set appendonly yes",
  "a config get appendonly",
  "a rename absent other",
  "a renamenx absent other",
  "a renamenx local first",
  "a renamenx local moved",
  "a rename moved first",
  "a rename first first",
  "a mget first moved local",
  "a unlink first absent",
];

interface Servers {
  readonly addresses: Readonly<Record<Name, readonly [host: string, port: number]>>;
  readonly ask: (name: Name, line: string) => string;
  readonly waitForLink: () => Promise<void> | void;
}

async function transcriptOf({ addresses, ask, waitForLink }: Servers): Promise<string> {
  const lines: string[] = [];
  for (const step of STEPS) {
    if (step === "up") {
      await waitForLink();
      continue;
    }
    const line = step.slice(2).replaceAll(/\b[AB]\b/g, (name) => addresses[name.toLowerCase() as Name].join(" "));
    const reply = ask(step[0] as Name, line);
    // ROLE has addresses and offsets. A real replica without a link passes through several states.
    const masked = reply.replaceAll(/(?<![\w)])-?\d[\d.]*(?![\d)])/g, "N").replace(/"(?:connecting|handshake)"/, '"connect"');
    lines.push(`> ${step}\n${step.endsWith("role") ? masked : reply}`);
  }
  return lines.join("");
}

function simulatedServers(): Servers {
  let world: World = boot(workers(1), { seed: 1 });
  const run = (line: string): string => {
    const result = exec(world, line);
    world = result.world;
    return result.stdout;
  };
  for (const name of ["a", "b"])
    run(`kubectl run ${name} --image=redis:8.8 --env=REDISCLI_AUTH=secret -- --requirepass secret`);
  run("kubectl wait pod/a pod/b --for=condition=Ready --timeout=120s; sleep 2");
  const ipOf = (name: Name): string => run(`kubectl get pod ${name} -o jsonpath={.status.podIP}`);
  return {
    addresses: { a: [ipOf("a"), 6379], b: [ipOf("b"), 6379] },
    ask: (name, line) => run(`kubectl exec ${name} -- redis-cli ${line}`),
    waitForLink: () => void run("sleep 11"),
  };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

test("the model replies as the transcript says", async () => {
  await expect(await transcriptOf(simulatedServers())).toMatchFileSnapshot("./redis-replication.transcript");
});

const HAS_REDIS = spawnSync("redis-server", ["--version"]).status === 0 && process.platform !== "win32";

test.skipIf(!HAS_REDIS)("so do two real servers", { timeout: 120_000, retry: 1 }, async () => {
  const ports = { a: await freePort(), b: await freePort() };
  const servers = Object.values(ports).map((port) => {
    const cwd = mkdtempSync(`${tmpdir()}/redis-`);
    const flags = `--port ${port} --bind 127.0.0.1 --requirepass secret --repl-diskless-sync-delay 0`.split(" ");
    return { cwd, child: spawn("redis-server", flags, { cwd, stdio: "ignore" }) };
  });
  const env = { ...process.env, REDISCLI_AUTH: "secret" };
  const ask = (name: Name, line: string): string => {
    const reply = spawnSync("sh", ["-c", `redis-cli -p ${ports[name]} ${line}`], { env, encoding: "utf8" }).stdout;
    // A replica that is refused may be in any stage of an attempt. The model has only the state between two attempts.
    return reply.replace(/^4\) "(?:connecting|handshake|sync)"$/m, '4) "connect"');
  };
  const offsetOf = (name: Name): string | undefined => /master_repl_offset:\d+/.exec(ask(name, "info replication"))?.[0];
  const waitForLink = (): Promise<void> =>
    vi.waitFor(() => {
      expect(ask("b", INFO)).toContain("status:up");
      expect(ask("a", "info replication")).toContain("state=online");
      expect(offsetOf("b")).toBe(offsetOf("a"));
    }, 30_000);
  try {
    await vi.waitFor(() => expect(ask("a", "ping") + ask("b", "ping")).toBe("PONG\nPONG\n"), 30_000);
    const addresses = { a: ["127.0.0.1", ports.a], b: ["127.0.0.1", ports.b] } as const;
    expect(await transcriptOf({ addresses, ask, waitForLink })).toBe(
      readFileSync(`${import.meta.dirname}/redis-replication.transcript`, "utf8"),
    );
  } finally {
    for (const { child, cwd } of servers) {
      child.kill("SIGKILL");
      if (child.exitCode === null) await once(child, "exit");
      rmSync(cwd, { recursive: true });
    }
  }
});
