// Responses to raw TCP clients, and from `nc -l`.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { Answer, Exchange } from "../../../network/stack/exchange.ts";
import { liveDatabase } from "../../applications/databases/live-settings.ts";
import { type Disk, fileAt } from "../files/file-system.ts";
import type { ServerProgram } from "./task.ts";

/** Parses the text that `nc -l` sends as an HTTP response. */
export function rawResponse(text: string, latencyMillis: Millis): Answer {
  const [, head, status, body = ""] = /^(HTTP\/1\.[01] (\d{3})[^]*?)(?:\r?\n\r?\n([^]*))?$/.exec(text) ?? [];
  if (head === undefined) return { kind: "accepted", latencyMillis };
  return { kind: "http", status: Number(status), latencyMillis, body, head: head.trimEnd().split(/\r?\n/) };
}

export function tcpResponse(
  program: ServerProgram,
  disk: Disk,
  exchange: Extract<Exchange, { readonly kind: "tcp" }>,
): Answer {
  const { database, name, reply, ports } = program;
  const { isDatabaseClient, body = "", port } = exchange;
  if (isDatabaseClient === undefined) {
    const wouldReply =
      database !== undefined || ports.some((listener) => listener.port === port && listener.protocol === "http");
    if (wouldReply && body.trim() !== "") return { kind: "accepted", latencyMillis: 0, isReplyLeftOut: true };
    return { kind: "accepted", latencyMillis: 0, ...(reply === undefined ? {} : { reply }) };
  }
  const view = database === undefined ? { server: name, settings: {}, path: "" } : liveDatabase(database, disk);
  return { kind: "accepted", latencyMillis: 0, database: { ...view, text: fileAt(disk, view.path)?.text ?? "" } };
}
