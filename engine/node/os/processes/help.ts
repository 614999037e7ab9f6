// `--help` in containers and on nodes.
import { mayAskForHelp } from "../../../foundations/posix/usage/help-request.ts";
import { helpFor } from "../../../foundations/posix/usage/help.ts";
import { stdoutResult } from "../../../foundations/posix/tool.ts";
import { isDebian } from "../../applications/images/layer.ts";
import { isProgramPath, isSimulatedProgram } from "../applets/applets.ts";
import type { AppletResult } from "./applet-call.ts";
import type { TaskContext } from "./task.ts";

/** Undefined unless the words ask a simulated program for its help. */
export function helpIn(words: readonly string[], context: TaskContext): AppletResult | undefined {
  if (!mayAskForHelp(words)) return undefined;
  const [path = ""] = words;
  const name = path.slice(path.lastIndexOf("/") + 1);
  // On a node, ssh opens the editors.
  const isEditor = context.programs !== undefined && ["vi", "vim", "nano"].includes(name);
  if (!isProgramPath(path) || !(isEditor || isSimulatedProgram(name, context))) return undefined;
  const scratch: TaskContext = { ...context, session: undefined, routes: undefined, stdin: "", log: [], gaps: [] };
  const text = helpFor(words, {
    dialect: isDebian(context.disk.layer) ? "gnu" : "busybox",
    tryOut: (trial) => context.tools.launch(trial, 0, scratch),
  });
  return text === undefined ? undefined : stdoutResult(text);
}
