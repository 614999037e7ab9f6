// A request to one of the shop's programs, or from one of them to a database. Follows server.js.
import { byteLength } from "../../../api/names.ts";
import { dateText } from "../../../foundations/formats/date-text.ts";
import type { Moment, Outcome } from "../../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { HTTP_REASON_PHRASES } from "../../../network/stack/http-messages.ts";
import { inContainer } from "../../container-runtime/run.ts";
import type { ApplicationRequest } from "../../os/connections/application-request.ts";
import { serversOf } from "../../os/connections/servers-in.ts";
import { listensOn } from "../../os/processes/server.ts";
import { exited } from "../../os/processes/task.ts";
import { type Container, type RuntimeState, withContainer, withLog } from "../../state.ts";
import { API_ROUTES } from "./api.ts";
import { serveSession } from "./database.ts";
import { STORE_ROUTES } from "./order-store.ts";
import { complain, count, log, type ShopProcess } from "./process.ts";
import { type Routes, type ShopResponse, text } from "./response.ts";
import { runProcess } from "./run-process.ts";
import { WEB_ROUTES } from "./web.ts";

type HttpRequest = Extract<Exchange, { readonly kind: "http" }>;

export function serveShop(
  state: RuntimeState,
  container: Container,
  { id, exchange, client }: ApplicationRequest,
  { now, from }: Moment,
): Outcome<RuntimeState> {
  const task = serversOf(container).find((server) => listensOn(server, exchange.port, now));
  let answer: Answer = { kind: "accepted", latencyMillis: 0 };
  let outcome: Outcome<RuntimeState> = { state, effects: [] };
  if (task?.shop !== undefined && exchange.kind === "http")
    outcome = runProcess(state, { container, task, shop: task.shop, now }, (process) => {
      answer = respond(process, exchange);
    });
  else if (task !== undefined && exchange.kind === "tcp") {
    const result = inContainer(state, container, now, (context) => {
      answer = serveSession(task, { body: exchange.body ?? "", client }, context);
      return exited(0, 0);
    });
    outcome = { state: withContainer(result.state, withLog(result.container, result.context.log)), effects: [] };
  }
  const reply = { kind: "send", to: from, message: { kind: "connected", id, answer } } as const;
  // From now on, this node tells the others when its policies change.
  const { knownRoutes = [] } = outcome.state;
  return { state: { ...outcome.state, knownRoutes }, effects: [...outcome.effects, reply] };
}

function respond(process: ShopProcess, request: HttpRequest): Answer {
  const { status, type, body } = responseTo(process, request);
  const { task, context } = process;
  const head = [
    `HTTP/1.1 ${status} ${HTTP_REASON_PHRASES[status] ?? ""}`,
    `Content-Type: ${type}; charset=utf-8`,
    `Content-Length: ${byteLength(body)}`,
    "Connection: close",
    `Date: ${dateText("%a, %d %b %Y %T GMT", context.epochMillis + context.now)}`,
  ];
  const ownMillis =
    task.program.latencyMillis + task.slownessMillis + Math.ceil(process.workMillis * task.workSlowdown);
  return {
    kind: "http",
    status,
    latencyMillis: ownMillis + process.latencyMillis,
    ...(request.method !== "HEAD" && { body }),
    ...(request.showsHead === true && { head }),
    ...(request.connection !== undefined && { closes: true }),
  };
}

const BODY_LENGTH_MAX = 10_000;
const ROUTES: Readonly<Record<string, Routes>> = { web: WEB_ROUTES, "order-store": STORE_ROUTES };

function responseTo(process: ShopProcess, { path: target, method = "GET", body = "" }: HttpRequest): ShopResponse {
  const [path] = target.split("?");
  const route = (ROUTES[process.shop.program] ?? API_ROUTES)[path];
  if (route === undefined) return metricsPage(process);
  complain(process, "before");
  const result = route(process, body.slice(0, BODY_LENGTH_MAX));
  if ("error" in result) log(process, "ERROR", `${method} ${path}: ${result.error}`);
  complain(process, "after");
  const response = "error" in result ? text(500, "Something went wrong. Please try again later.") : result;
  count(process, `http_requests_total{code="${response.status}",method="${method}"}`);
  return response;
}

function metricsPage({ shop }: ShopProcess): ShopResponse {
  const lines = Object.entries(shop.metrics).map(([series, value]) => `${series} ${value}\n`);
  return { status: 200, type: "text/plain", body: lines.toSorted().join("") };
}
