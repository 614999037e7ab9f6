// Programs that a node's shell has left running.
import { packetTools } from "../network-tools/tools.ts";
import type { TaskContext } from "../processes/task.ts";
import { netcatSocket } from "./sockets.ts";

/** Stops a background program. An unnamed network namespace is deleted with its last process. */
export function stopDetached(context: TaskContext, pid: number): boolean {
  const { detached = [], networks } = context;
  const index = detached.findIndex((program) => program.pid === pid);
  const [stopped] = index < 0 ? [] : detached.splice(index, 1);
  if (stopped === undefined) return false;
  if (stopped.bird !== undefined) packetTools.updateRoutes(context);
  if (stopped.command.split(" ")[0] === "dnsmasq" && networks !== undefined)
    packetTools.stopDnsmasq(networks.open(), stopped.space);
  const socket = netcatSocket(stopped.command);
  if (socket.port > 0 && networks !== undefined) packetTools.listen(networks.open(), stopped.space, socket);
  const isLast = detached.every(({ space }) => space !== stopped.space);
  if (isLast && stopped.space.includes("/unshare-") && networks !== undefined)
    packetTools.deleteNamespace(networks.open(), stopped.space);
  return true;
}

/** Routing daemons react when a line waits or ends. */
export function updateRoutes(context: TaskContext): void {
  if (context.detached?.some(({ bird }) => bird !== undefined) === true) packetTools.updateRoutes(context);
}
