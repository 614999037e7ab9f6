// After kubernetes v1.36 staging/src/k8s.io/component-helpers/resource/helpers.go PodRequests, PodLimits.
import type { Container, PodStatus, ResourceRequirements } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { addQuantities, compareQuantities, formatQuantity, quantityOf, wholeValue } from "../../../api/quantity.ts";
import { initContainersOf, isSidecar } from "../pod-spec.ts";
import type { Allocation } from "../pod-worker/resize-rules.ts";

type Amounts = Readonly<Record<string, string>>;

/**
 * Returns the Pod-level resources for the status, summed over the containers. After the Pending phase, the kubelet
 * reads CPU and the memory limit back from the cgroup, and keeps the previous memory request.
 * Source: kubelet_pods.go convertToAPIPodLevelResourcesStatus; test/parity/data/kubelet/27-in-place-resize and
 * 40-emptydir-limit-eviction-long.
 */
export function podResources(
  pod: Pod,
  { allocated, actuated }: { readonly allocated: Allocation; readonly actuated: Allocation },
  cgroup: { readonly previous: ResourceRequirements | undefined; readonly unlimited: string | undefined },
): Pick<PodStatus, "allocatedResources" | "resources"> {
  const requests = podTotal(pod, (container) => (allocated[container.name] ?? container.resources)?.requests);
  const actualOf = (container: Container): ResourceRequirements =>
    actuated[container.name] ?? container.resources ?? {};
  const totals = {
    limits: podTotal(pod, (container) => actualOf(container).limits),
    requests: podTotal(pod, (container) => actualOf(container).requests),
  };
  const reported = (pod.status.phase ?? "Pending") !== "Pending" ? readBack(pod, totals, cgroup) : totals;
  return {
    ...(isEmpty(requests) ? {} : { allocatedResources: requests }),
    resources: {
      ...(isEmpty(reported.limits) ? {} : { limits: reported.limits }),
      ...(isEmpty(reported.requests) ? {} : { requests: reported.requests }),
    },
  };
}

/**
 * The Pod's cgroup has a memory limit only if every container has one. Source: pkg/kubelet/cm/helpers_linux.go
 * ResourceConfigForPod.
 */
export function memoryLimitOf(pod: Pod): { readonly memoryLimitBytes?: number } {
  const containers = [...initContainersOf(pod), ...pod.spec.containers];
  if (containers.some((it) => it.resources?.limits?.["memory"] === undefined)) return {};
  return { memoryLimitBytes: wholeValue(podTotal(pod, (it) => it.resources?.limits)["memory"] ?? "0") };
}

interface Totals {
  readonly limits: Amounts;
  readonly requests: Amounts;
}

function readBack(
  pod: Pod,
  { limits, requests }: Totals,
  { previous, unlimited }: Parameters<typeof podResources>[2],
): Totals {
  const memory = previous?.requests?.["memory"] ?? requests["memory"];
  const isUnlimited = pod.spec.containers.some((container) => container.resources?.limits?.["memory"] === undefined);
  return {
    limits: {
      ...pick(limits, ["cpu", "memory"]),
      ...(isUnlimited && unlimited !== undefined ? { memory: unlimited } : {}),
    },
    requests: { ...pick(requests, ["cpu"]), ...(memory === undefined ? {} : { memory }) },
  };
}

function pick(amounts: Amounts, names: readonly string[]): Amounts {
  return Object.fromEntries(Object.entries(amounts).filter(([name]) => names.includes(name)));
}

function isEmpty(amounts: Amounts): boolean {
  return Object.keys(amounts).length === 0;
}

/**
 * Returns the larger of the containers' and sidecars' sum and the peak during init, which includes the sidecars started
 * so far.
 */
function podTotal(pod: Pod, amountsOf: (container: Container) => Amounts | undefined): Amounts {
  let sidecars: Amounts = {};
  let init: Amounts = {};
  for (const container of initContainersOf(pod)) {
    const amounts = amountsOf(container) ?? {};
    if (isSidecar(container)) sidecars = addAmounts(sidecars, amounts);
    init = maxAmounts(init, isSidecar(container) ? sidecars : addAmounts(sidecars, amounts));
  }
  const main = pod.spec.containers.reduce(
    (total, container) => addAmounts(total, amountsOf(container) ?? {}),
    sidecars,
  );
  return maxAmounts(main, init);
}

function addAmounts(left: Amounts, right: Amounts): Amounts {
  return mergeAmounts(left, right, (a, b) => formatQuantity(addQuantities(quantityOf(a), quantityOf(b))));
}

function maxAmounts(left: Amounts, right: Amounts): Amounts {
  return mergeAmounts(left, right, (a, b) => (compareQuantities(quantityOf(a), quantityOf(b)) >= 0 ? a : b));
}

function mergeAmounts(left: Amounts, right: Amounts, combine: (left: string, right: string) => string): Amounts {
  if (isEmpty(left) || isEmpty(right)) return isEmpty(left) ? right : left;
  const result: Record<string, string> = { ...left };
  for (const [name, amount] of Object.entries(right)) {
    const old = result[name];
    result[name] = old === undefined ? amount : combine(old, amount);
  }
  return result;
}
