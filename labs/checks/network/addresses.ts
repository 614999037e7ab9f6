// The addresses that a cluster has assigned, read from its objects.
import { objectAt, objectsIn, type World } from "@workbook/engine";

interface ObjectWithAddresses {
  readonly metadata: { readonly name?: string };
  readonly spec?: { readonly clusterIP?: string; readonly ports?: readonly { readonly nodePort?: number }[] };
  readonly status?: {
    readonly podIP?: string;
    readonly addresses?: readonly { readonly address?: string }[];
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] };
  };
}

export function podIp(world: World, name: string): string {
  const pod = objectAt(world, { plural: "pods", namespace: "default", name }) as ObjectWithAddresses | undefined;
  return pod?.status?.podIP ?? "";
}

/** The name of the node that has this address. */
export function nodeWithIp(world: World, ip: string): string | undefined {
  const nodes = objectsIn(world, { plural: "nodes" }) as readonly ObjectWithAddresses[];
  return nodes.find(({ status }) => status?.addresses?.[0]?.address === ip)?.metadata.name;
}

export function serviceAddresses(
  world: World,
  name: string,
  namespace = "default",
): { readonly clusterIp: string; readonly externalIp: string; readonly nodePort: number } {
  const { spec, status } = (objectAt(world, { plural: "services", namespace, name }) ??
    {}) as Partial<ObjectWithAddresses>;
  return {
    clusterIp: spec?.clusterIP ?? "",
    externalIp: status?.loadBalancer?.ingress?.[0]?.ip ?? "",
    nodePort: spec?.ports?.[0]?.nodePort ?? 0,
  };
}
