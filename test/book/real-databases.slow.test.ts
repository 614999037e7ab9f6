// The backup, the restore and the probe that the book teaches, on a real PostgreSQL and a real Redis.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { parse } from "yaml";
import { blocksOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { top } from "../structure/tree.ts";
import { HAS_SERVERS, withRealStand } from "../tea-shop/real-stand.ts";

const blocks = blocksOf(readFileSync(`${top}/docs/book/stateful.mdx`, "utf8"));
const task = readFileSync(`${top}/labs/chapters/project/database/task.md`, "utf8");

function chapterFile(name: string): string {
  return blocks.find(({ title }) => title === name)!.text.replaceAll("/tmp/", "pod-");
}

/** The commands in one item of the task's list, as the script of a Job. */
function taskScript(item: number): string {
  const commands = [...task.match(/^- .*/gm)![item]!.matchAll(/`(.+?)`/g)].map(([, command]) => command);
  const script = ["set -e", ...commands].join("\n");
  return script.replaceAll(" -h HOST", "").replaceAll("/backups/", "").replaceAll("FILE", '"$1"');
}

/** The script of a Job in the stage's reference. It restores the file that it is given, instead of the newest. */
function referenceScript(path: string): string {
  const manifest = readFileSync(`${top}/labs/chapters/project/database/solution/${path}`, "utf8");
  const script = /- \|\n([^]*?)\n +env:/.exec(manifest)![1]!;
  return `set -e\n${script.replace(/file=.*/, () => "file=$1").replaceAll("/backups", ".")}`;
}

const LESSONS = {
  chapter: { backup: chapterFile("backup.sh"), restore: chapterFile("restore.sh") },
  task: { backup: taskScript(0), restore: taskScript(1) },
  reference: { backup: referenceScript("deploy/backup.yaml"), restore: referenceScript("restore/job.yaml") },
};

/** Runs the Pod's commands here. The connection delivers only UPLOAD and DOWNLOAD bytes, and reports no error. */
const KUBECTL = `UPLOAD=99999 DOWNLOAD=99999
kubectl() {
  if [ "$1" = cp ]; then head -c $UPLOAD "$2" >"\${3#*:}"; return; fi
  while [ "$1" != -- ]; do shift; done
  shift
  head -c $UPLOAD | "$@" >output && code=0 || code=$?
  head -c $DOWNLOAD output
  return $code
}`;

/** No file can grow beyond 1,024 bytes. */
const FULL_DISK = "ulimit -c 0; ulimit -f 2";

const ORDERS = `DROP TABLE IF EXISTS orders;
  CREATE TABLE orders (reference text PRIMARY KEY, tea text, quantity integer);
  INSERT INTO orders SELECT 'order-' || n, 'sencha', 12 FROM generate_series(1, 100) n`;
const LATE_ORDER = "INSERT INTO orders VALUES ('late', 'oolong', 1)";

/** Each dump ends just before one of these. */
const CUTS = ["--", "DROP TABLE", "CREATE TABLE", "tea text", "COPY", "order-50", "cha\t12", "2\norder-50", "ADD CON"];

describe.skipIf(!HAS_SERVERS)("on real servers", () => {
  test.each(Object.entries(LESSONS))("the backup and restore of the %s lose no order", (name, { backup, restore }) =>
    withRealStand(async ({ client }) => {
      const shell = (line: string) => client("database", line).trim();
      const sql = (text: string) => shell(`psql -tAc "${text}"`);
      const count = () => Number(sql("SELECT count(*) FROM orders"));
      const succeeds = (script: string, setUp = "") =>
        shell(`(${KUBECTL}\n${setUp}\n${script}\n) >log; echo $?`) === "0";
      const restores = (file: string, setUp = "") => succeeds(restore, `set -- ${file}; ${setUp}`);

      sql(ORDERS);
      expect(succeeds(backup)).toBe(true);
      const dump = shell("mv shop-* good.sql; cat good.sql");

      const faults = [FULL_DISK, "export PGDATABASE=missing", ...(name === "chapter" ? ["DOWNLOAD=1500"] : [])];
      for (const fault of faults)
        expect.soft([succeeds(backup, fault), shell("rm -v shop-*")], fault).toEqual([false, ""]);

      sql("DELETE FROM orders");
      expect.soft([succeeds(backup), shell("rm -v shop-*")], "an empty table").toEqual([false, ""]);

      const damages = [
        ...CUTS.map((text) => `head -c ${dump.indexOf(text)} good.sql >bad.sql # ${JSON.stringify(text)}`),
        "sed s/order-50/order-49/ good.sql >bad.sql",
        `cp good.sql bad.sql; ${FULL_DISK}`,
        ...(name === "chapter" ? [`cp good.sql bad.sql; UPLOAD=${dump.indexOf("order-50")}`] : []),
      ];
      for (const damage of damages) {
        sql(`${ORDERS}; ${LATE_ORDER}`);
        expect.soft([restores("bad.sql", damage), count()], damage).toEqual([false, 101]);
      }

      shell("rm replaced-*");
      expect([restores("good.sql"), count()]).toEqual([true, 100]);
      sql("DROP TABLE orders");
      expect.soft([restores("undo.sql", "mv replaced-* undo.sql"), count()], "undoing a restore").toEqual([true, 101]);

      // This is why the book checks the end of the file: even in a transaction, psql commits half of the rows.
      const unchecked = `head -c ${dump.indexOf("order-51")} good.sql | psql -v ON_ERROR_STOP=1 --single-transaction -f -`;
      expect([succeeds(unchecked), count()]).toEqual([true, 50]);
    }),
  );

  test("the queue's probe passes only once Redis has loaded its data", async () => {
    const cwd = mkdtempSync(`${tmpdir()}/queue-`);
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    writeFileSync(`${cwd}/redis-cli`, '#!/bin/sh\nPATH=${PATH#*:}\nexec redis-cli -s socket "$@"', { mode: 0o755 });
    const env = { PATH: `${cwd}:${process.env["PATH"]}` };
    const run = (program: string, ...args: string[]) => spawnSync(program, args, { cwd, env, encoding: "utf8" });
    const redis = (line: string) => run("redis-cli", ...line.split(" ")).stdout;
    const untilReply = async (reply: string) => vi.waitFor(() => expect(redis("ping")).toContain(reply), 60_000);
    const start = async (options: string) => {
      const server = spawn("redis-server", `--port 0 --unixsocket socket ${options}`.split(" "), { cwd });
      onTestFinished(() => void server.kill("SIGKILL"));
      await once(server, "exit");
    };
    const [program, ...args] = parse(chapterFile("queue.yaml")).spec.template.spec.containers[0].readinessProbe.exec
      .command;
    const isReady = () => run(program, ...args).status === 0;

    const stopped = start("--enable-debug-command yes");
    await untilReply("PONG");
    redis("debug populate 100000");
    redis("shutdown save");
    await stopped;
    expect(isReady()).toBe(false);

    void start("--key-load-delay 3000 --loading-process-events-interval-bytes 1024");
    await untilReply("LOADING");
    expect(isReady()).toBe(false);
    redis("config set key-load-delay 0");
    await untilReply("PONG");
    expect(isReady()).toBe(true);
  });
});
