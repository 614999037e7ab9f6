import { edgesOf, isInAny, openToInternet, publicEdgesOf } from "../../../checks/network/address-edges.ts";
import { goal, prints } from "../../../checks/goals.ts";
import { dependingOn } from "../../../checks/network/routing-samples.ts";
import { blocksInPolicies, podsInPolicies } from "../../../checks/network/policy-peers.ts";
import { allowed, closed, peer } from "../../../checks/network/policies.ts";
import { allSucceed, curl, type TrafficCheck, times, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

/** The first Pod of worker-1. */
const GAME_POD_IP = "10.244.0.2";
const POD_CIDR = "10.244.0.0/16";
const GAME = [peer("default", "game")];
const clientTraffic = trafficOf(times(3, curl("http://203.0.113.130/")));

const arrivesFromClient: TrafficCheck = (sent) => {
  const sources = sent.map(({ packets }) => packets.findLast(({ flags }) => flags === "S")?.source);
  const other = sources.find((source) => source !== "198.51.100.23");
  return sources.includes(undefined) ? phrase("no-packets") : other && phrase("source", { address: other });
};

export const code: LabCode = {
  checks: {
    direct: goal(
      clientTraffic("direct", (sent) => {
        const targets = sent.map(({ packets }) => packets.find(({ isTranslated }) => isTranslated)?.destination ?? "");
        const other = targets.find((target) => target !== GAME_POD_IP);
        if (other === "") return phrase("no-target");
        return other && phrase("connection", { address: other });
      }),
      prints("direct/selector", ["kubectl get service game -o jsonpath={.spec.selector.app}"], /^game$/),
    ),
    client: goal(
      clientTraffic("client/source", arrivesFromClient),
      clientTraffic("client", allSucceed),
      openToInternet("client/anyone", "game"),
      dependingOn("client/anyone", (world, reason) =>
        allowed(reason, [publicEdgesOf(blocksInPolicies(world)), GAME], 80),
      ),
    ),
    isolated: goal(
      trafficOf([`kubectl exec neighbor -- nc -z -w 1 ${GAME_POD_IP} 80`])("isolated", ([sent]) =>
        sent?.isSuccess === true ? phrase("neighbor") : undefined,
      ),
      dependingOn("isolated", (world, reason) => {
        const addresses = edgesOf([POD_CIDR, ...blocksInPolicies(world)]).filter((address) =>
          isInAny([POD_CIDR], address),
        );
        return closed(reason, [[...addresses, ...podsInPolicies(world)], GAME]);
      }),
      dependingOn("isolated", (world, reason) =>
        closed(reason, [edgesOf([POD_CIDR, ...blocksInPolicies(world)]), GAME], ["TCP port 80"]),
      ),
    ),
  },
};
