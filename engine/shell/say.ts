import type { CommandAnswer, CommandAsk } from "../client/command.ts";
import { reportGap } from "../client/not-simulated.ts";
import type { Printed } from "../posix/tool.ts";

/** A part of a program of the shell: it asks its host, and ends with a result. */
export type Steps<Result> = Generator<CommandAsk, Result, CommandAnswer>;

export function* print(text: string): Steps<void> {
  if (text !== "") yield { kind: "print", to: "stdout", text };
}

/** Milliseconds since 1970. */
export function* now(): Steps<number> {
  const answer = yield { kind: "now" };
  return answer.kind === "now" ? answer.millis : 0;
}

/** A line to standard error; the result is the exit code that goes with it. */
export function* complain(text: string, code = 1): Steps<number> {
  yield { kind: "print", to: "stderr", text: `${text}\n` };
  return code;
}

export function* inputText(): Steps<string> {
  const answer = yield { kind: "stdin" };
  return answer.kind === "file" ? answer.text : "";
}

/** Prints what a tool has returned. The result is its exit code. */
export function* printResult({ stdout, stderr, code, notSimulated }: Printed): Steps<number> {
  yield* print(stdout);
  if (stderr !== "") yield { kind: "print", to: "stderr", text: stderr };
  yield* reportGap(notSimulated);
  return code;
}
