// After kubernetes v1.36 pkg/kubelet/lifecycle/handlers.go; not modelled: the fallback from HTTPS to HTTP.
import type { Container, LifecycleHandler } from "../../../api/generated/types.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { JobResponse, JobRequest } from "../pod-worker/job.ts";
import type { ContainerEventFactory } from "../pod-worker/job-events.ts";
import { headersOf, pathOf, portOf, portProblem } from "../probes/check.ts";

/** How a hook failed. */
export interface HookFailure {
  readonly error: string;
  readonly output: string;
  /** The grace period expired first. The hook keeps running, and fails if its container exits before it finishes. */
  readonly isLate?: boolean;
}

export interface LifecycleHookTarget {
  readonly id: string;
  readonly ip: string;
  readonly container: Container;
  readonly event: ContainerEventFactory;
  readonly timeoutMillis: Millis | undefined;
}

/** Runs a lifecycle hook to its end; undefined when it succeeded. */
export function* runHook(
  hook: LifecycleHandler,
  target: LifecycleHookTarget,
): Generator<JobRequest, HookFailure | undefined, JobResponse> {
  if (hook.sleep !== undefined) {
    const millis = hook.sleep.seconds * 1000;
    yield { kind: "sleep", millis: Math.min(millis, target.timeoutMillis ?? millis) };
    return undefined;
  }
  if (hook.exec !== undefined) return yield* runExec(hook.exec.command ?? [], target);
  if (hook.httpGet === undefined) return { error: "invalid handler", output: "" };
  const problem = portProblem(target.container, hook.httpGet.port);
  if (problem !== undefined) return { error: problem, output: "" };
  const { host } = hook.httpGet;
  const path = pathOf(hook.httpGet);
  const port = portOf(target.container, hook.httpGet.port);
  const exchange = {
    kind: "http",
    port,
    path,
    ...headersOf(hook.httpGet),
    ...(host === undefined ? {} : { host }),
  } as const;
  const result = yield { kind: "http", ip: host ?? target.ip, exchange };
  if (result.kind !== "exchanged") return { error: "no answer", output: "" };
  // As in handlers.go, a response with any status counts as success. Only a failed connection is an error.
  if (result.answer.kind === "http") return undefined;
  const address = `${host ?? target.ip}:${port}`;
  const cause =
    result.answer.kind === "refused" ? `dial tcp ${address}: connect: connection refused` : "context deadline exceeded";
  return { error: `Get "http://${address}${path}": ${cause}`, output: "" };
}

function* runExec(
  command: readonly string[],
  target: LifecycleHookTarget,
): Generator<JobRequest, HookFailure | undefined, JobResponse> {
  const { timeoutMillis } = target;
  const request = {
    call: "ExecSync",
    container: target.id,
    command,
    isHook: true,
    ...(timeoutMillis === undefined ? {} : { timeoutMillis }),
  } as const;
  const result = yield { kind: "call", call: request };
  if (result.kind !== "reply") return { error: "no answer", output: "" };
  const { reply } = result;
  if (reply.kind === "error") return { error: reply.message, output: "", isLate: reply.reason === "DeadlineExceeded" };
  if (reply.kind !== "executed") return undefined;
  if (reply.gap !== undefined) {
    // This Event is not part of Kubernetes. The real hook's result is unknown, and a failure would blame the manifest.
    yield target.event("Warning", "HookNotSimulated", `${reply.gap}; the hook is assumed to succeed`);
    return undefined;
  }
  if (reply.exitCode === 0) return undefined;
  return {
    error: `command '${command.join(" ")}' exited with ${reply.exitCode}: ${reply.stderr}`,
    output: reply.stdout,
  };
}
