// After kubernetes v1.36 pkg/kubelet/kubelet.go SyncPod, pkg/kubelet/kuberuntime/kuberuntime_manager.go SyncPod; not modelled: cgroups.
import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { limitsOf } from "../containers/config.ts";
import { printDuration } from "../../../foundations/formats/time.ts";
import { type CriReply, type SandboxView, type VolumeContent, holdsNetwork } from "../../container-runtime/cri.ts";
import { type PodActions, computeActions, type ContainerToKill } from "./actions.ts";
import type { JobResponse, JobRequest, JobInput, JobScript, KillCommand } from "./job.ts";
import { reconcileMirror } from "../static-pods/mirror-pods.ts";
import { mountVolumes, refreshVolumes, rewriteVolumes } from "../volumes/mount.ts";
import { containerNamed, formatPod } from "../pod-spec.ts";
import { sandboxConfigOf } from "../containers/sandbox-config.ts";
import { completedMessage } from "./resize-rules.ts";
import { type ContainerStartResult, startContainer } from "../containers/start.ts";
import { killCommands, probeGrace, stopSandboxes } from "./termination.ts";
import { networkSyncError } from "../node/network.ts";
import { podEvent } from "./job-events.ts";
import type { PodRuntime } from "../pod-runtime.ts";

/** Brings the Pod's volumes, sandbox and containers in line with its spec. */
export function* syncPod(input: JobInput): JobScript {
  const networkError = networkSyncError(input);
  if (networkError !== undefined) {
    yield podEvent(input.pod, "Warning", "NetworkNotReady", networkError);
    return { kind: "transient" };
  }
  yield* reconcileMirror(input);
  const volumes = input.mounted ?? (yield* mountVolumes(input));
  if (volumes === undefined) return { kind: "failed", backOffUntil: undefined };
  yield { kind: "probes" };
  const actions = computeActions(input);
  if (input.mounted !== undefined && !actions.killsPod) yield* refreshVolumes(input, actions.sandbox);
  if (input.mounted === undefined && !actions.killsPod) yield* rewriteVolumes(input, actions.sandbox, volumes);
  const outcome = yield* executeActions(input, actions, volumes);
  return outcome.failed
    ? { kind: "failed", backOffUntil: outcome.backOffUntil }
    : { kind: "done", hasActed: outcome.hasActed };
}

interface Outcome {
  readonly failed: boolean;
  readonly hasActed: boolean;
  readonly backOffUntil: number | undefined;
}

const FAILED: Outcome = { failed: true, hasActed: true, backOffUntil: undefined };

type Steps<Result> = Generator<JobRequest, Result, JobResponse>;

function* executeActions(input: JobInput, actions: PodActions, volumes: readonly VolumeContent[]): Steps<Outcome> {
  const { pod, runtime } = input;
  const isRecreated = actions.newSandbox !== undefined && actions.sandbox !== undefined;
  if (isRecreated)
    yield podEvent(pod, "Normal", "SandboxChanged", "Pod sandbox changed, it will be killed and re-created.");
  let hasActed = false;
  if (actions.killsPod) {
    const killed = yield* killAll(input, runtime, actions);
    if (killed.failed || actions.newSandbox === undefined) return killed;
  }
  if (actions.restartsAll) {
    const orders = killCommands(pod, runtime, 0).map((order) => ({ ...order, message: "killing" }));
    if (orders.length > 0) yield { kind: "kill", orders };
    yield { kind: "remove-all" };
    return { failed: false, hasActed: true, backOffUntil: undefined };
  }
  for (const container of actions.updates) {
    hasActed = true;
    yield* updateResources(pod, runtime, container);
  }
  for (const kill of actions.kills) {
    hasActed = true;
    yield { kind: "kill", orders: [killCommandOf(pod, kill)] };
  }
  let { sandbox } = actions;
  if (actions.newSandbox !== undefined) {
    const created = yield* createSandbox(input, actions.newSandbox, volumes);
    if (created === undefined) return FAILED;
    sandbox = created;
    hasActed = true;
  }
  if (sandbox === undefined) return { failed: false, hasActed, backOffUntil: undefined };
  const outcome = yield* startAll(input, runtime, { actions, sandbox, hasActed });
  const isResized = actions.updates.length > 0 || actions.kills.some((kill) => kill.cause === "resize");
  if (isResized && !outcome.failed) yield podEvent(pod, "Normal", "ResizeCompleted", completedMessage(pod));
  return outcome;
}

/** Resizes a running container. */
function* updateResources(pod: Pod, runtime: PodRuntime, container: Container): Steps<void> {
  const view = runtime.containers.find((it) => it.name === container.name);
  const { memoryLimitBytes, cpuLimitMilli } = limitsOf(pod, container);
  if (view !== undefined)
    yield {
      kind: "call",
      call: { call: "UpdateContainerResources", container: view.id, memoryLimitBytes, cpuLimitMilli },
    };
  yield { kind: "actuated", name: container.name };
}

/** Stops every container and the sandbox. */
function* killAll(input: JobInput, runtime: PodRuntime, actions: PodActions): Steps<Outcome> {
  const orders = killCommands(input.pod, runtime, undefined);
  if (orders.length > 0) yield { kind: "kill", orders };
  const ready = runtime.sandboxes.filter(
    (sandbox) => holdsNetwork(sandbox) || (actions.newSandbox !== undefined && orders.length > 0),
  );
  const failed = (yield* stopSandboxes(ready)) !== undefined;
  return { failed, hasActed: orders.length > 0 || ready.length > 0, backOffUntil: undefined };
}

function killCommandOf(pod: Pod, kill: ContainerToKill): KillCommand {
  return {
    container: kill.view.id,
    name: kill.container.name,
    message: kill.message,
    graceSeconds: probeGrace(pod, kill),
    after: [],
  };
}

function* createSandbox(
  input: JobInput,
  attempt: number,
  volumes: readonly VolumeContent[],
): Steps<SandboxView | undefined> {
  const runtime = yield* runtimeHandlerOf(input.pod);
  if (runtime.kind === "missing") {
    const message = `Failed to create pod sandbox: failed to get sandbox runtime: runtimeclass.node.k8s.io "${runtime.name}" not found`;
    yield podEvent(input.pod, "Warning", "FailedCreatePodSandBox", message);
    return undefined;
  }
  const config = sandboxConfigOf(input, { attempt, volumes, runtimeHandler: runtime.handler });
  const response = yield { kind: "call", call: { call: "RunPodSandbox", config } };
  const reply = replyOf(response);
  if (reply?.kind === "error") {
    yield podEvent(input.pod, "Warning", "FailedCreatePodSandBox", `Failed to create pod sandbox: ${reply.message}`);
    return undefined;
  }
  if (reply?.kind !== "sandbox") return undefined;
  yield { kind: "sandbox-ready" };
  return reply.sandbox;
}

type RuntimeHandler =
  | { readonly kind: "handler"; readonly handler: string | undefined }
  | { readonly kind: "missing"; readonly name: string };

/** The handler that the pod's RuntimeClass names. Source: pkg/kubelet/runtimeclass LookupRuntimeHandler. */
function* runtimeHandlerOf(pod: Pod): Steps<RuntimeHandler> {
  const name = pod.spec.runtimeClassName ?? "";
  if (name === "") return { kind: "handler", handler: undefined };
  const response = yield { kind: "config", key: `runtimeclasses//${name}` };
  const found = (response.kind === "object" ? response.object : null) as { readonly handler?: string } | null;
  return found === null ? { kind: "missing", name } : { kind: "handler", handler: found.handler };
}

export function replyOf(response: JobResponse): CriReply | undefined {
  return response.kind === "reply" ? response.reply : undefined;
}

interface StartOptions {
  readonly actions: PodActions;
  readonly sandbox: SandboxView;
  readonly hasActed: boolean;
}

function* startAll(input: JobInput, runtime: PodRuntime, options: StartOptions): Steps<Outcome> {
  const { actions, sandbox } = options;
  let { hasActed } = options;
  let hasFailed = false;
  let backOffUntil: number | undefined = Number.POSITIVE_INFINITY;
  const recordResult = (attempt: ContainerStartResult): void => {
    if (attempt.kind === "started") hasActed = true;
    else hasFailed = true;
    if (attempt.kind === "backing-off" && backOffUntil !== undefined)
      backOffUntil = Math.min(backOffUntil, attempt.until);
    if (attempt.kind === "failed") backOffUntil = undefined;
  };
  const result = (): Outcome => ({
    failed: hasFailed,
    hasActed,
    backOffUntil: hasFailed && backOffUntil !== Number.POSITIVE_INFINITY ? backOffUntil : undefined,
  });
  for (const container of actions.ephemeralStarts)
    recordResult(yield* startWithBackOff(input, runtime, { container, sandbox }));
  for (const container of actions.initStarts) {
    const outcome = yield* startWithBackOff(input, runtime, { container, sandbox });
    recordResult(outcome);
    if (outcome.kind !== "started" && container.restartPolicy !== "Always") return result();
  }
  for (const container of actions.starts) recordResult(yield* startWithBackOff(input, runtime, { container, sandbox }));
  return result();
}

/** Starts a container unless its back-off forbids it. Source: doBackOff. */
function* startWithBackOff(
  input: JobInput,
  runtime: PodRuntime,
  start: { readonly container: Container; readonly sandbox: SandboxView },
): Steps<ContainerStartResult> {
  const { pod } = input;
  const { container } = start;
  const dead = runtime.containers.find((view) => view.name === container.name && view.state === "exited");
  if (dead !== undefined) {
    const key = `${pod.metadata.uid} ${container.name}`;
    const response = yield { kind: "crash-back-off", key, since: dead.finishedAt ?? dead.createdAt };
    if (response.kind === "back-off" && response.millis !== undefined)
      return yield* reportBackOff(pod, container, { millis: response.millis, until: response.until });
  }
  return yield* startContainer(input, runtime, start);
}

function* reportBackOff(
  pod: Pod,
  container: Container,
  backOff: { readonly millis: number; readonly until: number },
): Steps<ContainerStartResult> {
  const text = `Back-off restarting failed container ${container.name} in pod ${formatPod(pod)}`;
  yield {
    kind: "event",
    note: {
      object: { ...pod, kind: "Pod", apiVersion: "v1" },
      type: "Warning",
      reason: "BackOff",
      message: text,
      fieldPath: fieldPathOf(pod, container),
    },
  };
  const message = `back-off ${printDuration(backOff.millis)} restarting failed container=${container.name} pod=${formatPod(pod)}`;
  yield { kind: "reason", name: container.name, reason: { reason: "CrashLoopBackOff", message } };
  return { kind: "backing-off", until: backOff.until };
}

function fieldPathOf(pod: Pod, container: Container): string {
  return containerNamed(pod, container.name)?.fieldPath ?? "";
}
