import type { ExplorableRequest, Snapshot } from "../../../runtime/protocol/explorable.ts";
import { manualsOf } from "../../../runtime/simulation/manuals.ts";
import { createRequestHandler } from "./request-handler.ts";

const handleRequest = createRequestHandler();

/** Handles an explorable's request in the worker, with the manuals that a typed command needs. */
export function serve(request: ExplorableRequest): Snapshot {
  const typedLines = request.kind === "act" && request.action.kind === "type" ? [request.action.line] : [];
  return handleRequest(request, manualsOf(typedLines) ?? {});
}
