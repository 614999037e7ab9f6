import type { Millis, Outcome } from "../../../foundations/kernel/process.ts";
import { inContainer } from "../../container-runtime/run.ts";
import { serversOf } from "../../os/connections/servers-in.ts";
import { exited } from "../../os/processes/task.ts";
import { type Container, type RuntimeState, withContainer, withLog } from "../../state.ts";
import { applications } from "../web/index.ts";

/** Runs when the timer of replica-timer.ts goes off. */
export function takeReplicaTurn(state: RuntimeState, container: Container, now: Millis): Outcome<RuntimeState> {
  const database = serversOf(container).find(({ program }) => program.name === "redis-server")?.program.database;
  if (database === undefined) return { state, effects: [] };
  const result = inContainer(state, container, now, (context) => {
    Object.assign(context.networks ?? {}, { isTraced: false });
    applications.syncReplica(database, context);
    return exited(0, 0);
  });
  return { state: withContainer(result.state, withLog(result.container, result.context.log)), effects: [] };
}
