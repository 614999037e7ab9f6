// Programs that another program starts, such as kubectl's editor. They run in a new shell on the same machine.
import type { Command, CommandAnswer, CommandAsk, Invocation } from "../client/command.ts";
import { quotedWords } from "../posix/tool.ts";
import { opensStream } from "./programs.ts";
import type { Steps } from "./say.ts";

type Launch = Extract<CommandAsk, { readonly kind: "launch" }>;

/** Runs a line of shell in the directory and the environment of the invocation. */
export type LineRunner = (line: string, invocation: Invocation) => Command;

const NOT_FOUND = 127;

/** Runs a command, and the programs that it launches. The command itself must open no stream after a launch. */
export function* withChildPrograms(command: Command, invocation: Invocation, run: LineRunner): Command {
  const streams = { opened: 0 };
  let turn = command.next();
  while (turn.done !== true) {
    const ask = turn.value;
    let answer: CommandAnswer;
    if (ask.kind !== "launch") answer = yield ask;
    else if (invocation.isChildProgram === true)
      answer = { kind: "denied", message: "not simulated: an editor or diff program that starts another" };
    else answer = yield* launch(ask, run(quotedWords(ask.words), { ...invocation, isChildProgram: true }), streams);
    if (opensStream(ask, answer)) streams.opened += 1;
    turn = command.next(answer);
  }
  return turn.value;
}

function* launch({ words, files }: Launch, child: Command, streams: { opened: number }): Steps<CommandAnswer> {
  for (const [path, text] of files) yield { kind: "write", path, text };
  const firstStream = streams.opened;
  const output = { stdout: "", stderr: "" };
  let turn = child.next();
  while (turn.done !== true) {
    const ask = turn.value;
    let answer: CommandAnswer = { kind: "done" };
    if (ask.kind === "print") output[ask.to] += ask.text;
    else answer = yield "stream" in ask ? { ...ask, stream: firstStream + ask.stream } : ask;
    if (opensStream(ask, answer)) streams.opened += 1;
    turn = child.next(answer);
  }
  const directories = new Set(files.map(([path]) => path.slice(0, path.lastIndexOf("/"))));
  for (const path of directories) yield { kind: "remove", path };
  const missing = /(\S+): (?:(?:command )?not found|No such file or directory)\n/.exec(output.stderr)?.[1];
  if (turn.value === NOT_FOUND && missing === words[0]) return { kind: "missing" };
  return { kind: "ended", ...output, exitCode: turn.value };
}
