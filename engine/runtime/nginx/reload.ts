// What HUP makes of a running nginx. Source: nginx.org, Controlling nginx. Not modelled: its notices, and ports that another container has.
import type { Context, ServerTask } from "../processes/task.ts";
import { configuredNginx } from "./configure.ts";
import { nginxLine } from "./error-log.ts";
import { recordGapsIn } from "../processes/output.ts";

/** It reads its files again, and goes on with those of before where the new ones are wrong. */
export function reloaded(server: ServerTask, context: Context): ServerTask {
  const configured = configuredNginx(context.servers["nginx"] ?? server.program, context);
  if (!("problem" in configured)) {
    for (const text of configured.program.logLines.filter((line) => line.startsWith("workbook:"))) {
      context.log.push({ at: context.now, stream: "stderr", text });
      recordGapsIn(context, `nginx: ${text}`);
    }
    return { ...server, reloads: (server.reloads ?? 0) + 1, program: configured.program, pools: {}, names: [] };
  }
  const { problem, place } = configured;
  const text = nginxLine("emerg", `${problem} in ${place.path}:${place.line}`, server.pid, context);
  context.log.push({ at: context.now, stream: "stderr", text });
  recordGapsIn(context, `nginx: ${problem}`);
  return server;
}
