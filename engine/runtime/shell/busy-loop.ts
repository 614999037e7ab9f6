import type { Syntax } from "../../posix/shell/syntax.ts";
import { emit } from "../processes/output.ts";
import type { Context, Frame, ShellTask } from "../processes/task.ts";

/** Whether a part of a script contains one of these words. */
function mentions(node: Syntax, words: readonly string[]): boolean {
  const text = JSON.stringify(node);
  return words.some((word) => text.includes(`"text":${JSON.stringify(word)}`));
}

function isOnly(node: Syntax, commands: readonly string[]): boolean {
  return node.kind === "simple" && node.words.length === 1 && mentions(node, commands);
}

function isEndless(frame: Frame): boolean {
  if (frame.kind !== "loop") return false;
  const { condition, body, isUntil } = frame.node;
  return (
    isOnly(condition, isUntil ? ["false"] : ["true", ":"]) &&
    !mentions(body, ["break", "exit", "return", "exec", "kill", "sleep"])
  );
}

/**
 * A shell that has used up its steps in a loop without an exit. From now on it uses one CPU core until a signal arrives, but its
 * iterations are not run. Undefined if the shell is in no such loop.
 */
export function busyLoop(shell: ShellTask, context: Context): ShellTask | undefined {
  const frame = shell.frames.findLast(({ kind }) => kind === "loop");
  if (frame?.kind !== "loop" || !isEndless(frame)) return undefined;
  if (!isOnly(frame.node.body, ["true", ":"]))
    emit(
      context,
      "stderr",
      "sh: not simulated: further iterations of this loop; it keeps running and uses one CPU core\n",
    );
  const { now } = context;
  return {
    ...shell,
    child: {
      kind: "wait",
      pid: context.nextPid++,
      until: undefined,
      exitCode: 0,
      periodMillis: 1,
      since: now,
      isBusy: true,
      command: shell.voice.name,
    },
  };
}
