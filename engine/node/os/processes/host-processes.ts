// The node's processes, as a container with `hostPID` sees them.
import type { Millis, Surveyed } from "../../../foundations/kernel/process.ts";
import { awaitReply } from "../../queries.ts";
import type { Container, RuntimeState } from "../../state.ts";
import { pidAt, processesOf } from "../system/processes.ts";
import { ownProcesses, type VisibleProcess } from "./process-table.ts";
import type { ListedProcess } from "./task.ts";

export function hostProcesses(state: RuntimeState, now: Millis): readonly (VisibleProcess & ListedProcess)[] {
  const { neighbours = [] } = awaitReply(state, { kind: "survey" }).message as Partial<Surveyed>;
  return processesOf(state, neighbours, now).flatMap((process) => {
    const { pid, parent, command, name, user, startedAt, cpuMilli, memoryBytes, within } = process;
    // `ownPid` is its PID inside its container. The node's own processes have neither.
    const container = within?.container;
    const ownPid = within?.ownPid ?? 0;
    if (container !== undefined && hasEnded(container, ownPid, now)) return [];
    const uid = user === "root" ? 0 : Number(user);
    const host = { name, container: container?.view.id, ownPid };
    return [{ pid, parent, command, uid, startedAt, cpuMilli, memoryBytes, container, ownPid, host }];
  });
}

/** A process that waits, such as `sleep 5`, can still be in its container's table when its time is up. */
function hasEnded(container: Container, ownPid: number, now: Millis): boolean {
  const until = ownProcesses(container).find(({ pid }) => pid === ownPid)?.until;
  return until !== undefined && until <= now;
}

/** The PID of the container's main process on the node. During its first step, it is not in the node's list yet. */
export function hostMainPid(state: RuntimeState, { view }: Container, now: Millis): number {
  const processes = hostProcesses(state, now);
  const main = processes.find(({ container, ownPid }) => container?.view.id === view.id && ownPid === 1);
  return main?.pid ?? pidAt(now, new Set(processes.map(({ pid }) => pid)));
}
