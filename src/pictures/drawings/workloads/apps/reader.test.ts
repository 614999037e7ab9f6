import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { sightIn, sightingOf } from "../../../../../test/labs/drawn-after.ts";
import { wholeStartOf } from "../../../../../labs/grading/grade.ts";
import { prepareLab } from "../../../../runtime/simulation/labs/labs.ts";
import { readerOf } from "../../read.ts";
import type { AppsContent } from "./model.ts";

function readAfter(id: string, command: string): AppsContent {
  const lab = labOf(id)!;
  const start = wholeStartOf(lab, prepareLab(id).start);
  const { world, ...seen } = sightingOf(start, command);
  const sight = sightIn(lab, world, [seen]);
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture) : undefined;
  return reader?.read({ start, world, worlds: [start, world], moment: "failed", sight }) as AppsContent;
}

test("a rollback renumbers a Deployment's revision", () => {
  const { history } = readAfter("deployments/roll-back", "kubectl rollout undo deployment/checkout; sleep 2");
  expect(history?.slice(2)).toMatchObject([{ number: 3, renumberedTo: 5 }, { number: 4 }, { number: 5, restores: 3 }]);
});

test("the failing version does not tell the one to return to", () => {
  const { apps, history } = readAfter("deployments/roll-back", "kubectl describe deployment | grep Image");
  expect(JSON.stringify(apps)).not.toContain("2.0");
  expect(history?.map(({ version }) => version)).toEqual(["", "", "", ""]);
});

test("a wrong number of replicas is ringed before the image", () => {
  expect(readAfter("deployments/scale-and-update", "date").culprit).toEqual({ kind: "pods", app: 0 });
});

test("before an installation, its namespace is missing and nothing counts as removed", () => {
  expect(readAfter("helm/install-a-chart", "date")).toMatchObject({
    apps: [{ name: "store" }],
    missingNamespaces: ["store"],
  });
});

test("an event shows that the ServiceAccount is missing", () => {
  const { apps } = readAfter("debugging/release-never-arrived", "kubectl events");
  expect(apps[0]?.parts).toMatchObject([{ kind: "account", state: "wrong" }]);
});

test.each([
  ["kubectl get deployments", ["", "", ""]],
  ["kubectl get deployment map -o yaml | grep flux", ["Flux", "", ""]],
  ["kubectl describe deployment tours", ["", "Helm", ""]],
  ["helm list", ["", "Helm", ""]],
  ["kubectl get hpa", ["", "", "ScaledObject"]],
])("%j uncovers the owners %j", (command, owners) => {
  expect(readAfter("first-week/find-the-owner", command).apps.map(({ owner }) => owner?.value)).toEqual(owners);
});

test("an error about another object does not uncover the ServiceAccount", () => {
  expect(readAfter("debugging/release-never-arrived", "kubectl logs mailer").apps[0]?.parts).toEqual([]);
});

test("an image that the learner has set has no ?", () => {
  const change = "kubectl set image pod/frontend nginx=nginx:latest; sleep 30; kubectl logs frontend";
  const [{ parts }] = readAfter("first-steps/fix-two-pods", change).apps;
  expect(parts.find(({ kind }) => kind === "image")).toMatchObject({ value: "nginx:latest" });
});

test.each([
  ["date", "plain", undefined],
  ["kubectl describe pod frontend", "plain", undefined],
  ["kubectl describe pod frontend reports", "wrong", "nginx:1.27"],
])("after %j, the image in the learner's file is drawn as %s, and the right one as %s", (command, state, wanted) => {
  const [image] = readAfter("first-steps/fix-two-pods", command).apps[0].parts;
  expect([image.cover, image.state, image.wanted]).toEqual([undefined, state, wanted]);
});
