import { objectAt, objectsIn, type World } from "@workbook/engine";
import { exec } from "../../../checks/fork.ts";
import { openToInternet, publicEdgesOf } from "../../../checks/network/address-edges.ts";
import { type Condition, firstUnmet, valuesAt } from "../../../checks/goals.ts";
import { atTheEnd, checksFor } from "../../../checks/temporal.ts";
import { allowed, peer } from "../../../checks/network/policies.ts";
import { blocksInPolicies } from "../../../checks/network/policy-peers.ts";
import type { Diagnosis, Evaluator } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";
import { hasWritten } from "../../../checks/learner-writes.ts";

const APPS: readonly string[] = ["menu", "news", "shop"];

export const code: LabCode = {
  checks: checksFor(APPS, checkReachable),
  diagnoses: ["news", "shop"].flatMap(diagnosesOf),
};

function diagnosesOf(app: string): readonly Diagnosis[] {
  return [
    {
      reason: "by-hand",
      checks: [app],
      misconception: "ingress-l4/status-is-the-cloud",
      fits: (evidence) => hasWritten(evidence, new RegExp(` status Service default/${app}$`)),
    },
    {
      reason: "made-again",
      checks: [app],
      misconception: "ingress-l4/create-again",
      fits: (evidence, { reason }) =>
        reason === app && hasWritten(evidence, new RegExp(`^delete Service default/${app}$`)),
    },
  ];
}

/** An outside client reaches the application at the address that its Service shows. */
function checkReachable(app: string): Evaluator {
  return atTheEnd(({ world }) => {
    const address = addressOf(world, app);
    const text = address === "" ? "" : exec(world, `curl -s -m 2 http://${address}/`).stdout.trim();
    if (text === app) {
      const failure = firstUnmet(
        world,
        ownsAddress(app, address),
        openToInternet("restricted", app),
        ...policiesAdmit(world, app),
      );
      return failure && { ...failure, facts: { ...failure.facts, address, text: phrase("other-service") } };
    }
    const reason = address === "" ? app : "menu";
    return {
      kind: "failed",
      reason,
      facts: { app, address: address || phrase("no-value"), text: text || phrase("no-response") },
    };
  });
}

/** With a local traffic policy, the NetworkPolicies see the clients' own addresses. */
function policiesAdmit(world: World, app: string): readonly Condition[] {
  const service = objectAt(world, { plural: "services", namespace: "default", name: app });
  if (valuesAt(service, "spec.externalTrafficPolicy")[0] !== "Local") return [];
  return [allowed("restricted", [publicEdgesOf(blocksInPolicies(world)), [peer("default", app)]], 5678)];
}

/** The address leads to the Service's own load balancer, and is not copied from another. */
function ownsAddress(app: string, address: string): Condition {
  const inWorld = (world: World): string | undefined =>
    objectsIn(world, { plural: "services" }).find(
      (service) =>
        service.metadata.name !== app && valuesAt(service, "status.loadBalancer.ingress.*.ip").includes(address),
    )?.metadata.name;
  return { reason: "borrowed", inWorld };
}

function addressOf(world: World, service: string): string {
  return exec(world, `kubectl get service ${service} -o jsonpath={.status.loadBalancer.ingress[0].ip}`).stdout;
}
