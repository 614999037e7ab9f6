// The timer with which a Redis replica follows its leader while no client asks it: see replication.ts.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { TaskContext } from "../../os/processes/task.ts";

export const REPLICA_KEY = "redis-replica ";

export function nextSyncIn({ client, now }: TaskContext, millis: Millis): void {
  client?.orders.push({ kind: "wake", key: REPLICA_KEY + client.container, at: now + millis });
}
