// Reports what a line of a session has computed, so that later lines get the values without computing them again.
import { get, remove } from "../../../foundations/kernel/sorted-map.ts";
import { stateReport } from "../../../foundations/formats/session-state.ts";
import type { BuiltInCall } from "../../../foundations/posix/shell/host.ts";
import { print } from "../../../foundations/posix/shell/messages.ts";
import type { Shell } from "../../../foundations/posix/shell/state.ts";
import { type HostSteps, quotedWords } from "../../../foundations/posix/tool.ts";
import type { TaskContext } from "../processes/task.ts";
import { promptOf } from "./interactive-shell.ts";

/** The arguments name variables, and `PWD` stands for the working directory. The exit status stays that of the line. */
export function* reportState(call: BuiltInCall, context: TaskContext): HostSteps<number> {
  const { shell, args } = call;
  const { status } = shell;
  const commands = args.flatMap((name) => restoringCommands(shell, name));
  yield* print(call, stateReport(commands, promptOf(shell, shell.shellIdentity.dialect, context)));
  // The session's shell lives on after the one of this line.
  shell.traps = remove(shell.traps, "EXIT");
  return status;
}

function restoringCommands(shell: Shell, name: string): readonly string[] {
  if (name === "PWD") return [`cd ${quotedWords([shell.workingDirectory])}`];
  const { text, elements, flags = "" } = get(shell.variables, name) ?? {};
  const types = flags.replace("r", "");
  return [
    `unset -v ${name}`,
    ...(types === "" ? [] : [`declare -${types} ${name}`]),
    ...(text === undefined ? [] : [`${name}=${quotedWords([text])}`]),
    ...(elements ?? []).map(([key, value]) => `${name}[${quotedWords([key])}]=${quotedWords([value])}`),
    ...(shell.exported.includes(name) ? [`export ${name}`] : []),
  ];
}
