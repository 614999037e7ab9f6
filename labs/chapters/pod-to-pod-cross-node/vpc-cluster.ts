import type { Topology } from "@workbook/engine";

/** Two EC2 instances of one type in a VPC, without a network add-on. */
export function vpcCluster(instanceType: string): Partial<Topology> {
  const labels = { "node.kubernetes.io/instance-type": instanceType };
  return {
    underlay: "vpc",
    nodes: ["worker-1", "worker-2"].map((name) => ({ name, labels, cni: "none", images: "all" })),
  };
}
