// Finds out what listens at a URL that is not a known one, and sends a request there if that is an API server.
import { DIAL_MILLIS, type Dialed, dialedBy, type DialResult, dialResultOf } from "../../api/dial-result.ts";
import type { CommandAnswer, CommandAsk } from "../library/command.ts";
import { connectFromLaptop } from "./curl.ts";
import type { Steps } from "./io.ts";
import { askMachine } from "./machine-request.ts";

type ServerRequest = Extract<CommandAsk, { readonly kind: "request" | "open" }>;

export type DialResults = Map<string, DialResult | undefined>;

/** Returns undefined if the network has nothing to say about the URL. */
export function* sendAfterDialing(request: ServerRequest, results: DialResults): Steps<CommandAnswer | undefined> {
  const { to = "" } = request;
  const target = dialedBy(to);
  if (target === undefined) return undefined;
  if (!results.has(to)) results.set(to, yield* dial(target));
  const result = results.get(to);
  if (result === undefined) return undefined;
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
