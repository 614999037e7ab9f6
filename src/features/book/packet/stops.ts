export interface Stop {
  readonly id: "container" | "pod" | "node" | "service" | "out" | "in";
  /** The explorable whose preview it shows. */
  readonly figure: string;
  /** As `PAGE#ANCHOR`. The anchor is empty for a whole chapter. */
  readonly section: string;
  readonly lab: string;
  /** The chapters that go further from here. */
  readonly further: readonly string[];
}

/** The route of "The life of a packet". */
export const STOPS: readonly Stop[] = [
  {
    id: "container",
    figure: "whose-localhost",
    section: "pod-to-pod-same-node#a-network-namespace-is-a-private-network-stack",
    lab: "pods/call-the-baker",
    further: [],
  },
  {
    id: "pod",
    figure: "who-hears-a-ping",
    section: "pod-to-pod-same-node#veth-pairs-and-bridges",
    lab: "pod-to-pod-same-node/repair-the-bridge",
    further: ["cni"],
  },
  {
    id: "node",
    figure: "route-or-tunnel",
    section: "pod-to-pod-cross-node#",
    lab: "pod-to-pod-cross-node/one-way",
    further: [],
  },
  {
    id: "service",
    figure: "where-the-address-changes",
    section: "pod-to-service#",
    lab: "pod-to-service/service-by-hand",
    further: ["kube-proxy", "dns"],
  },
  {
    id: "out",
    figure: "which-source",
    section: "egress#",
    lab: "egress/masquerade-by-hand",
    further: [],
  },
  {
    id: "in",
    figure: "cluster-or-local",
    section: "ingress-l4#",
    lab: "ingress-l4/still-pending",
    further: ["ingress-l7", "data-center", "glossary"],
  },
];
