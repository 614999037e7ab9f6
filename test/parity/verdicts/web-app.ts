// The real server behind the teaching images. It reads the same variables as the simulated ones, and GET /hang makes it hang.
import { createServer } from "node:http";
import { connect } from "node:net";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";

const { PORT, START_SECONDS, DRAIN_SECONDS, DRAIN_MODE, HTTP_PATHS, DATABASE_SERVICE_HOST } = process.env;
const paths = new Map(HTTP_PATHS?.split(",").map((entry) => entry.split("=") as [string, string]));
const body = process.argv[2]?.replace("-text=", "") ?? hostname();
let isStopping = false;
let isHung = false;

const server = createServer(async ({ url = "" }, response) => {
  if (isHung) return;
  isHung = url === "/hang";
  const [status = 200, millis = 0] = paths.get(url)?.split("@").map(Number) ?? [];
  await sleep(millis);
  response.statusCode = url === "/livez" || (await reachesDatabase()) ? status : 503;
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
await sleep(Math.max(0, Number(START_SECONDS ?? 0) - process.uptime()) * 1000);
server.listen(Number(PORT ?? 8080));

async function reachesDatabase(): Promise<boolean> {
  if (DATABASE_SERVICE_HOST === undefined) return true;
  return new Promise((resolve) => {
    connect(5432, DATABASE_SERVICE_HOST, () => resolve(true))
      .on("error", () => resolve(false))
      .end();
  });
}
