import { type Fault, type Millis, recoveryOf, type Topology, trace, trafficOf, type World } from "@workbook/engine";
import { MINUTE, SECOND } from "../../authoring/small-world.ts";
import { advance, inject } from "../../checks/unrecorded.ts";

/** A failover drill: city A loses power, and the operators bring the service up in city B. */

export const CITY_B = "city-b";
const DATABASE = "orders";
export const SHOP_DNS_NAME = "shop.example";

/** The replication lag. Source: the task. */
const LAG_MILLIS: Millis = 8 * SECOND;

export const twoCities: Topology = {
  nodes: [{ name: "a-1" }],
  clusters: [{ name: CITY_B, nodes: [{ name: "b-1" }] }],
  sites: [
    { name: "centre-1", city: "a", hosts: ["control-plane", "a-1", "db-a"] },
    { name: "centre-3", city: "b", hosts: [`${CITY_B}-control-plane`, "b-1", "db-b", "laptop"] },
  ],
  links: [{ between: ["centre-1", "centre-3"], roundTripMillis: 30 }],
  databases: [
    { name: DATABASE, primary: "db-a", replica: "db-b", mode: "async", writeEveryMillis: 1000, lagMillis: LAG_MILLIS },
  ],
  names: [{ name: SHOP_DNS_NAME, ttlSeconds: 60 }],
};

export const OUTAGE_AT_MILLIS: Millis = 30 * SECOND;
export const OUTAGE: Fault = { kind: "crash-city", city: "a" };
export const PROMOTE: Fault = { kind: "promote-database", name: DATABASE };

export function pointDnsAt(cluster?: string): Fault {
  const to = { service: "shop", ...(cluster === undefined ? {} : { cluster }) };
  return { kind: "point-name", name: SHOP_DNS_NAME, to };
}

const CUSTOMER = "customer";

/** A client that caches each DNS answer for its full TTL. Starting it just before the outage gives the worst case. */
export function customerTraffic(): Fault {
  const exchange = { kind: "http", port: 80, path: "/" } as const;
  return { kind: "traffic", client: { name: CUSTOMER, to: { name: SHOP_DNS_NAME }, exchange, ratePerSecond: 10 } };
}

/** Whole seconds from the customer's first failure to the last. */
export function downSeconds(world: World): number {
  const { firstFailureAt = 0, lastFailureAt = 0 } = trafficOf(world, CUSTOMER) ?? {};
  return Math.ceil((lastFailureAt - firstFailureAt) / SECOND);
}

/** Returns the seconds of acknowledged orders that the replica lacks. */
export function lostSeconds(world: World): number {
  return (recoveryOf(world, DATABASE)?.pointMillis ?? Number.NaN) / SECOND;
}

export type RunbookStep = "fence" | "promote" | "switch";

interface RunbookResult {
  /** The number of orders that only the old primary has. */
  readonly splitOrders: number;
  /** Whether DNS was switched before any database accepted orders. */
  readonly isReadOnly: boolean;
}

interface DrillState {
  readonly world: World;
  readonly isFenced: boolean;
  readonly isReadOnly: boolean;
}

/** Runs the steps in order. Unless it is fenced, city A regains power at the worst moment: just after the promotion. */
export function runRunbook(before: World, steps: readonly RunbookStep[]): RunbookResult {
  const afterOutage = advance(inject(advance(before, { for: OUTAGE_AT_MILLIS }), OUTAGE), { for: MINUTE });
  const drill = steps.reduce(applyStep, { world: afterOutage, isFenced: false, isReadOnly: false });
  return { splitOrders: recoveryOf(drill.world, DATABASE)?.splitWrites ?? 0, isReadOnly: drill.isReadOnly };
}

function applyStep(drill: DrillState, step: RunbookStep): DrillState {
  const { world, isFenced } = drill;
  switch (step) {
    case "fence":
      // Fencing keeps city A powered off, and shuts down whatever had already come back.
      return { ...drill, world: advance(inject(world, OUTAGE), { for: MINUTE }), isFenced: true };
    case "promote": {
      const promoted = inject(world, PROMOTE);
      const next = isFenced ? promoted : inject(promoted, { kind: "boot-city", city: "a" });
      return { ...drill, world: advance(next, { for: MINUTE }) };
    }
    case "switch": {
      const next = advance(inject(world, pointDnsAt(CITY_B)), { for: MINUTE });
      const acceptsOrders = trace(next, world.simulation.trace?.line.id ?? 0).some(
        ({ reason }) => reason === "DatabaseAcknowledged",
      );
      return { ...drill, world: next, isReadOnly: !acceptsOrders };
    }
  }
}
