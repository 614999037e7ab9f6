// Lets a client of the API server reach it at any address that the network leads there: a virtual IP, a Service, loopback.
import { DIAL_MILLIS, type Dialed, dialedBy, type DialResult, dialResultOf } from "../../api/dial-result.ts";
import type { Command, CommandAnswer, CommandAsk } from "../library/command.ts";
import { connectFromLaptop } from "./curl.ts";
import type { Steps } from "./io.ts";
import { askMachine } from "./machine-request.ts";
import type { Tool } from "./tool.ts";

type ServerRequest = Extract<CommandAsk, { readonly kind: "request" | "open" }>;

/** Each URL is dialed once, when a request finds that it is not a known one. */
export function withDialing(tool: Tool): Tool {
  return function* run(invocation, tools): Command {
    const results = new Map<string, DialResult | undefined>();
    const script = tool(invocation, tools);
    let step = script.next();
    while (step.done !== true) {
      const request = step.value;
      const isForServer = request.kind === "request" || request.kind === "open";
      step = script.next(isForServer ? yield* send(request, results) : yield request);
    }
    return step.value;
  };
}

function* send(request: ServerRequest, results: Map<string, DialResult | undefined>): Steps<CommandAnswer> {
  const answer = yield request;
  const { to = "" } = request;
  const target = answer.kind === "unreachable" && answer.isUntried === true ? dialedBy(to) : undefined;
  if (target === undefined) return answer;
  if (!results.has(to)) results.set(to, yield* dial(target));
  const result = results.get(to);
  if (result === undefined) return answer;
  if ("problem" in result) return { kind: "unreachable", message: result.problem };
  // The certificate must name the host in the URL.
  const isTls = to.startsWith("https:");
  const advertised = `${isTls ? "https" : "http"}://${result.apiServerIp}:6443`;
  return yield {
    ...(isTls && { serverName: target.host }),
    ...request,
    to: advertised,
    ...(result.certified && { certified: result.certified }),
  };
}

/** Undefined for the laptop's own ports, which are all known. */
function* dial(target: Dialed): Steps<DialResult | undefined> {
  const answer = yield* askMachine<{ readonly kind: "dialed"; readonly result: DialResult }>({
    kind: "dial",
    ...target,
  });
  if (answer.kind === "dialed") return answer.result;
  if (/^(?:localhost$|127\.)/.test(target.host)) return undefined;
  return dialResultOf(target, yield* connectFromLaptop(target, DIAL_MILLIS));
}
