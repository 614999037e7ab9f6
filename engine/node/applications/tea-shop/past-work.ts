// What an order or a report leaves in each container, for the time that is skipped: see engine/cluster/tea-shop/quiet-orders.ts.
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { linesOf } from "../../../foundations/posix/tool.ts";
import { inContainer } from "../../container-runtime/run.ts";
import { recordRequest } from "../../os/connections/access-log.ts";
import { serversOf } from "../../os/connections/servers-in.ts";
import { exited, type LoggedRequest, type TaskContext } from "../../os/processes/task.ts";
import { type Container, type RuntimeState, sandboxOf, withContainer, withLog } from "../../state.ts";
import { type Database, leaderOf, liveDatabase } from "../databases/live-settings.ts";
import { logRedis } from "../databases/replication.ts";
import { serveDatabase } from "../databases/serve.ts";
import { variableOf } from "../databases/store.ts";
import { ORDER_WORK_MILLIS } from "./api.ts";
import { complain, count, log, setMetric, type ShopProcess } from "./process.ts";
import { runProcess } from "./run-process.ts";
import { settingOf } from "./settings.ts";
import { packetCpuMillis } from "./worker.ts";

export interface PastOrder {
  readonly reference: string;
  readonly tea: string;
  readonly packets: number;
}

export type PastWorkStep = (state: RuntimeState, container: Container, now: Millis) => RuntimeState;

/** About what a simulated order takes. */
const ORDER_MILLIS: Millis = 110;
const ORDERS_ACCEPTED = 'http_requests_total{code="201",method="POST"}';

export const passOrder: PastWorkStep = asResponse(asProcess((process) => count(process, ORDERS_ACCEPTED)));

export function acceptOrder({ reference, tea, packets }: PastOrder): PastWorkStep {
  return asResponse(
    asProcess((process) => {
      const isStore = process.shop.program === "order-store";
      complain(process, "before");
      log(process, "INFO", `stored order ${reference}${isStore ? ` as ${tea},${packets}` : ""}`);
      complain(process, "after");
      count(process, ORDERS_ACCEPTED);
      count(process, "shop_orders_total");
      process.workMillis += ORDER_WORK_MILLIS;
      if (isStore) count(process, "shop_orders_read_back_total");
      else if (settingOf(process.context, "REDIS_HOST") !== undefined) setMetric(process, "shop_receipts_waiting", 1);
    }),
  );
}

export function takeReceipt({ reference }: PastOrder): PastWorkStep {
  return asProcess((process) => {
    complain(process, "before");
    log(process, "INFO", `sending the receipt for ${reference}`);
  });
}

export function sendReceipt({ reference, packets }: PastOrder): PastWorkStep {
  return asProcess((process) => {
    process.workMillis += packets * packetCpuMillis(process);
    count(process, "shop_receipts_sent_total");
    log(process, "INFO", `sent the receipt for ${reference}`);
    complain(process, "after");
  });
}

/** The replicas of a Redis leader get the order with their next turn. */
export function storeOrder({ reference, tea, packets }: PastOrder): PastWorkStep {
  return asDatabase((database, context) => {
    const request =
      database.server === "redis-server"
        ? { words: ["SET", `order:${reference}`, `${tea},${packets}`], password: database.settings["requirepass"] }
        : {
            text: `INSERT INTO orders (reference,tea,quantity) VALUES ('${reference}','${tea}',${packets})`,
            user: variableOf(context, "POSTGRES_USER"),
            database: variableOf(context, "POSTGRES_DB"),
          };
    serveDatabase(database, JSON.stringify(request), context);
  });
}

const SNAPSHOT_MILLIS: Millis = 3_600_000;
const SNAPSHOT_SAVED = "* Background saving terminated with success";

/** By default, Redis saves a snapshot if there is a change and the last one is over an hour old. Source: Redis 8.8. */
export const saveSnapshot: PastWorkStep = (state, container, now) => {
  const last = container.log.findLast(({ text }) => text.endsWith(SNAPSHOT_SAVED))?.at;
  if (now - (last ?? container.view.startedAt ?? now) < SNAPSHOT_MILLIS + 1000) return state;
  return asDatabase(({ settings }, context) => {
    if (settings["save"] !== undefined) return;
    const role = leaderOf(settings) === undefined ? "M" : "S";
    const child = context.nextPid++;
    logRedis(context, role, ["* 1 changes in 3600 seconds. Saving...", `* Background saving started by pid ${child}`]);
    logRedis(context, "C", ["* DB saved on disk", "* Fork CoW for RDB: current 0 MB, peak 0 MB, average 0 MB"], child);
    logRedis(context, role, [SNAPSHOT_SAVED]);
  })(state, container, last === undefined ? now : last + SNAPSHOT_MILLIS + 1000);
};

/** Each run had a Pod of its own. Its address is one that the node has not given to another Pod. */
export function receiveReport(path: string, run: number): PastWorkStep {
  return (state, container, at) => {
    const visit = visitOf(state, container, at, path);
    return recordRequest(state, {
      ...visit,
      client: visit.ip.replace(/\d+$/, String(200 + (run % 50))),
      answer: { kind: "http", status: 200, latencyMillis: 1, body: "received\n" },
    });
  };
}

function visitOf(state: RuntimeState, container: Container, at: Millis, path: string): Omit<LoggedRequest, "answer"> {
  const ip = sandboxOf(state, container)?.view.ip ?? "";
  const port = serversOf(container)[0]?.program.ports[0]?.port ?? 0;
  return { ip, at, client: "", exchange: { kind: "http", method: "POST", host: ip, port, path } };
}

function asResponse(step: PastWorkStep): PastWorkStep {
  return (state, container, now) =>
    recordRequest(step(state, container, now), {
      ...visitOf(state, container, now, "/orders"),
      answer: { kind: "http", status: 201, latencyMillis: ORDER_MILLIS },
    });
}

/**
 * The container takes no step in the skipped time, so its output goes straight to its log. Only Prometheus learns of its
 * CPU time, because an autoscaler could not react before the time is over.
 */
function asProcess(run: (process: ShopProcess) => void): PastWorkStep {
  return (before, container, now) => {
    const task = serversOf(container).find(({ shop }) => shop !== undefined);
    if (task?.shop === undefined) return before;
    let output = "";
    let spentMillis = 0;
    const { state } = runProcess(before, { container, task, shop: task.shop, now }, (process) => {
      run(process);
      spentMillis = process.workMillis;
      process.workMillis = 0;
      output = process.task.output?.text ?? "";
      process.task = { ...process.task, output: { target: task.output?.target ?? "stdout", text: "" } };
    });
    const lines = linesOf(output).map((text) => ({ at: now, stream: "stdout", text }) as const);
    const logged = withLog(get(state.containers, container.view.id) ?? container, lines);
    const { meter = { responses: {}, workMillis: 0 } } = logged;
    return withContainer(state, { ...logged, meter: { ...meter, workMillis: meter.workMillis + spentMillis } });
  };
}

function asDatabase(run: (database: Database, context: TaskContext) => void): PastWorkStep {
  return (state, container, now) => {
    const database = serversOf(container)[0]?.program.database;
    if (database === undefined) return state;
    const result = inContainer(state, container, now, (context) => {
      run(liveDatabase(database, context.disk), context);
      return exited(0, 0);
    });
    return withContainer(result.state, withLog(result.container, result.context.log));
  };
}
