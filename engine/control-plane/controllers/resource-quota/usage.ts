// After kubernetes v1.36 pkg/quota/v1/evaluator/core pods.go, services.go, persistent_volume_claims.go and generic/evaluator.go.
import type { PersistentVolumeClaim, Pod, Service } from "../../../api/generated/stored.ts";
import type { StoredObject } from "../../../api/object.ts";
import { podAmounts } from "../../../api/pod-amounts.ts";
import { addQuantities, formatQuantity, type Quantity, quantityOf, ZERO_QUANTITY } from "../../../api/quantity.ts";
import { isTerminal } from "../library/pods.ts";

export type Amounts = Readonly<Record<string, string>>;

/** What one object uses of each resource that a quota may name. */
export function usageOf(kind: string, object: StoredObject): Amounts {
  if (kind === "Pod") return podUsage(object as Pod);
  if (kind === "Service") return serviceUsage(object as Service);
  if (kind === "PersistentVolumeClaim") return claimUsage(object as PersistentVolumeClaim);
  return {};
}

type OptionalAmounts = Readonly<Record<string, string>> | undefined;

function podUsage(pod: Pod): Amounts {
  if (isTerminal(pod)) return {};
  const used: Record<string, string> = { pods: "1" };
  for (const [name, quantity] of Object.entries(podAmounts(pod, "requests"))) {
    const amount = formatQuantity(quantity);
    used[`requests.${name}`] = amount;
    if (name === "cpu" || name === "memory" || name === "ephemeral-storage") used[name] = amount;
  }
  for (const [name, amount] of Object.entries(podAmounts(pod, "limits")))
    used[`limits.${name}`] = formatQuantity(amount);
  return used;
}

function serviceUsage({ spec }: Service): Amounts {
  const ports = (spec.ports ?? []).length;
  const hasNodePorts =
    spec.type === "NodePort" || (spec.type === "LoadBalancer" && spec.allocateLoadBalancerNodePorts !== false);
  return {
    services: "1",
    "services.nodeports": String(hasNodePorts ? ports : 0),
    "services.loadbalancers": spec.type === "LoadBalancer" ? "1" : "0",
  };
}

function claimUsage({ spec }: PersistentVolumeClaim): Amounts {
  const storage = spec.resources?.requests?.["storage"] ?? "0";
  const { storageClassName } = spec;
  const classUsage =
    storageClassName === undefined
      ? {}
      : {
          [`${storageClassName}.storageclass.storage.k8s.io/requests.storage`]: storage,
          [`${storageClassName}.storageclass.storage.k8s.io/persistentvolumeclaims`]: "1",
        };
  return { persistentvolumeclaims: "1", "requests.storage": storage, ...classUsage };
}

export function addAmounts(one: Amounts, other: OptionalAmounts): Amounts {
  const sum: Record<string, string> = { ...one };
  for (const [name, amount] of Object.entries(other ?? {})) {
    sum[name] = formatQuantity(addQuantities(quantityFor(sum[name]), quantityOf(amount)));
  }
  return sum;
}

function quantityFor(text: string | undefined): Quantity {
  return text === undefined ? ZERO_QUANTITY : quantityOf(text);
}
