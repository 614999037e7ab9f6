import { endSidecarWait, wakeJob } from "./runtime-replies.ts";
import { failLostRequests } from "./api-responses.ts";
import { deleteOrphans } from "./static-pods/mirror-pods.ts";
import { evictionManager } from "./eviction/manager.ts";
import { advanceShutdown } from "./node/shutdown.ts";
import { pollNetworkStatus } from "./node/network.ts";
import { register, renewLease, reportNode, scheduleNodeStatus } from "./node/node.ts";
import { wakeProbe } from "./probes/manager.ts";
import { callRuntime } from "./send.ts";
import { sendLogLines } from "./server/server.ts";
import type { KubeletTurn } from "./state.ts";
import { deleteFinished, writeStatus } from "./status/manager.ts";
import { relistAndSync, updateWorker } from "./pod-worker/worker.ts";
import { readManifests } from "./static-pods/manifests.ts";

/** Handles an expired timer. Its key is the timer's name followed by arguments, such as `kill <uid> <index>`. */
export function handleWake(turn: KubeletTurn, key: string, relist: (turn: KubeletTurn) => void): void {
  const space = key.indexOf(" ");
  const timer = space < 0 ? key : key.slice(0, space);
  const rest = key.slice(space + 1);
  const [uid, branch] = rest.split(" ");
  switch (timer) {
    case "relist":
      relist(turn);
      return;
    case "look":
      relistAndSync(turn, uid);
      return;
    case "work":
      updateWorker(turn, uid);
      return;
    case "job":
      wakeJob(turn, uid, undefined);
      return;
    case "kill":
      wakeJob(turn, uid, Number(branch));
      return;
    case "turn":
      endSidecarWait(turn, uid, Number(branch));
      return;
    case "probe":
      wakeProbe(turn, rest);
      return;
    case "follow":
      sendLogLines(turn, { kind: "logged", id: Number(rest), lines: [], isOver: false });
      return;
    case "status":
      writeStatus(turn, uid);
      deleteFinished(turn, uid);
      return;
    case "evict":
      callRuntime(turn, { kind: "limits", uid }, { call: "NodeLoad" });
      return;
    case "deadline":
      updateWorker(turn, uid);
      return;
    case "start-up":
      register(turn);
      callRuntime(turn, { kind: "list" }, { call: "List" });
      return;
    case "shutdown":
      advanceShutdown(turn);
      return;
    case "pressure":
      evictionManager.beginRound(turn);
      return;
    case "runtime":
      scheduleNodeStatus(turn);
      return;
    case "network":
      pollNetworkStatus(turn);
      return;
    case "lost":
      failLostRequests(turn);
      return;
    case "housekeeping":
      deleteOrphans(turn);
      return;
    case "file-check":
      readManifests(turn);
      return;
    case "lease":
      renewLease(turn);
      return;
    case "node":
      if (turn.state.node.isRegistered) reportNode(turn);
      else register(turn);
      return;
    default:
  }
}
