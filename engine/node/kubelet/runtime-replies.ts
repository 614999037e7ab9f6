// Routes replies from the container runtime, and expired timers, to the code that waits for them.
import type { Answer as ExchangeAnswer } from "../../network/stack/exchange.ts";
import { get, remove, set } from "../../foundations/kernel/sorted-map.ts";
import type { CriReply } from "../container-runtime/cri.ts";
import type { JobResponse } from "./pod-worker/job.ts";
import { resumeKill, areKillsDone } from "./pod-worker/kill.ts";
import { recordContainer, recordSandbox } from "./pleg.ts";
import { addPulledImage, receiveImages } from "./node/images.ts";
import { pollNetworkStatus, receiveNetwork } from "./node/network.ts";
import { evictionManager } from "./eviction/manager.ts";
import { sendForwardResponse } from "./server/port-forward.ts";
import { endPull } from "./images/pulls.ts";
import { recover } from "./recover.ts";
import { finishStream } from "./server/server.ts";
import { sendStatsSummary } from "./server/summary.ts";
import { callRuntime } from "./send.ts";
import type { KubeletTurn } from "./state.ts";
import { resumeJob } from "./pod-worker/worker.ts";

type Reply = CriReply | { readonly kind: "exchanged"; readonly answer: ExchangeAnswer };

/** Records the sandbox or container in a reply, then dispatches on the call's purpose. */
export function handleRuntimeReply(turn: KubeletTurn, id: number, reply: Reply): void {
  const purpose = get(turn.state.calls, id);
  if (purpose === undefined) return;
  turn.state = { ...turn.state, calls: remove(turn.state.calls, id) };
  if (reply.kind === "sandbox") recordSandbox(turn, reply.sandbox);
  if (reply.kind === "container") recordContainer(turn, reply.container);
  switch (purpose.kind) {
    case "none":
      return;
    case "forward":
      if (reply.kind === "exchanged") sendForwardResponse(turn, purpose, reply.answer);
      return;
    case "list":
      if (reply.kind === "list") recover(turn, reply);
      return;
    case "load":
    case "load-after-collection":
      if (purpose.kind === "load-after-collection") callRuntime(turn, { kind: "status" }, { call: "Status" });
      if (reply.kind === "load")
        evictionManager.receiveLoad(turn, reply.load, purpose.kind === "load-after-collection");
      return;
    case "limits":
      if (reply.kind === "load") evictionManager.enforceLimits(turn, purpose.uid, reply.load);
      return;
    case "summary":
      if (reply.kind === "load") sendStatsSummary(turn, purpose, reply.load);
      return;
    case "status":
      // Applies the network status immediately, so that the first node status includes it.
      if (reply.kind === "status") {
        receiveImages(turn, reply.images);
        receiveNetwork(turn, reply.networkProblem);
        pollNetworkStatus(turn);
      }
      return;
    case "visitor":
      if (reply.kind !== "exchanged") finishStream(turn, purpose.visitor, reply);
      return;
    case "job":
      handleJobReply(turn, purpose, reply);
  }
}

function handleJobReply(
  turn: KubeletTurn,
  purpose: { readonly uid: string; readonly branch?: number },
  reply: Reply,
): void {
  const { uid, branch } = purpose;
  if (reply.kind === "pulled") addPulledImage(turn, reply.image);
  const waitedMillis =
    branch === undefined && (reply.kind === "pulled" || reply.kind === "error") ? endPull(turn, uid) : undefined;
  const answer: JobResponse =
    reply.kind === "exchanged"
      ? { kind: "exchanged", answer: reply.answer }
      : { kind: "reply", reply, at: turn.now, ...(waitedMillis === undefined ? {} : { waitedMillis }) };
  if (get(turn.state.workers, uid)?.job === undefined) return;
  if (branch === undefined) resumeJob(turn, uid, [answer]);
  else if (resumeKill(turn, uid, branch, answer)) resumeJob(turn, uid, [{ kind: "done", at: turn.now }]);
}

/** Resumes a job, or one of its container kills, after a sleep. */
export function wakeJob(turn: KubeletTurn, uid: string, branch: number | undefined): void {
  const worker = get(turn.state.workers, uid);
  if (worker?.job === undefined) return;
  const done: JobResponse = { kind: "done", at: turn.now };
  if (branch === undefined) resumeJob(turn, uid, [done]);
  else if (resumeKill(turn, uid, branch, done)) resumeJob(turn, uid, [done]);
}

/** Stops a sidecar from waiting for other containers to exit, because its grace period has run out. */
export function endSidecarWait(turn: KubeletTurn, uid: string, branch: number): void {
  const worker = get(turn.state.workers, uid);
  if (worker?.job === undefined) return;
  const kills = worker.kills.map((kill, index) => (index === branch ? { ...kill, waitsFor: [] } : kill));
  turn.state = { ...turn.state, workers: set(turn.state.workers, uid, { ...worker, kills }) };
  if (resumeKill(turn, uid, branch, { kind: "done", at: turn.now }) && areKillsDone(turn, uid))
    resumeJob(turn, uid, [{ kind: "done", at: turn.now }]);
}
