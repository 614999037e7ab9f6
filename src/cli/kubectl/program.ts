import { runAsProcess } from "../process.ts";
import { reportError } from "../output/report-error.ts";
import { runKubectl } from "./run-kubectl.ts";

/**
 * Whether this small program has handled the command. The full program, which includes the engine, handles `--help`,
 * `--lang` and commands without a server.
 */
export const isDone: boolean = await runAsProcess(async ([, ...args], terminal) => {
  if (/^(?:--help|-h|--lang(?:=.*)?)$/.test(args[0] ?? "")) return undefined;
  try {
    return await runKubectl(args, terminal);
  } catch (error) {
    return reportError(error, terminal);
  }
});
