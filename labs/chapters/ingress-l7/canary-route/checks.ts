import { objectsIn, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/network/connections.ts";
import { fork } from "../../../checks/fork.ts";
import { type Condition, goal, valuesAt } from "../../../checks/goals.ts";
import {
  describeRequest,
  curlOptionsOf,
  type SampleRequest,
  requestsFor,
} from "../../../checks/network/routing-samples.ts";
import { memoizeByWorld } from "../../../checks/network/pings.ts";
import { curl, reach, times, trafficOf } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { ADDRESS, requestViaIngress } from "../ingress-cluster.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const TESTER = "X-Tester: yes";

function curlShop(path: string, ...headers: readonly string[]): string {
  return curl(`http://${ADDRESS}${path}`, "Host: shop.example", ...headers);
}

/** Returns the rules that split traffic: each one's route, its index `at`, and the canary's share. */
function splitsIn(world: World): readonly { readonly route: string; readonly at: number; readonly share: number }[] {
  const routes = objectsIn(world, { group: "gateway.networking.k8s.io", plural: "httproutes" });
  return routes.flatMap((route) =>
    valuesAt(route, "spec.rules.*").flatMap((rule, at) => {
      const backends = valuesAt(rule, "backendRefs.*") as readonly {
        readonly name: string;
        readonly weight?: number;
      }[];
      const totalWeight = (refs: typeof backends): number => refs.reduce((total, { weight = 1 }) => total + weight, 0);
      const share = totalWeight(backends.filter(({ name }) => name === "canary")) / totalWeight(backends);
      return share > 0 && share < 1 ? [{ route: route.metadata.name, at, share }] : [];
    }),
  );
}

/** A sample of requests cannot tell 25 % from 30 %, so the weights are read from the rules. */
const canaryGetsQuarter: Condition = {
  reason: "split/weights",
  inWorld: (world) => {
    const shares = splitsIn(world).map(({ share }) => share);
    return shares.length > 0 && shares.every((share) => share === 0.25)
      ? undefined
      : phrase("share", { percent: Math.trunc(100 * (shares.find((share) => share !== 0.25) ?? 0)) });
  },
};

/** A pseudo-backend that means "the weighted rule". */
const SPLIT = "split";

/**
 * A fork in which the weighted rules name a missing Service. They then respond with 500, so one request shows which
 * rule matched.
 */
const withBrokenSplits = memoizeByWorld((world) => {
  const patches = splitsIn(world).map(({ route, at }) => {
    const patch = [{ op: "replace", path: `/spec/rules/${at}/backendRefs`, value: [{ name: "missing", port: 1 }] }];
    return `kubectl patch httproute ${route} --type=json -p '${JSON.stringify(patch)}'`;
  });
  return fork(world, [...patches, "sleep 1"]).world;
});

function expectedTarget({ path, headers }: SampleRequest): string {
  if (/^\/checkout(?:$|[/?])/.test(path)) return "stable";
  return headers.some((header) => header.toLowerCase() === TESTER.toLowerCase()) ? "canary" : SPLIT;
}

/** Every request that the task sends to this target gets there. */
function routesTo(reason: string, target: string): Condition {
  const known = {
    hosts: ["shop.example"],
    paths: ["/", "/checkout", "/checkout/pay", "/items/checkout"],
    header: TESTER,
  };
  const inWorld = (world: World): Fact | undefined => {
    const requests = requestsFor(world, known).filter(
      (probe) => probe.host === "shop.example" && expectedTarget(probe) === target,
    );
    return firstOf(requests, (probe) => {
      const { status, text } = requestViaIngress(
        withBrokenSplits(world),
        `http://${probe.host}${probe.path}`,
        curlOptionsOf(probe),
      );
      const found = { 200: text, 500: SPLIT }[status];
      if (found === target) return undefined;
      const description = describeRequest(probe);
      if (found === undefined) return phrase("to-status", { request: description, status });
      return found === SPLIT
        ? phrase("to-weights", { request: description })
        : phrase("to-backend", { request: description, backend: found });
    });
  };
  return { reason, inWorld };
}

export const code: LabCode = {
  checks: {
    split: goal(
      canaryGetsQuarter,
      trafficOf(times(24, curlShop("/checkouts", "X-Tester: no")))("split", reach({ stable: "some", canary: "some" })),
      routesTo("split", SPLIT),
    ),
    testers: goal(routesTo("testers", "canary")),
    checkout: goal({ ...canaryGetsQuarter, reason: "checkout/release" }, routesTo("checkout", "stable")),
  },
};
