// A request that needs work inside the server's container. It is a step of its own, so its writes happen once, however often the client's step is rerun.
import type { Moment, Outcome } from "../../../foundations/kernel/process.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import type { Answer } from "../../../network/stack/exchange.ts";
import { isShopSession } from "../../applications/tea-shop/events.ts";
import { serveShop } from "../../applications/tea-shop/serve.ts";
import { applications } from "../../applications/web/index.ts";
import { visitContainer } from "../../container-runtime/run.ts";
import { fileAt } from "../files/file-system.ts";
import { type TaskContext, exited, type ServerProgram } from "../processes/task.ts";
import { type RuntimeState, withContainer, withLog } from "../../state.ts";
import { type ApplicationRequest, type DataBeforeWrite, serverAt } from "./application-request.ts";
import { withCallsTimed } from "./meter.ts";
import { completeResponse } from "./web-responses.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { liveDatabase } from "../../applications/databases/live-settings.ts";

export function serve(state: RuntimeState, request: ApplicationRequest, moment: Moment): Outcome<RuntimeState> {
  const { now, from } = moment;
  let answer: Answer = { kind: "refused" };
  let write: { readonly before?: DataBeforeWrite } = {};
  const server = serverAt(state, { ...request, now });
  const isShops = server?.program.name === "tea-shop" || isShopSession(request.exchange);
  if (server !== undefined && isShops) return serveShop(state, server.container, request, moment);
  const result =
    server &&
    visitContainer(state, server.container, now, (context) => {
      const view = changeableViewOf(server.program, context);
      const run = (): Answer => respond(server.program, request, context);
      answer = state.settings.isMonitored === true ? withCallsTimed(context, run) : run();
      if (!isEqual(changeableViewOf(server.program, context), view))
        write = { before: { ip: request.ip, number: request.number, view } };
      return exited(0, 0);
    });
  const isChanged =
    result !== undefined &&
    (result.context.log.length > 0 || result.container.root !== get(state.containers, result.container.view.id)?.root);
  return {
    state: isChanged
      ? withContainer(result.state, withLog(result.container, result.context.log))
      : (result?.state ?? state),
    effects: [{ kind: "send", to: from, message: { kind: "connected", id: request.id, answer, ...write } }],
  };
}

function changeableViewOf({ database }: ServerProgram, { disk }: TaskContext): DataBeforeWrite["view"] {
  if (database === undefined) return {};
  return database.server === "redis-server"
    ? { settings: liveDatabase(database, disk).settings }
    : { text: fileAt(disk, database.path)?.text ?? "" };
}

function respond(program: ServerProgram, { exchange, client }: ApplicationRequest, context: TaskContext): Answer {
  const { application, database, latencyMillis, version = "" } = program;
  if (exchange.kind === "tcp" && database !== undefined)
    return {
      kind: "accepted",
      latencyMillis,
      reply: applications.serveDatabase(database, exchange.body ?? "", context),
    };
  if (exchange.kind !== "http" || application === undefined) return { kind: "silent" };
  const response = applications.respond(application, { ...exchange, client, version }, context);
  return completeResponse({ kind: "http", latencyMillis, ...response }, exchange, { ...context, program });
}
