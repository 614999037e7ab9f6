// After kubernetes v1.36 pkg/kubelet/prober/results, pkg/kubelet/status/status_manager.go SetContainerReadiness, SetContainerStartup.
import type { ContainerStatus, PodStatus } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import { drawId } from "../../../foundations/kernel/prng.ts";
import { get, set } from "../../../foundations/kernel/sorted-map.ts";
import { execFailure } from "../../container-runtime/exec-failure.ts";
import { conditionsOf, withTransitionTimes } from "../status/conditions.ts";
import type { ProbeResult } from "../pod-runtime.ts";
import type { ProbeOutcome } from "./check.ts";
import type { ProbeType, KubeletTurn } from "../state.ts";
import { externalConditions } from "../status/status.ts";
import { cacheStatus } from "../status/manager.ts";

interface Report {
  readonly uid: string;
  readonly containerId: string;
  readonly type: ProbeType;
  readonly result: ProbeResult;
}

/** Stores a probe's result. A change updates the Pod's status immediately and queues a sync. */
export function reportResult(turn: KubeletTurn, { uid, containerId, type, result }: Report): void {
  const key = `${type} ${containerId}`;
  if (get(turn.state.results, key) === result) return;
  turn.state = { ...turn.state, results: set(turn.state.results, key, result) };
  noteResult(turn, { uid, containerId, type, result });
  if (type === "liveness") {
    if (result === "failure") turn.syncs.push(uid);
    return;
  }
  const isSuccess = result === "success";
  updateContainerStatus(turn, uid, containerId, type === "readiness" ? { ready: isSuccess } : { started: isSuccess });
  turn.syncs.push(uid);
}

/** Adds a changed result to the trace. */
function noteResult(turn: KubeletTurn, { uid, containerId, type, result }: Report): void {
  const { namespace = "", name = "" } = get(turn.state.statuses, uid)?.pod.metadata ?? {};
  const facts = { probe: type, result, container: containerId };
  turn.effects.push({
    kind: "note",
    note: { reason: "ProbeResultChanged", object: { kind: "Pod", namespace, name, uid }, facts },
  });
}

function updateContainerStatus(
  turn: KubeletTurn,
  uid: string,
  containerId: string,
  change: Partial<ContainerStatus>,
): void {
  const entry = get(turn.state.statuses, uid);
  if (entry === undefined) return;
  const { pod, status } = entry;
  const applyChange = (list: readonly ContainerStatus[] | undefined): readonly ContainerStatus[] =>
    (list ?? []).map((it) => (it.containerID === `containerd://${containerId}` ? { ...it, ...change } : it));
  const edited = {
    ...status,
    containerStatuses: applyChange(status.containerStatuses),
    ...(status.initContainerStatuses === undefined
      ? {}
      : { initContainerStatuses: applyChange(status.initContainerStatuses) }),
  };
  cacheStatus(turn, pod, change.ready === undefined ? edited : withReadiness(turn, pod, edited));
}

function withReadiness(turn: KubeletTurn, pod: Pod, status: PodStatus): PodStatus {
  const conditions = status.conditions ?? [];
  const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const hasReadySandbox = conditions.some((it) => it.type === "PodReadyToStartContainers" && it.status === "True");
  const computed = conditionsOf({
    pod,
    statuses,
    phase: status.phase ?? "",
    hasReadySandbox,
    others: externalConditions(conditions),
  });
  const date = rfc3339(turn.state.epochMillis + turn.now);
  const readiness = computed.filter((it) => it.type === "Ready" || it.type === "ContainersReady");
  const fresh = withTransitionTimes(readiness, conditions, { date, generation: pod.metadata.generation });
  return { ...status, conditions: conditions.map((old) => fresh.find((it) => it.type === old.type) ?? old) };
}

export function execProblem(turn: KubeletTurn, { execProblem: problem }: ProbeOutcome): string {
  if (problem === undefined) return "";
  const { value: id, prng } = drawId(turn.state.prng);
  turn.state = { ...turn.state, prng };
  return execFailure(id, problem);
}
