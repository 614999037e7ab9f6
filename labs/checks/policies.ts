// Conditions on what the NetworkPolicies allow. They cover every port and protocol, and Pods that the learner has not seen, without starting a Pod.
import { objectsIn, openPorts, type PolicyPeer, type World } from "@workbook/engine";
import { firstOf } from "./connections.ts";
import type { Condition } from "./goals.ts";
import { type Fact, type Phrase, phrase } from "../model/phrase.ts";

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
    const extra = ports.find((one) => !except.includes(spellingOf(one)));
    return extra && phrase("traffic-allowed", { ports: describePorts(extra) });
  });
}

/** A port is open from every source to every destination. */
export function allowed(reason: string, ends: Ends, port: number, protocol: "TCP" | "UDP" = "TCP"): Condition {
  return forPairs(reason, ends, (ports) =>
    ports.some((open) => open.protocol === protocol && open.first <= port && port <= open.last)
      ? undefined
      : phrase("traffic-blocked", { ports: describePorts({ protocol, first: port, last: port }) }),
  );
}

/** The first pair to whose open ports `find` objects. Its phrase also gets the facts `from` and `to`. */
export function forPairs(
  reason: string,
  [sources, targets]: Ends,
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

/** How `except` writes a port. A range has no spelling, so it cannot be excepted. */
function spellingOf({ protocol, first, last }: Ports[number]): string {
  return first === last ? [protocol, "port", first].join(" ") : "";
}

export function describePorts({ protocol, first, last }: Ports[number]): Fact {
  if (first === 0) return phrase("every-port", { protocol });
  return first === last
    ? phrase("one-port", { protocol, port: first })
    : phrase("port-range", { protocol, first, last });
}

export function describePeer(one: PolicyPeer): Fact {
  if (typeof one === "string") return one;
  const { namespace } = one;
  const labels = Object.entries(one.labels)
    .map((label) => label.join("="))
    .join(",");
  return labels === "" ? phrase("unlabeled-pod", { namespace }) : phrase("labeled-pod", { labels, namespace });
}
