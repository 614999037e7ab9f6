// A check's own `kubectl exec` or `kubectl logs` fails if the Pod is not running. That error is about a command that the
// learner never typed, so the message shows the state of the Pod instead.
import { type Api, objectAt, podStatusCell, requestsSince, type SentRequest, type World } from "@workbook/engine";
import { exec } from "../../checks/fork.ts";
import { missingObject } from "../../checks/goals.ts";
import type { Logged } from "../../checks/step-log.ts";
import type { Failure } from "../../model/lab.ts";
import { type Fact, phrase } from "../../model/phrase.ts";

const POD_ERRORS = [
  "container not found",
  "pod does not exist",
  "cannot exec into a container",
  "does not have a host assigned",
  "is waiting to start",
  "(NotFound): pods ",
];

/** kubectl waits for a Pod of the workload, and gives up with this error. */
const NO_POD_ERROR = "timed out waiting for the condition";

const POD_PATH = /^\/api\/v1\/namespaces\/([^/]+)\/pods\/([^/?]+)/;
const WORKLOAD =
  /\bkubectl\b[^|;&]*? (?:exec|logs) [^|;&]*?\b((?:deploy|sts|statefulset|ds|daemonset|job)\w*\/[\w.-]+)/;

export function withStoppedPod(failure: Failure, log: Logged<unknown>["log"]): Failure {
  const quoted = JSON.stringify(failure.facts);
  const error = [...POD_ERRORS, NO_POD_ERROR].find((text) => quoted.includes(text));
  if (error === undefined) return failure;
  for (const { from, frame } of log.toReversed()) {
    if (frame?.kind !== "command") continue;
    // The result is cached, so the command does not run again.
    const { stdout, stderr } = exec(from, frame.line);
    if (!`${stdout}${stderr}`.includes(error)) continue;
    const requests = requestsSince(from, frame.world);
    const state = error === NO_POD_ERROR ? emptyWorkloadIn(frame.line, requests) : stoppedPodIn(frame.world, requests);
    if (state !== undefined) return { ...failure, stoppedPod: { error, state } };
  }
  return failure;
}

function emptyWorkloadIn(line: string, requests: readonly SentRequest[]): Fact | undefined {
  // Other commands time out with the same words.
  if (requests.some(({ path }) => POD_PATH.test(path))) return undefined;
  const [, workload] = WORKLOAD.exec(line) ?? [];
  return workload === undefined ? undefined : phrase("workload-without-pod", { workload });
}

function stoppedPodIn(world: World, requests: readonly SentRequest[]): Fact | undefined {
  for (const { path, code } of requests.toReversed()) {
    const [, namespace, name] = POD_PATH.exec(path) ?? [];
    if (namespace === undefined || name === undefined) continue;
    const pod = objectAt(world, { plural: "pods", namespace, name }) as Api.Pod | undefined;
    if (pod === undefined) return missingObject(`pod/${name}`);
    const status = podStatusCell(pod);
    if (code >= 400 || status !== "Running") return phrase("container-not-running", { pod: name, status });
  }
  return undefined;
}
