import { exec } from "@workbook/engine";
import { expect, test } from "vitest";
import { labOf, starterOf } from "../../index.ts";
import { casesOf } from "../../verify/cases.ts";
import { type PausedRun, stepInto } from "./step-into.ts";

function pausedAfter(id: string, mistake: string): PausedRun {
  const lab = labOf(id)!;
  const { submission, refusedBy } = casesOf(lab).mistakes.find((one) => one.id === mistake)!;
  return stepInto(lab, { submission, check: refusedBy });
}

test.each([
  ["project/open", "one-replica", "kubectl describe service web", /Endpoints: *\n/],
  ["project/release", "default-grace-period", "kubectl get pods", /worker-\S+ +1\/1 +Terminating/],
  ["probes/database-down", "cautious-return", "kubectl get deployment api", /0\/4/],
  ["probes/database-down", "added-readiness", "kubectl events", /failed liveness probe/],
  ["probes/database-down", "readiness-without-database", "kubectl get deployment api", /4\/4/],
])("%s with %s pauses while `%s` shows the harm", (id, mistake, command, evidence) => {
  expect(exec(pausedAfter(id, mistake).world, command).stdout).toMatch(evidence);
});

test("the commands that the advice names show a lasting mistake", () => {
  const lab = labOf("in-and-out/closed-door")!;
  const { world } = stepInto(lab, { submission: starterOf(lab), check: "backed" });
  expect(exec(world, "kubectl get endpointslices").stdout).toMatch(/shop-\S+ +IPv4 +<unset> +<unset>/);
  expect(exec(world, "kubectl get ingressclasses -o name").stdout).toContain("ingressclass.networking.k8s.io/");
  expect(exec(world, "kubectl get pods -A --show-labels").stdout).toContain("name=ingress-controller");
});
