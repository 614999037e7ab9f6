// After kubernetes v1.36 pkg/kubelet/kubelet.go SyncTerminatingPod, kuberuntime_container.go killContainer, kuberuntime_termination_order.go.
import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { ContainerToKill } from "./actions.ts";
import { GRACE_SECONDS_MIN } from "../constants.ts";
import { runHook } from "../containers/hooks.ts";
import type { JobResponse, JobRequest, JobInput, JobScript, KillInput, KillCommand, WaitForContainers } from "./job.ts";
import { containerNamed, initContainersOf, isSidecar } from "../pod-spec.ts";
import { containerEvents, gracePeriodOf, podEvent } from "./job-events.ts";
import type { PodRuntime } from "../pod-runtime.ts";
import { holdsNetwork, type SandboxView } from "../../container-runtime/cri.ts";

/** Returns the grace period for a kill. A failed probe may override the Pod's. */
export function probeGrace(pod: Pod, kill: ContainerToKill): number {
  if (pod.metadata.deletionGracePeriodSeconds !== undefined) return pod.metadata.deletionGracePeriodSeconds;
  let probe: Container["livenessProbe"];
  if (kill.cause === "liveness") probe = kill.container.livenessProbe;
  else if (kill.cause === "startup") probe = kill.container.startupProbe;
  return probe?.terminationGracePeriodSeconds ?? gracePeriodOf(pod);
}

/** Returns a kill for each running container. Sidecars stop after all other containers, in reverse order. */
export function killCommands(pod: Pod, runtime: PodRuntime, graceSeconds: number | undefined): readonly KillCommand[] {
  const running = runtime.containers.filter((view) => view.state === "running");
  const names = new Set(running.map((view) => view.name));
  const sidecars = initContainersOf(pod)
    .filter(isSidecar)
    .map((container) => container.name);
  const others = [...names].filter((name) => !sidecars.includes(name));
  return running.map((view) => {
    const index = sidecars.indexOf(view.name);
    const after = index < 0 ? [] : [...others, ...sidecars.slice(index + 1).filter((name) => names.has(name))];
    return {
      container: view.id,
      name: view.name,
      message: "",
      graceSeconds: graceSeconds ?? gracePeriodOf(pod),
      after,
    };
  });
}

/** Stops every container, then the sandbox. The worker generates the final status after this job. */
export function* terminatePod(input: JobInput): JobScript {
  const orders = killCommands(input.pod, input.runtime, input.graceSeconds);
  if (orders.length > 0) yield { kind: "kill", orders };
  const problem = yield* stopSandboxes(input.runtime.sandboxes.filter(holdsNetwork));
  if (problem === undefined) return { kind: "done", hasActed: true };
  const failure = `failed to "KillPodSandbox" for "${input.pod.metadata.uid}" with KillPodSandboxError: ${JSON.stringify(problem)}`;
  yield podEvent(input.pod, "Warning", "FailedKillPod", `error killing pod: ${failure}`);
  return { kind: "failed", backOffUntil: undefined };
}

/** Returns the runtime's error, if any. */
export function* stopSandboxes(
  sandboxes: readonly SandboxView[],
): Generator<JobRequest, string | undefined, JobResponse> {
  for (const { id } of sandboxes) {
    const response = yield { kind: "call", call: { call: "StopPodSandbox", sandbox: id } };
    if (response.kind === "reply" && response.reply.kind === "error") return response.reply.message;
  }
  return undefined;
}

/** Cleans up after a terminated Pod. Removing its volumes and cgroups takes no time here. */
export function* finishPod(input: JobInput): JobScript {
  yield { kind: "reason", name: input.pod.metadata.name, reason: undefined };
  return { kind: "done", hasActed: true };
}

/**
 * Stops one container: records an Event, runs the preStop hook, waits for the containers in `after`, then calls
 * StopContainer with the remaining grace period.
 */
export function* killContainer(input: KillInput): Generator<JobRequest | WaitForContainers, undefined, JobResponse> {
  const { pod, order } = input;
  const found = containerNamed(pod, order.name);
  const container: Container = found?.container ?? { name: order.name };
  const event = containerEvents(pod, container);
  yield event("Normal", "Killing", order.message === "" ? `Stopping container ${order.name}` : order.message);
  let graceSeconds = order.graceSeconds;
  const hook = container.lifecycle?.preStop;
  if (hook !== undefined && graceSeconds > 0) {
    const failure = yield* runHook(hook, {
      id: order.container,
      ip: input.ip,
      container,
      event,
      timeoutMillis: graceSeconds * 1000,
    });
    if (failure !== undefined && failure.isLate !== true)
      yield event("Warning", "FailedPreStopHook", "PreStopHook failed");
    graceSeconds -= yield* elapsedSeconds(input.beganAt);
  }
  if (order.after.length > 0 && graceSeconds > 0) {
    const from = yield* elapsedMillis(0);
    yield { kind: "wait-turn", names: order.after, millis: graceSeconds * 1000 };
    graceSeconds -= yield* elapsedSeconds(from);
  }
  const graceMillis = Math.max(graceSeconds, GRACE_SECONDS_MIN) * 1000;
  const stopped = yield { kind: "call", call: { call: "StopContainer", container: order.container, graceMillis } };
  // A late hook keeps running, and fails when its container exits. Source: kuberuntime_container.go executePreStopHook.
  if (stopped.kind === "reply" && stopped.reply.kind === "container" && stopped.reply.hasCutCommand === true)
    yield event("Warning", "FailedPreStopHook", "PreStopHook failed");
  return undefined;
}

function* elapsedMillis(since: Millis): Generator<JobRequest, Millis, JobResponse> {
  const response = yield { kind: "now" };
  return response.kind === "done" ? response.at - since : 0;
}

function* elapsedSeconds(since: Millis): Generator<JobRequest, number, JobResponse> {
  return Math.floor((yield* elapsedMillis(since)) / 1000);
}
