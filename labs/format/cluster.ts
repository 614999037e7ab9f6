import { bareMachines, builtInKinds, kubeadmCluster, type NodeSpec, type Topology, workers } from "@workbook/engine";
import type { ClusterSettings, LabSpec } from "./spec.ts";

export function topologyOf(settings: ClusterSettings = {}): Topology {
  const { workers: count = 2, kubeadm = false, nodes = {}, ...fields } = settings;
  if (isList(nodes)) return { ...fields, nodes: nodes.map(withJoin) };
  const base = baseOf(kubeadm, count);
  return {
    ...base,
    ...fields,
    nodes: base.nodes.map((node) => {
      const overrides = withJoin(nodes[node.name] ?? {});
      return {
        ...node,
        ...overrides,
        ...(overrides.labels === undefined ? {} : { labels: { ...node.labels, ...overrides.labels } }),
      };
    }),
    ...(base.addOns === undefined ? {} : { addOns: [...new Set([...base.addOns, ...(fields.addOns ?? [])])] }),
  };
}

/** A machine with `needs` is not fully installed, so it joins the cluster later. */
function withJoin<Node extends Partial<NodeSpec>>(node: Node): Node {
  return node.needs === undefined ? node : { ...node, joins: "later" };
}

function baseOf(kubeadm: boolean | string, workerCount: number): Topology {
  if (kubeadm === false) return workers(workerCount);
  if (kubeadm === "bare") return bareMachines(workerCount + 1);
  return kubeadmCluster(workerCount + 1, kubeadm === true ? undefined : kubeadm);
}

/** The clients that a condition or a picture may name. The cluster's flows also run while the learner types. */
export function clientNamesOf({ traffic = [], cluster }: Pick<LabSpec, "traffic" | "cluster">): readonly string[] {
  return [...traffic, ...(cluster?.flows ?? [])].map(({ name }) => name);
}

export function isList(nodes: ClusterSettings["nodes"]): nodes is readonly NodeSpec[] {
  return Array.isArray(nodes);
}

export interface Resource {
  readonly group: string;
  readonly plural: string;
  /** Undefined for a custom resource, whose scope only the running cluster knows. */
  readonly namespaced?: boolean;
}

/** A resource type as kubectl accepts it: `deploy`, `Deployment`, `deployments.apps`, or `PLURAL.GROUP` for a custom resource. */
export function resourceNamed(name: string): Resource | undefined {
  const [word, ...rest] = name.toLowerCase().split(".");
  const group = rest.join(".");
  const builtIn = builtInKinds.find(
    (kind) =>
      (group === "" || kind.group === group) &&
      [kind.plural, kind.kind.toLowerCase(), ...kind.shortNames].includes(word),
  );
  return builtIn ?? (rest.length < 2 ? undefined : { group, plural: word });
}
