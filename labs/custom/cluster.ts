import { builtInKinds, kubeadmCluster, type Topology, workers } from "@workbook/engine";
import type { ClusterSettings } from "./spec.ts";

export function topologyOf(settings: ClusterSettings = {}): Topology {
  const { workers: count = 2, nodes = {}, addOns = [], networkPolicies = true, loadBalancers, outside } = settings;
  const base = settings.kubeadm === true ? kubeadmCluster(count + 1) : workers(count);
  return {
    nodes: base.nodes.map((node) => {
      const own = nodes[node.name];
      return own === undefined ? node : { ...node, ...own, labels: { ...node.labels, ...own.labels } };
    }),
    addOns: [...new Set([...(base.addOns ?? []), ...addOns])],
    policies: networkPolicies ? "enforced" : "ignored",
    ...(loadBalancers === undefined ? {} : { loadBalancers }),
    ...(outside === undefined ? {} : { outside }),
  };
}

export interface Resource {
  readonly group: string;
  readonly plural: string;
  /** Undefined for a custom resource, whose scope only the running cluster knows. */
  readonly namespaced?: boolean;
}

/** A resource type as kubectl accepts it: `deploy`, `Deployment`, `deployments.apps`, or `PLURAL.GROUP` for a custom resource. */
export function resourceNamed(name: string): Resource | undefined {
  const [word = "", ...rest] = name.toLowerCase().split(".");
  const group = rest.join(".");
  const builtIn = builtInKinds.find(
    (kind) =>
      (group === "" || kind.group === group) &&
      [kind.plural, kind.kind.toLowerCase(), ...kind.shortNames].includes(word),
  );
  return builtIn ?? (rest.length < 2 ? undefined : { group, plural: word });
}
