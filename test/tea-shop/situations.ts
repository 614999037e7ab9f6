// What the comparison does to the real shop and to its model. It waits for lines in the logs, and never for a time.
import { PASSWORDS, type Stand } from "./stand.ts";

const DATABASE = {
  DATABASE_HOST: "{database}",
  DATABASE_PASSWORD_FILE: "{secret}",
  START_SECONDS: "0",
  JOB_SECONDS: "0",
};
const REDIS = { REDIS_HOST: "{redis}", REDIS_PASSWORD: PASSWORDS.redis };
const VERSION_2 = { SHOP_VERSION: "2.0" };

/** Returns everything that could be observed, without times and addresses. */
export async function playSituations(stand: Stand): Promise<string> {
  const script = scriptFor(stand);
  stand.writeSecret(`${PASSWORDS.database}\n`);
  for (const situation of [wrongSettings, webAlone, orders, receipts, releases, jobs, backups])
    await situation(script, stand);
  return script.lines.join("\n");
}

type Script = ReturnType<typeof scriptFor>;
type Settings = Readonly<Record<string, string>>;

function scriptFor(stand: Stand) {
  const lines: string[] = [];
  const note = (what: string, result: string): void => {
    const names = new Map([...stand.addresses].map(([name, address]) => [address, name]));
    const text = result
      .replaceAll(/[\d.]{7,}:\d+/g, (address) => `{${names.get(address)}}`)
      .replaceAll(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ /gm, "")
      // The simulated psql leaves out the space after an empty last cell.
      .replaceAll(/ +$/gm, "")
      .replace(/listening on port \d+/, "listening")
      .replace(/"oldestSeconds":\d+/, '"oldestSeconds":N');
    lines.push(`> ${what}\n${text.trimEnd()}`);
  };
  const end = async (name: string): Promise<void> => note(`${name} ends`, await stand.end(name));
  return {
    lines,
    end,
    serve: async (name: string, settings: Settings): Promise<void> => {
      await stand.start(name, name.split("-")[0], settings);
      await stand.until(name, "listening");
    },
    runToEnd: async (name: string, settings: Settings): Promise<void> => {
      await stand.start(name, name.split("-")[0], settings);
      await end(name);
    },
    stop: async (name: string, signal: Parameters<Stand["signal"]>[1] = "TERM"): Promise<void> => {
      stand.signal(name, signal);
      await end(name);
    },
    get: async (name: string, ...paths: string[]): Promise<void> => {
      for (const path of paths) note(`GET ${name}${path}`, await stand.request(name, path));
    },
    post: async (name: string, path: string, ...bodies: string[]): Promise<void> => {
      for (const body of bodies) note(`POST ${name}${path} ${body}`, await stand.request(name, path, body));
    },
    sql: (text: string): void => note(text, stand.client("database", `psql -c "${text}"`)),
    shell: (server: "database" | "redis", line: string): void => note(line, stand.client(server, line)),
  };
}

async function wrongSettings({ runToEnd }: Script): Promise<void> {
  await runToEnd("unknown", {});
  await runToEnd("api-unset", {});
  await runToEnd("web-url", { API_URL: "api:80" });
  await runToEnd("web-file", { SHOP_NAME_FILE: "/no/such/file" });
  await runToEnd("web-version", { SHOP_VERSION: "3.0" });
}

async function webAlone({ serve, get, post, stop }: Script): Promise<void> {
  await serve("web-alone", { SHOP_NAME: "<Tea> & {{host}} $&" });
  await get("web-alone", "/", "/healthz", "/ready", "/internal/settings", "/health", "/orders");
  await post("web-alone", "/orders", "tea=assam");
  await get("web-alone", "/metrics");
  await stop("web-alone", "INT");
  await serve("web-lost", { API_URL: "http://{closed}/", SHOP_VERSION: "1.1" });
  await get("web-lost", "/");
  await post("web-lost", "/orders", "tea=assam");
  await stop("web-lost");
}

async function orders({ serve, get, post, stop, sql, shell }: Script, stand: Stand): Promise<void> {
  await stand.start("api-slow", "api", { ...DATABASE, START_SECONDS: "600" });
  await stand.until("api-slow", "starting");
  await stop("api-slow");
  await serve("api", DATABASE);
  await serve("web", { API_URL: "http://{api}", ...VERSION_2 });
  await post("web", "/orders", "reference=a&tea=assam", "reference=a&tea=assam", "reference=%62&tea=sencha&quantity=2");
  await post("web", "/orders", "tea=oolong", "tea=assam&quantity=11", "tea=assam&reference=a%27b");
  await get("web", "/");
  await get("api", "/internal/queue");
  sql("ALTER USER shop PASSWORD 'second'");
  await post("web", "/orders", "reference=c&tea=assam");
  await get("api", "/status");
  stand.writeSecret("second");
  await post("web", "/orders", "reference=c&tea=assam");
  shell("database", "pg_dump > dump.sql; grep -A 4 ^COPY dump.sql");
  sql("DROP TABLE orders");
  await post("web", "/orders", "reference=d&tea=rooibos");
  shell("database", "psql -f dump.sql | grep COPY");
  shell("database", "echo 'DELETE FROM orders; SELECT * FROM missing; DROP TABLE orders;' > bad.sql");
  shell("database", "psql -1 -f bad.sql 2>/dev/null; echo $?");
  shell("database", "psql -qX -1 -v ON_ERROR_STOP=1 -f bad.sql 2>/dev/null; echo $?");
  sql("SELECT * FROM orders");
  await get("api", "/metrics");
  await stop("web");
  await stop("api");
}

async function receipts({ serve, get, post, stop, end, shell }: Script, stand: Stand): Promise<void> {
  await serve("api-refused", { ...DATABASE, ...REDIS, REDIS_PASSWORD: "wrong" });
  await post("api-refused", "/orders", "reference=e&tea=assam");
  await stop("api-refused");
  await serve("worker-refused", { REDIS_HOST: "{redis}" });
  await stand.until("worker-refused", "NOAUTH");
  await stop("worker-refused");
  await serve("api-queue", { ...DATABASE, ...REDIS });
  await post("api-queue", "/orders", "reference=f&tea=assam", "reference=g&tea=assam");
  await get("api-queue", "/status", "/internal/queue", "/metrics");
  await serve("worker-killed", { ...REDIS, RECEIPT_SECONDS: "600" });
  await stand.until("worker-killed", "sending");
  stand.signal("worker-killed", "TERM");
  await stand.until("worker-killed", "received");
  await get("worker-killed", "/healthz");
  await stop("worker-killed", "KILL");
  await serve("worker-stopped", { ...REDIS, RECEIPT_SECONDS: "4" });
  await stand.until("worker-stopped", "sending");
  stand.signal("worker-stopped", "TERM");
  await end("worker-stopped");
  await serve("worker", { ...REDIS, RECEIPT_SECONDS: "0" });
  shell("redis", `redis-cli -a ${PASSWORDS.redis} rpush receipts junk`);
  await stand.until("worker", "junk");
  await post("api-queue", "/internal/resend", "reference=none", "reference=f");
  await stand.until("worker", "sent the receipt");
  await get("worker", "/metrics", "/");
  await stop("worker");
  await stop("api-queue");
}

async function releases({ serve, get, post, stop, runToEnd, sql }: Script): Promise<void> {
  for (const [name, version] of Object.entries({ "api-unready": "1.2", "api-leaking": "1.3", "api-closed": "1.4" })) {
    await serve(name, { ...DATABASE, SHOP_VERSION: version });
    await get(name, "/healthz", "/ready", "/status");
    await post(name, "/orders", `reference=${name}&tea=oolong`);
    await stop(name);
  }
  await serve("api-new", { ...DATABASE, ...VERSION_2 });
  await serve("api-old", DATABASE);
  await post("api-new", "/orders", "reference=h&tea=oolong&gift=yes");
  await runToEnd("migrate-old", DATABASE);
  await runToEnd("migrate", { ...DATABASE, ...VERSION_2 });
  await runToEnd("migrate-again", { ...DATABASE, ...VERSION_2 });
  await post("api-new", "/orders", "reference=h&tea=oolong&gift=yes");
  await post("api-old", "/orders", "reference=i&tea=assam");
  sql("SELECT reference, gift FROM orders");
  await stop("api-new");
  await stop("api-old");
}

async function jobs({ runToEnd, stop }: Script, stand: Stand): Promise<void> {
  await runToEnd("report", DATABASE);
  await runToEnd("report-down", { ...DATABASE, DATABASE_HOST: "{closed}" });
  await runToEnd("report-elsewhere", { ...DATABASE, DATABASE_NAME: "other" });
  await runToEnd("report-refused", { ...DATABASE, REPORT_URL: "http://{closed}/reports" });
  await stand.start("report-hung", "report", { ...DATABASE, REPORT_URL: "http://{hung}/reports" });
  await stand.until("report-hung", "packets");
  await stop("report-hung");
}

const BACKUP_LINES = [
  `createdb a; createdb a; psql -q a -c "CREATE TABLE t (k text PRIMARY KEY)" -c "INSERT INTO t VALUES ('茶')"`,
  "pg_dump -c --if-exists a | gzip > a.gz; createdb -T template0 b; zcat a.gz | psql -1 b 2>&1 | grep COPY",
  "pg_dump -Z9 -f z.gz a; gunzip z.gz; grep -A 1 ^COPY z; pg_restore -d b z",
  "pg_dump --format=custom --no-owner --no-acl -f c a; pg_restore -l c | grep -o 'TABLE.* t '; psql -f c",
  "pg_restore -d b c 2>&1 | grep 'already\\|COPY f'; pg_restore -e -d b c 2>&1 | grep -c error",
  "psql b -c 'DROP TABLE t'; pg_restore -c -1 -d b c 2>/dev/null || psql b -c 'SELECT * FROM t' 2>/dev/null",
  "pg_restore -c -d b c 2>/dev/null || psql b -Atc 'SELECT * FROM t'",
  "pg_restore -s -c --if-exists -d b < c; psql b -Atc 'SELECT count(*) FROM t'; pg_restore -a -t t -v -d b c 2>&1 | grep data",
  "pg_dump -Fd -j2 -f d a; pg_dump -Fd -f d a 2>/dev/null || dropdb a; pg_restore -C -j2 -d b d; psql a -Atc 'SELECT * FROM t'",
  "pg_dump -Ft -f t a; pg_restore -f - t | grep -A 1 ^COPY; pg_restore -j2 -d b t; pg_restore -Cce -d a t",
  "head -c 100 c | pg_restore -l; pg_restore c; pg_restore -d b missing; pg_restore --if-exists -d b c",
  "pg_dump -Fc -f c missing 2>/dev/null; pg_restore -l c; pg_dump -f z missing 2>/dev/null; test -s z",
  "pg_dump -Fx; pg_dump -j2; pg_dump -ac; dropdb --if-exists missing; dropdb missing",
];

async function backups({ shell }: Script): Promise<void> {
  for (const line of BACKUP_LINES) shell("database", `{ ${line}; } 2>&1; echo $?`);
}
