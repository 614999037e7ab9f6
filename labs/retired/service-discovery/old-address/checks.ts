import { objectAt, objectsIn, trace, type World } from "@workbook/engine";
import { observe, rows, succeeded } from "../../../authoring/steps.ts";
import { fork } from "../../../checks/fork.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { type Condition, firstUnmet, valuesAt } from "../../../checks/goals.ts";
import { backendOf, times, trafficOf, backendName } from "../../../checks/network/test-traffic.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt, SECOND } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { getsResponse } from "../../../chapters/service-discovery/response.ts";
import { CLIENTS } from "./clients.ts";
import { phrase } from "../../../model/phrase.ts";
import type { Failure } from "../../../model/lab.ts";

/** The old address, as the clients still have it. */
const OLD_ADDRESS = "10.96.12.34";

/** Several calls, because a Service could have another Pod beside those of the Deployment. */
const RESPONSES_COME_FROM_WEB = trafficOf(
  times(4, `kubectl exec till -- sh -c 'curl -s -m 2 http://$WEB_SERVICE_HOST'`),
)(
  "old-clients/other-pod",
  (sent) =>
    sent
      .map(backendOf)
      .filter((name) => !/^web-\w+-\w{5}$/.test(name))
      .map(backendName)[0],
);

/** A Service that selects by `app` alone finds every new Pod, so only other selectors are tested with a rollout. */
const WORKS_AFTER_ROLLOUT: Condition = {
  reason: "old-clients/rollout",
  inWorld: (world) => {
    const service = objectsIn(world, { plural: "services" }).find(
      (candidate) => valuesAt(candidate, "spec.clusterIP")[0] === OLD_ADDRESS,
    );
    if (JSON.stringify(valuesAt(service, "spec.selector")) === '[{"app":"web"}]') return undefined;
    const rollout = ["kubectl rollout restart deployment web", { waitMillis: 40 * SECOND }];
    return getsResponse(fork(world, rollout).world, "till", "$WEB_SERVICE_HOST") ? undefined : phrase("no-response");
  },
};

const RUNS: readonly Run[] = [
  ...rows("clients", CLIENTS, (steps) => steps),
  {
    steps: [
      `kubectl patch service web -p '${JSON.stringify({ spec: { clusterIP: OLD_ADDRESS, clusterIPs: [OLD_ADDRESS] } })}'`,
      observe("change", (seen) => (succeeded(seen) ? "changed" : "refused")),
    ],
  },
];

export const code: LabCode = {
  checks: {
    "old-clients": atTheEnd(({ world }) =>
      getsResponse(world, "till", "$WEB_SERVICE_HOST")
        ? firstUnmet(world, RESPONSES_COME_FROM_WEB, WORKS_AFTER_ROLLOUT)
        : unreachableFailure(world),
    ),
    "not-restarted": atTheEnd(({ world }) =>
      isUntouched(world) ? undefined : { kind: "failed", reason: "not-restarted", facts: {} },
    ),
  },
  runs: RUNS,
};

interface Service {
  readonly metadata?: { readonly creationTimestamp?: string };
  readonly spec?: { readonly clusterIP?: string };
}

function serviceIn(world: World): Service | undefined {
  return objectAt(world, { plural: "services", namespace: "default", name: "web" }) as Service | undefined;
}

function unreachableFailure(world: World): Failure {
  const address = serviceIn(world)?.spec?.clusterIP ?? phrase("no-value");
  const reason = address === OLD_ADDRESS ? "old-clients/nobody" : "old-clients";
  return { kind: "failed", reason, facts: { address } };
}

/** Whether the Pod `till` is older than the recreated Service, and was never restarted. */
function isUntouched(world: World): boolean {
  const till = podAt(world, "till");
  const isOlder = (till.metadata?.creationTimestamp ?? "9") < (serviceIn(world)?.metadata?.creationTimestamp ?? "9");
  return isOlder && !wasReplaced(world, "till") && till.status?.containerStatuses?.[0]?.restartCount === 0;
}

/** A Pod of this name was created more than once. */
function wasReplaced(world: World, pod: string): boolean {
  const created = trace(world).filter(
    ({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Pod" && object.name === pod,
  );
  return created.length > 1;
}
