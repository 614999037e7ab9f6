import { lazy } from "react";

/** The component of each picture in src/worker/explorable/picture-sources.ts. */
export const PICTURES: Readonly<Record<string, unknown>> = {
  blocks: lazy(async () => ({ default: (await import("../blocks/blocks.tsx")).Blocks })),
  prefix: lazy(async () => ({ default: (await import("../blocks/prefix.tsx")).Prefix })),
  ranges: lazy(async () => ({ default: (await import("../blocks/ranges.tsx")).Ranges })),
  routes: lazy(async () => ({ default: (await import("../blocks/routes.tsx")).Routes })),
  cards: lazy(async () => ({ default: (await import("./cards.tsx")).Cards })),
  gates: lazy(async () => ({ default: (await import("../gates/gates.tsx")).Gates })),
  ingress: lazy(async () => ({ default: (await import("../journey/ingress.tsx")).Ingress })),
  journey: lazy(async () => ({ default: (await import("../network/inspectable-journey.tsx")).InspectableJourney })),
  lanes: lazy(async () => ({ default: (await import("../lanes/lanes.tsx")).Lanes })),
  lifelines: lazy(async () => ({ default: (await import("../lanes/lifelines.tsx")).Lifelines })),
  raft: lazy(async () => ({ default: (await import("../raft/raft.tsx")).Raft })),
  placement: lazy(async () => ({ default: (await import("../replicas/placement.tsx")).Placement })),
  replicas: lazy(async () => ({ default: (await import("../replicas/replicas.tsx")).Replicas })),
  relay: lazy(async () => ({ default: (await import("../relay/relay.tsx")).Relay })),
  linked: lazy(async () => ({ default: (await import("../linked/linked.tsx")).Linked })),
  sharing: lazy(async () => ({ default: (await import("./sharing.tsx")).Sharing })),
  spread: lazy(async () => ({ default: (await import("../spread/spread.tsx")).Spread })),
  terminal: lazy(async () => ({ default: (await import("./terminal.tsx")).Terminal })),
  wiring: lazy(async () => ({ default: (await import("./wiring.tsx")).Wiring })),
};
