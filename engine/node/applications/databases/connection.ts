// How a client reaches a database. Wire protocols are not simulated: requests and replies travel as JSON.
import type { DatabaseView } from "../../../network/stack/exchange.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { resolve } from "../../os/connections/resolver.ts";
import { type DatabaseStore, parseStore } from "./store.ts";
import { emitProblem } from "../../os/processes/output.ts";

export interface Connection extends DatabaseView {
  /** The data when the connection opened, which is enough to check a login. */
  readonly store: DatabaseStore;
  /** Whether the client uses the local socket or the loopback address. */
  readonly isLocal: boolean;
  /** Has the server execute a request; undefined if the connection is lost. */
  readonly send: <Reply>(request: object) => Reply | undefined;
}

/** In the words of gai_strerror(3) and strerror(3). */
export type ConnectionProblem = "Name or service not known" | "Connection refused" | "Connection timed out";

export function connect(host: string, port: number, context: TaskContext): Connection | ConnectionProblem {
  const found = resolve(host, context);
  if (found.kind === "not-simulated") emitProblem(context, `workbook: not simulated: ${found.what}\n`);
  if (found.kind !== "address") return "Name or service not known";
  const exchange = { kind: "tcp", port, isDatabaseClient: true } as const;
  const answer = context.inside?.fetch(found.ip, exchange);
  if (answer?.kind !== "accepted") return answer?.kind === "refused" ? "Connection refused" : "Connection timed out";
  const view = answer.database ?? { server: "", settings: {}, path: "", text: "" };
  const send = <Reply>(request: object): Reply | undefined => {
    const reply = context.inside?.fetch(found.ip, { ...exchange, body: JSON.stringify(request) });
    return reply?.kind === "accepted" && reply.reply !== undefined ? (JSON.parse(reply.reply) as Reply) : undefined;
  };
  return { ...view, store: parseStore(view.text), isLocal: ["localhost", "127.0.0.1"].includes(host), send };
}
