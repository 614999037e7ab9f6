import type { NetworkPolicy, Pod } from "../../api/generated/types.ts";
import { keyOf, type KubernetesObject } from "../../api/object.ts";
import { get, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { contains, parseCidr, parseIpv4 } from "../../network/stack/address.ts";
import type { Block, Direction, PortRange } from "../../network/stack/packet-filter.ts";
import { compilePacketFilter } from "./policy-rules.ts";

/** A Pod that need not exist, or an address outside the cluster. */
export type PolicyPeer =
  | string
  | {
      readonly namespace: string;
      readonly labels: Readonly<Record<string, string>>;
      readonly ip?: string;
    };

interface Objects {
  readonly policies: readonly unknown[];
  readonly namespaces: readonly KubernetesObject[];
}

const EVERY_PORT = (["TCP", "UDP", "SCTP"] as const).map((protocol) => ({ protocol, first: 0, last: 65_535 }));

/**
 * Returns the destination ports that the policies allow from one peer to another, using the same rules as the nodes.
 */
export function openPorts({ policies, namespaces }: Objects, from: PolicyPeer, to: PolicyPeer): readonly PortRange[] {
  const source = podOf(from, "source", "10.244.0.253");
  const target = podOf(to, "target", "10.244.0.252");
  const pods = [source, target].filter((peer) => typeof peer !== "string");
  const impliedNamespaces = pods.map(({ metadata: { namespace: name = "" } }) => ({
    metadata: { name, labels: { "kubernetes.io/metadata.name": name } },
  }));
  const { endpoints } = compilePacketFilter({
    policies: byKey(policies as readonly NetworkPolicy[]),
    pods: byKey(pods),
    namespaces: byKey<KubernetesObject>([...impliedNamespaces, ...namespaces]),
  });
  const allowedPorts = (subject: Pod | string, direction: Direction, other: Pod | string): readonly PortRange[] => {
    const isolation = typeof subject === "string" ? undefined : get(endpoints, keyOf(subject))?.[direction];
    const address = typeof other === "string" ? other : (other.status.podIP ?? "");
    return (isolation?.rules ?? [{ policy: "" }])
      .filter(({ peers }) => peers?.some((block) => covers(block, address)) ?? true)
      .flatMap(({ ports }) => ports ?? EVERY_PORT);
  };
  const incoming = allowedPorts(target, "ingress", source);
  return allowedPorts(source, "egress", target).flatMap((egress) =>
    incoming.flatMap((ingress) => overlapOf(egress, ingress)),
  );
}

function podOf(peer: PolicyPeer, name: string, podIP: string): Pod | string {
  return typeof peer === "string"
    ? peer
    : { metadata: { ...peer, name }, spec: { containers: [] }, status: { podIP: peer.ip ?? podIP } };
}

function byKey<Kind extends KubernetesObject>(objects: readonly Kind[]): SortedMap<string, Kind> {
  return objects.reduce<SortedMap<string, Kind>>((map, object) => set(map, keyOf(object), object), null);
}

function covers({ cidr, except = [] }: Block, address: string): boolean {
  const isIn = (text: string): boolean => {
    const block = parseCidr(text);
    const ip = parseIpv4(address);
    return block !== undefined && ip !== undefined && contains(block, ip);
  };
  return isIn(cidr) && !except.some(isIn);
}

function overlapOf(one: PortRange, other: PortRange): readonly PortRange[] {
  const first = Math.max(one.first, other.first);
  const last = Math.min(one.last, other.last);
  return one.protocol === other.protocol && first <= last ? [{ protocol: one.protocol, first, last }] : [];
}
