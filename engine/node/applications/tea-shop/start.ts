// How the tea shop's programs start and stop. This directory is a model of labs/project/app, whose files its comments
// name. test/tea-shop compares the two, so change them together. Follows shop.js and server.js.
import { absolutePath } from "../../../foundations/formats/path.ts";
import { fileAt } from "../../os/files/file-system.ts";
import { emit, emitProblem } from "../../os/processes/output.ts";
import { conditionAt, openServer } from "../../os/processes/server.ts";
import { exited, type ServerProgram, type ServerTask } from "../../os/processes/task.ts";
import type { HttpPath } from "../../os/processes/server-program.ts";
import type { Task, TaskContext } from "../../os/processes/task.ts";
import { variableOf } from "../databases/store.ts";
import { exit, log, logLine, nextTurnIn, processOf, taskOf } from "./process.ts";
import { millisOf, releaseOf, RELEASES, settingOf, settingsProblem } from "./settings.ts";
import type { ShopProgram, ShopState } from "./state.ts";

const MEBIBYTE: number = 2 ** 20;
const DATABASE = ["DATABASE_HOST", "DATABASE_PASSWORD"];
const HEALTHY: HttpPath = { status: 200, body: "ok\n" };
const GET: HttpPath = { status: 200, isComputed: true };
const POST: HttpPath = { ...GET, method: "POST" };

interface Description {
  readonly needs: readonly string[];
  /** The HTTP paths of a server. Absent for a job, which does its work once and exits. */
  readonly paths?: ServerProgram["paths"];
  readonly metrics?: ShopState["metrics"];
}

const PROGRAMS: Readonly<Record<ShopProgram, Description>> = {
  web: { needs: [], paths: { "/": GET, "/orders": POST, "/internal/settings": GET } },
  api: {
    needs: DATABASE,
    paths: { "/orders": POST, "/status": GET, "/internal/queue": GET, "/internal/resend": POST },
    metrics: { shop_orders_total: 0 },
  },
  worker: { needs: ["REDIS_HOST"], paths: {}, metrics: { shop_receipts_sent_total: 0 } },
  report: { needs: DATABASE },
  migrate: { needs: DATABASE },
  "order-store": {
    needs: ["REDIS_HOST", "REDIS_READ_HOST"],
    paths: { "/orders": POST, "/status": GET, "/internal/orders": GET },
    metrics: { shop_orders_total: 0, shop_orders_read_back_total: 0 },
  },
};

const STORE_SCRIPT = "/app/order-store.js";

const isJob = (program: ShopProgram): boolean => PROGRAMS[program].paths === undefined;

function programNamed([name = "", ...extra]: readonly string[]): ShopProgram | undefined {
  const isKnown = Object.hasOwn(PROGRAMS, name) && name !== "order-store";
  return isKnown && extra.length === 0 ? (name as ShopProgram) : undefined;
}

/** Runs a Node.js command such as `node shop.js web`. `args` are the words after `node`. */
export function startShop(nodeJs: ServerProgram, args: readonly string[], pid: number, context: TaskContext): Task {
  const [script = "", ...words] = args;
  const path = absolutePath(context.workingDirectory, script);
  if (!["/app/shop.js", STORE_SCRIPT].includes(path) || fileAt(context.disk, path) === undefined) {
    emitProblem(context, "node: not simulated: running anything but /app/shop.js\n");
    return exited(pid, 1);
  }
  const fail = (message: string, code: number): Task => {
    emit(context, "stdout", logLine(context, "FATAL", message));
    return exited(pid, code);
  };
  const program = path === STORE_SCRIPT ? "order-store" : programNamed(words);
  if (program === undefined) return fail("usage: node shop.js web|api|worker|report|migrate", 2);
  const version = variableOf(context, "SHOP_VERSION") ?? "1.0";
  if (!RELEASES.has(version)) return fail(`there is no version ${version}`, 1);
  const problem = settingsProblem(context, PROGRAMS[program].needs);
  if (problem !== undefined) return fail(problem, 1);
  if (context.client === undefined) {
    emitProblem(context, "node: not simulated: the tea shop outside a Pod, or as a probe\n");
    return exited(pid, 1);
  }
  const shop = { program, version, metrics: PROGRAMS[program].metrics ?? {} };
  const task = openServer({ ...nodeJs, title: `node ${args.join(" ")}`, ...behaviorOf(shop, context) }, pid, context);
  if (task.kind !== "server") return task;
  emit(context, "stdout", logLine(context, "INFO", `starting ${program} ${version}`));
  const process = processOf(
    { ...task, output: { target: context.routes?.stdout ?? "stdout", text: "" } },
    shop,
    context,
  );
  nextTurnIn(process, task.listensAt - context.now);
  return taskOf(process);
}

/** A job listens on no port, and does its work at the time when a server would begin to listen. */
function behaviorOf(shop: ShopState, context: TaskContext): Partial<ServerProgram> {
  const { defect, startSeconds } = releaseOf(shop);
  const { paths } = PROGRAMS[shop.program];
  const startMillis = shop.program === "api" ? millisOf(context, "START_SECONDS", startSeconds) : 0;
  const waitMillis = isJob(shop.program) ? millisOf(context, "JOB_SECONDS", 5) : startMillis;
  const common = { memoryBytes: 48 * MEBIBYTE, listenMillis: { from: waitMillis + 100, to: waitMillis + 300 } };
  if (isJob(shop.program)) return common;
  const port = { port: Number(settingOf(context, "PORT") ?? 8080), protocol: "http" } as const;
  const ports = [settingOf(context, "LISTEN_ADDRESS") === "127.0.0.1" ? { ...port, isLoopback: true as const } : port];
  if (defect === "never-ready") return { ...common, ports, paths: { "/healthz": HEALTHY }, otherStatus: 503 };
  return {
    ...common,
    ports,
    paths: { ...paths, "/healthz": HEALTHY, "/ready": HEALTHY, "/metrics": GET },
    ...(defect === "leak" && { leakBytesPerSecond: MEBIBYTE }),
  };
}

/** Handles SIGTERM and SIGINT. Only a worker with a receipt goes on, until that is sent. */
export function stopShop(task: ServerTask, signal: string, context: TaskContext): Task {
  const { shop } = task;
  if (shop === undefined || conditionAt(task, context.now) === "hung" || task.drainsUntil !== undefined) return task;
  const process = processOf(task, { ...shop, isStopping: true }, context);
  log(process, "INFO", `received SIG${signal}`);
  const isWorking = shop.program === "worker" && shop.isResting === false;
  if (isJob(shop.program)) exit(process, "stopped before the end");
  else if (!isWorking) exit(process);
  return taskOf(process);
}
