import { objectsIn } from "@workbook/engine";
import { fork } from "../../../checks/fork.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { memoizeByWorld } from "../../../checks/network/pings.ts";
import { atTheEnd, checksFor } from "../../../checks/temporal.ts";
import type { Evaluator, Evidence } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { requestViaIngress } from "../ingress-cluster.ts";
import { phrase } from "../../../model/phrase.ts";
import { hasRestartedIn } from "../../../checks/learner-writes.ts";

const URLS: Readonly<Record<string, string>> = {
  menu: "http://menu.example/today",
  pay: "http://pay.example/",
  news: "http://news.example/",
  bank: "http://bank.example/",
};

/** Whatever still responds now is not one of the four applications. */
const withoutApps = memoizeByWorld(
  (world) => fork(world, [`kubectl scale deployment ${Object.keys(URLS).join(" ")} --replicas=0`, "sleep 3"]).world,
);

/**
 * A fork after a rollout of every Deployment. Undefined if all Services select by `app` alone, because a rollout cannot
 * affect those.
 */
const withNewPods = memoizeByWorld((world) => {
  const services = objectsIn(world, { plural: "services", namespace: "default" });
  const isByApp = services
    .filter(({ metadata }) => metadata.name !== "kubernetes")
    .every((service) => Object.keys(valuesAt(service, "spec.selector")[0] ?? {}).join(",") === "app");
  const restart = `kubectl rollout restart deployment ${Object.keys(URLS).join(" ")}`;
  return isByApp ? undefined : fork(world, [restart, "sleep 40"]).world;
});

export const code: LabCode = {
  checks: checksFor(Object.keys(URLS), checkSite),
  diagnoses: [
    {
      reason: "restarted",
      checks: Object.keys(URLS),
      misconception: "ingress-l7/restart-the-proxy",
      fits: (evidence: Evidence) => hasRestartedIn(evidence, "kube-system"),
    },
  ],
};

function checkSite(site: string): Evaluator {
  return atTheEnd(({ world }) => {
    const { status, text } = requestViaIngress(world, URLS[site] ?? "");
    if (status === 200 && text === site) {
      const isServedByOtherPod = requestViaIngress(withoutApps(world), URLS[site] ?? "").text === site;
      if (isServedByOtherPod) return { kind: "failed", reason: "other-pod", facts: { site } };
      const later = withNewPods(world);
      const survivesRollout = later === undefined || requestViaIngress(later, URLS[site] ?? "").text === site;
      return survivesRollout ? undefined : { kind: "failed", reason: "this-pod-only", facts: { site } };
    }
    return { kind: "failed", reason: site, facts: { status, text: text || phrase("nothing") } };
  });
}
