// The real server behind the teaching images. It reads the same variables as the simulated ones, and GET /hang makes it hang.
// On CONTROL_PORT, it takes the simulation's changes of a container, as in GET /slow/2500.
import { createServer } from "node:http";
import { connect } from "node:net";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";

const { PORT, START_SECONDS, DRAIN_SECONDS, DRAIN_MODE, HTTP_PATHS, DATABASE_SERVICE_HOST } = process.env;
const { READY_SECONDS, LATENCY_MS, DEPENDS_ON, KNOWN_PATHS, CONTROL_PORT, VERSION, HEALTH_PATHS } = process.env;
const paths = new Map(HTTP_PATHS?.split(",").map((entry) => entry.split("=") as [string, string]));
const [livePath = "/livez", , fullPath] = HEALTH_PATHS?.split(",") ?? [];
if (fullPath !== undefined) paths.set(fullPath, "200!");
const knownPaths = HEALTH_PATHS === undefined ? KNOWN_PATHS : `/,${HEALTH_PATHS}`;
const body =
  process.argv[2]?.replace("-text=", "") ?? (VERSION ? `Version: ${VERSION}\nHostname: ${hostname()}` : hostname());
let isStopping = false;
let isHung = false;
let isBroken = false;
let delayMillis = Number(LATENCY_MS ?? 0);
let startSeconds = Number(START_SECONDS ?? 0);

const server = createServer(async ({ url = "" }, response) => {
  if (isHung) return;
  isHung = url === "/hang";
  const [status = defaultStatusOf(url), millis = 0] = paths.get(url)?.match(/\d+/g)?.map(Number) ?? [];
  await sleep(millis + delayMillis);
  response.statusCode = url === livePath || (await isHealthy(url)) ? status : 503;
  if (isStopping && DRAIN_MODE === "close-connections") response.setHeader("Connection", "close");
  response.end(`${body}\n`);
});

process.title = "web-app";
process.on("SIGTERM", async () => {
  if (isHung) return;
  isStopping = true;
  const closed = DRAIN_MODE === "stop-listening" && new Promise((resolve) => server.close(resolve));
  await sleep(Number(DRAIN_SECONDS ?? 0.1) * 1000);
  await closed;
  process.exit(0);
});
if (CONTROL_PORT !== undefined)
  createServer(({ url = "" }, response) => response.end(change(url))).listen(CONTROL_PORT);
for (let left = startSeconds; left > 0; left = isHung ? 1 : startSeconds - process.uptime()) await sleep(20);
server.listen(Number(PORT ?? 8080));
if (READY_SECONDS !== undefined)
  setTimeout(() => console.log("web-app: warmed up"), Math.max(0, Number(READY_SECONDS) - process.uptime()) * 1000);

function change(url: string): string {
  const [, kind, amount] = url.split("/");
  if (kind === "hang") isHung = true;
  if (kind === "close") server.close();
  if (kind === "start") startSeconds = Number(amount) / 1000;
  if (kind === "break" || kind === "heal") isBroken = kind === "break";
  if (kind === "slow" || kind === "heal") delayMillis = Number(amount ?? 0);
  return "changed";
}

function defaultStatusOf(url: string): number {
  return knownPaths?.split(",").includes(url) === false ? 404 : 200;
}

async function isHealthy(url: string): Promise<boolean> {
  if (isBroken || process.uptime() < Number(READY_SECONDS ?? 0)) return false;
  if (DATABASE_SERVICE_HOST !== undefined) return reaches(`${DATABASE_SERVICE_HOST}:5432`);
  return DEPENDS_ON === undefined || paths.get(url)?.includes("!") !== true || reaches(DEPENDS_ON);
}

async function reaches(address: string): Promise<boolean> {
  const [host, port] = address.split(":");
  return new Promise((resolve) => {
    connect(Number(port), host, () => resolve(true))
      .on("error", () => resolve(false))
      .end();
  });
}
