import type { MachineRequest } from "../../foundations/posix/remote.ts";
import type { CommandAnswer } from "../library/command.ts";
import type { Steps } from "./io.ts";

/** The place that a client on a node or in a container calls with a request to its machine. */
export const MACHINE = "@machine";

/** The answer is `missing` on the laptop. */
export function* askMachine<Answer = CommandAnswer>(
  request: MachineRequest,
): Steps<Answer | { readonly kind: "missing" }> {
  const reply = yield { kind: "call", url: MACHINE, hasCertificate: false, message: { kind: MACHINE, request } };
  return reply.kind === "reply" ? (reply.message as { readonly answer: Answer }).answer : { kind: "missing" };
}
