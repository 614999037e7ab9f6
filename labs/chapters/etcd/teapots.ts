// What the levels' checks share. Each level keeps the shop's stock in the key `teapots`.
import { type KeyCall, type KeyView, viewFacts, type World } from "@workbook/engine";
import { ruleFailure } from "../../checks/objects.ts";

export function stockIn(world: World): KeyView {
  return viewFacts.etcdKey(world, "teapots");
}

export function hasQuorumIn(world: World): boolean {
  return stockIn(world).members.some(({ hasQuorum }) => hasQuorum);
}

/** The learner's reads and writes, which follow those of the set-up. */
export function callsIn(world: World, setUpWrites = 1): readonly KeyCall[] {
  return stockIn(world).calls.slice(setUpWrites);
}

/** Fails unless a write has been confirmed since a member was last stopped or started. */
export function requireWrite(world: World, setUpWrites?: number): ReturnType<typeof ruleFailure> | undefined {
  const writes = callsIn(world, setUpWrites).filter(({ verb, isCurrent }) => verb !== "get" && isCurrent);
  if (writes.some(({ outcome }) => outcome === "confirmed")) return undefined;
  if (!hasQuorumIn(world)) return ruleFailure("no-quorum");
  return ruleFailure(writes.length === 0 ? "write" : "timed-out");
}

/** The confirmed writes after the set-up's one. Each comes with the stock that it has overwritten. */
export function salesIn(world: World): readonly (KeyCall & { readonly before: number })[] {
  const writes = stockIn(world).calls.filter(({ verb, outcome }) => verb !== "get" && outcome === "confirmed");
  return writes.slice(1).map((sale, index) => ({ ...sale, before: Number(writes[index]?.value) }));
}
