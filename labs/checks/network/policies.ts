// Conditions on what the NetworkPolicies allow. They cover every port and protocol, and Pods that the learner has not seen, without starting a Pod.
import { objectsIn, openPorts, type PolicyPeer, type World } from "@workbook/engine";
import { firstOf } from "./connections.ts";
import type { Condition } from "../goals.ts";
import { type Fact, type Phrase, phrase } from "../../model/phrase.ts";

/** A Pod in a namespace, with the label `app` or with other labels. Neither has to exist. */
export function peer(namespace: string, labels: string | Readonly<Record<string, string>>): PolicyPeer {
  return { namespace, labels: typeof labels === "string" ? { app: labels } : labels };
}

type PeerSets = readonly [from: readonly PolicyPeer[], to: readonly PolicyPeer[]];
type Ports = ReturnType<typeof openPorts>;

export const DNS_PORTS: readonly string[] = ["UDP port 53", "TCP port 53"];

/** No port is open from any source to any destination, except those listed, as in `TCP port 443`. */
export function closed(reason: string, ends: PeerSets, except: readonly string[] = []): Condition {
  return forPairs(reason, ends, (ports) => {
    const extra = ports.find((range) => !except.includes(formatSinglePort(range)));
    return extra && phrase("traffic-allowed", { ports: describePorts(extra) });
  });
}

/** A port is open from every source to every destination. */
export function allowed(reason: string, ends: PeerSets, port: number, protocol: "TCP" | "UDP" = "TCP"): Condition {
  return forPairs(reason, ends, (ports) =>
    ports.some((open) => open.protocol === protocol && open.first <= port && port <= open.last)
      ? undefined
      : phrase("traffic-blocked", { ports: describePorts({ protocol, first: port, last: port }) }),
  );
}

/**
 * Calls `find` with the open ports of each source and destination, and reports the first problem, with the facts `from`
 * and `to` added.
 */
export function forPairs(
  reason: string,
  [sources, targets]: PeerSets,
  find: (ports: Ports) => Phrase | undefined,
): Condition {
  const inWorld = (world: World): Fact | undefined => {
    const policies = objectsIn(world, { group: "networking.k8s.io", plural: "networkpolicies" });
    const objects = { policies, namespaces: objectsIn(world, { plural: "namespaces" }) };
    return firstOf(sources, (from) =>
      firstOf(targets, (to) => {
        const found = find(openPorts(objects, from, to));
        return found && { ...found, facts: { ...found.facts, from: describePeer(from), to: describePeer(to) } };
      }),
    );
  };
  return { reason, inWorld };
}

/** Formats a port in the notation of `except`. Returns "" for a range, so that a range is never an exception. */
function formatSinglePort({ protocol, first, last }: Ports[number]): string {
  return first === last ? [protocol, "port", first].join(" ") : "";
}

export function describePorts({ protocol, first, last }: Ports[number]): Fact {
  if (first === 0) return phrase("every-port", { protocol });
  return first === last
    ? phrase("one-port", { protocol, port: first })
    : phrase("port-range", { protocol, first, last });
}

export function describePeer(policyPeer: PolicyPeer): Fact {
  if (typeof policyPeer === "string") return policyPeer;
  const { namespace } = policyPeer;
  const labels = Object.entries(policyPeer.labels)
    .map((label) => label.join("="))
    .join(",");
  return labels === "" ? phrase("unlabeled-pod", { namespace }) : phrase("labeled-pod", { labels, namespace });
}
