// Decides which requests go to an application's code (serve.ts). All other responses are a function of the server's description.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { Answer, DatabaseView, Exchange } from "../../../network/stack/exchange.ts";
import { TCP_CONNECT_TIMEOUT_MILLIS } from "../../../foundations/posix/web/request.ts";
import { listensOn } from "../processes/server.ts";
import type { ServerProgram } from "../processes/task.ts";
import { awaitReply } from "../../queries.ts";
import { type Container, containersIn, type RuntimeState, sandboxesAt } from "../../state.ts";
import { serversOf } from "./servers-in.ts";

export interface ApplicationRequest {
  readonly kind: "application-request";
  readonly id: number;
  readonly ip: string;
  readonly exchange: Exchange;
  readonly client: string;
  /** Distinguishes equal requests of one step. */
  readonly number: number;
}

type IncomingRequest = Omit<ApplicationRequest, "kind" | "id"> & {
  readonly now: Millis;
  readonly responseMillis?: Millis | undefined;
};

export function serverAt(
  state: RuntimeState,
  { ip, exchange, now }: IncomingRequest,
): { readonly container: Container; readonly program: ServerProgram } | undefined {
  for (const container of sandboxesAt(state, ip).flatMap((sandbox) => containersIn(state, sandbox))) {
    const program = serversOf(container).find((server) => listensOn(server, exchange.port, now))?.program;
    if (program !== undefined) return { container, program };
  }
  return undefined;
}

/**
 * Returns the application's response, or `staticResponse` if the request is not for an application. Asking the
 * application suspends the caller's step until it has responded: see queries.ts.
 */
export function applicationResponse(state: RuntimeState, staticResponse: Answer, request: IncomingRequest): Answer {
  const { ip, exchange, client, number, responseMillis = 2 * TCP_CONNECT_TIMEOUT_MILLIS } = request;
  const isQuery = exchange.kind === "tcp" && exchange.isDatabaseClient === true && exchange.body !== undefined;
  if (isQuery ? staticResponse.kind !== "accepted" : !isForApplication(state, staticResponse, request))
    return withoutLaterWrites(state, staticResponse, request);
  const message = { kind: "application-request", ip, exchange, client, number };
  const to = `${state.settings.node.name}/containerd`;
  const reply = awaitReply(state, { kind: "send", to, message, timeLimitMillis: responseMillis }).message;
  return reply.kind === "connected"
    ? (reply as unknown as { readonly answer: Answer }).answer
    : { kind: "silent", hasWaited: true };
}

/** The data of an SQL server, or the settings of Redis, before a request changed them. They come with the reply. */
export interface DataBeforeWrite extends Pick<ApplicationRequest, "ip" | "number"> {
  readonly view: Partial<DatabaseView>;
}

/** A step that runs again has already made its writes. In `pg_dump; dropdb`, the first command must not see those of the second. */
function withoutLaterWrites({ known }: RuntimeState, answer: Answer, { ip, number }: IncomingRequest): Answer {
  if (answer.kind !== "accepted" || answer.database === undefined) return answer;
  for (const { answer: reply } of known) {
    const { before } = reply.message as { readonly before?: DataBeforeWrite };
    if (before?.ip === ip && before.number > number)
      return { ...answer, database: { ...answer.database, ...before.view } };
  }
  return answer;
}

function isForApplication(state: RuntimeState, staticResponse: Answer, request: IncomingRequest): boolean {
  const { exchange } = request;
  if (exchange.kind !== "http" || staticResponse.kind !== "http" || staticResponse.status !== 200) return false;
  const program = serverAt(state, request)?.program;
  const path = program?.paths[exchange.path.split("?")[0]];
  return path === undefined ? program?.application !== undefined : path.isComputed === true;
}
