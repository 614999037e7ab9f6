// Lets a client of the API server reach it at any address that the network leads there: a virtual IP, a Service, loopback.
import type { Command } from "../library/command.ts";
import { type DialResults, sendAfterDialing } from "./dial.ts";
import type { Tool } from "./tool.ts";

/** Each URL is dialed once, when a request finds that it is not a known one. */
export function withDialing(tool: Tool): Tool {
  return function* run(invocation, tools): Command {
    const results: DialResults = new Map();
    const script = tool(invocation, tools);
    let step = script.next();
    while (step.done !== true) {
      const request = step.value;
      const answer = yield request;
      const isForServer = request.kind === "request" || request.kind === "open";
      const isUntried = isForServer && answer.kind === "unreachable" && answer.isUntried === true;
      step = script.next((isUntried ? yield* sendAfterDialing(request, results) : undefined) ?? answer);
    }
    return step.value;
  };
}
