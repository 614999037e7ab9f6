// The condition `policies`. A CIDR and `*` stand for one peer of each group that the policies could treat differently.
import type { PolicyPeer, World } from "@workbook/engine";
import type { Condition } from "../checks/goals.ts";
import { dependingOn } from "../checks/network/routing-samples.ts";
import { allowed, closed } from "../checks/network/policies.ts";
import { blocksInPolicies, everyPod, unrestricted } from "../checks/network/policy-peers.ts";
import { sampleAddresses } from "../checks/network/ranges.ts";
import type { ConditionSpec } from "./spec.ts";

export function policyCondition(spec: NonNullable<ConditionSpec["policies"]>, reason: string): Condition {
  const { from, to, without = [], open, protocol, except } = spec;
  return dependingOn(reason, (world) => {
    const expand = (peer: PolicyPeer): readonly PolicyPeer[] => membersOf(peer, without, world);
    const ends = [from.flatMap(expand), to.flatMap(expand)] as const;
    if (open === undefined) return closed(reason, ends, except);
    return open === "all" ? unrestricted(reason, ends) : allowed(reason, ends, open, protocol);
  });
}

function membersOf(peer: PolicyPeer, without: readonly PolicyPeer[], world: World): readonly PolicyPeer[] {
  if (peer === "*") return everyPod(world).filter((pod) => !without.some((excluded) => selects(excluded, pod)));
  if (typeof peer !== "string" || !peer.includes("/")) return [peer];
  return sampleAddresses(
    [peer],
    blocksInPolicies(world),
    without.filter((excluded) => typeof excluded === "string"),
  );
}

function selects(selector: PolicyPeer, pod: PolicyPeer): boolean {
  if (typeof selector === "string" || typeof pod === "string") return false;
  return (
    selector.namespace === pod.namespace &&
    Object.entries(selector.labels).every(([key, value]) => pod.labels[key] === value)
  );
}
