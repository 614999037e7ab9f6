import { edgesOf, isInAny, sourceRangesOf } from "../../../checks/network/address-edges.ts";
import { type Condition, goal, prints } from "../../../checks/goals.ts";
import { type TrafficCheck, externalClientCommand, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const LOAD_BALANCER_IP = "203.0.113.10";
const ALLOWED = ["198.51.100.64", "198.51.100.127", "192.0.2.44"];
const DENIED = ["198.51.100.63", "198.51.100.128", "192.0.2.45", "192.0.2.43", "100.64.9.9"];

/** Connections from clients with these addresses, which must all reach the Pod or all fail. */
function connectionsFrom(addresses: readonly string[], to: string, areAllowed: boolean): (reason: string) => Condition {
  const condition = trafficOf(
    addresses.map((_, index) => `ssh worker-1 ip netns exec probe-${index} nc -z -w 1 ${to}`),
    addresses.map((address, index) => externalClientCommand(`probe-${index}`, address)),
  );
  const find: TrafficCheck = (sent) => {
    const wrong = sent.findIndex(
      ({ isSuccess, arrivals }) => (isSuccess && arrivals.at(-1)?.at === "admin") !== areAllowed,
    );
    return wrong < 0 ? undefined : describeMismatch(addresses[wrong] ?? "", areAllowed);
  };
  return (reason) => condition(reason, find);
}

function describeMismatch(address: string, isAllowed: boolean): Fact {
  return isAllowed ? phrase("refused", { address }) : phrase("admitted", { address });
}

const EXPECTED_RANGES = ["198.51.100.64/26", "192.0.2.44/32"];

/**
 * Compares the Service's source ranges with the expected ones at their edges, for either the allowed or the denied
 * addresses.
 */
function rangesMatch(reason: string, areAllowed: boolean): Condition {
  return {
    reason,
    inWorld: (world) => {
      const ranges = sourceRangesOf(world, "admin");
      const wrong = edgesOf([...EXPECTED_RANGES, ...ranges]).find(
        (address) =>
          isInAny(EXPECTED_RANGES, address) === areAllowed &&
          (ranges.length === 0 || isInAny(ranges, address)) !== areAllowed,
      );
      return wrong && describeMismatch(wrong, areAllowed);
    },
  };
}

export const code: LabCode = {
  checks: {
    denied: goal(connectionsFrom(DENIED, `${LOAD_BALANCER_IP} 80`, false)("denied"), rangesMatch("denied", false)),
    allowed: goal(
      connectionsFrom(ALLOWED, `${LOAD_BALANCER_IP} 80`, true)("allowed"),
      rangesMatch("allowed", true),
      prints("allowed/selector", ["kubectl get service admin -o jsonpath={.spec.selector.app}"], /^admin$/),
    ),
  },
};
