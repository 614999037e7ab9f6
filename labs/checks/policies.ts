// Conditions on what the NetworkPolicies allow. They cover every port and protocol, and Pods that the learner has not seen, without starting a Pod.
import { objectsIn, openPorts, type PolicyPeer, type World } from "@workbook/engine";
import { firstOf } from "./connections.ts";
import type { Condition } from "./goals.ts";

/** A Pod in a namespace, with the label `app` or with other labels. Neither has to exist. */
export function peer(namespace: string, labels: string | Readonly<Record<string, string>>): PolicyPeer {
  return { namespace, labels: typeof labels === "string" ? { app: labels } : labels };
}

type Ends = readonly [from: readonly PolicyPeer[], to: readonly PolicyPeer[]];
type Ports = ReturnType<typeof openPorts>;

export const DNS_PORTS: readonly string[] = ["UDP port 53", "TCP port 53"];

/** No port is open from any source to any destination, except those listed, as in `TCP port 443`. */
export function closed(reason: string, ends: Ends, except: readonly string[] = []): Condition {
  return forPairs(reason, ends, (ports) => {
    const extra = ports.map(describePorts).find((one) => !except.includes(one));
    return extra && `is allowed on ${extra}`;
  });
}

/** A TCP port is open from every source to every destination. */
export function allowed(reason: string, ends: Ends, port: number): Condition {
  return forPairs(reason, ends, (ports) =>
    ports.some(({ protocol, first, last }) => protocol === "TCP" && first <= port && port <= last)
      ? undefined
      : `is blocked on TCP port ${port}`,
  );
}

function forPairs(reason: string, [sources, targets]: Ends, find: (ports: Ports) => string | undefined): Condition {
  const inWorld = (world: World): string | undefined => {
    const policies = objectsIn(world, { group: "networking.k8s.io", plural: "networkpolicies" });
    const objects = { policies, namespaces: objectsIn(world, { plural: "namespaces" }) };
    return firstOf(sources, (from) =>
      firstOf(targets, (to) => {
        const found = find(openPorts(objects, from, to));
        return found && `traffic from ${describePeer(from)} to ${describePeer(to)} ${found}`;
      }),
    );
  };
  return { reason, inWorld };
}

function describePorts({ protocol, first, last }: Ports[number]): string {
  if (first === 0) return `every ${protocol} port`;
  return first === last ? `${protocol} port ${first}` : `${protocol} ports ${first}-${last}`;
}

function describePeer(one: PolicyPeer): string {
  if (typeof one === "string") return one;
  const [label] = Object.entries(one.labels);
  return `a Pod ${label === undefined ? "without labels" : `labeled ${label.join("=")}`} in ${one.namespace}`;
}
