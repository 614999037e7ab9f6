import { exec } from "@workbook/engine";
import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { wholeStartOf } from "../../../../../labs/grading/grade.ts";
import { prepareLab } from "../../../../runtime/simulation/labs/labs.ts";
import { readerOf } from "../../read.ts";
import { createSight } from "../../reading/sight.ts";
import type { AppsContent } from "./model.ts";

function readAfter(id: string, command: string): AppsContent {
  const lab = labOf(id)!;
  const start = wholeStartOf(lab, prepareLab(id).start);
  const { world, terminal: output } = exec(start, command);
  const hasSeen = createSight([{ command, output }]);
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture) : undefined;
  return reader?.read({ start, world, worlds: [start, world], moment: "failed", hasSeen }) as AppsContent;
}

test("a rollback renumbers a Deployment's revision", () => {
  const { history } = readAfter("deployments/roll-back", "kubectl rollout undo deployment/checkout; sleep 2");
  expect(history?.slice(2)).toMatchObject([{ number: 3, renumberedTo: 5 }, { number: 4 }, { number: 5, restores: 3 }]);
});

test("the failing version does not tell the one to return to", () => {
  const { apps, history } = readAfter("deployments/roll-back", "kubectl describe deployment | grep Image");
  expect(JSON.stringify(apps)).not.toContain("2.0");
  expect(history?.map(({ version }) => version)).toEqual(["", "", "", "3.1"]);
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

test("a list of ServiceAccounts shows that one is missing", () => {
  const { apps } = readAfter("debugging/release-never-arrived", "kubectl get sa");
  expect(apps[0]?.parts).toMatchObject([{ kind: "account", state: "wrong" }]);
});

test.each([
  ["kubectl get deployments", ["", "", ""]],
  ["kubectl get deployment map -o yaml | grep flux", ["Flux", "", ""]],
  ["kubectl describe deployment tours", ["", "Helm", ""]],
  ["helm list", ["", "Helm", ""]],
  ["kubectl get hpa", ["", "", "HPA"]],
])("%j uncovers the owners %j", (command, owners) => {
  expect(readAfter("first-week/find-the-owner", command).apps.map(({ owner }) => owner?.value)).toEqual(owners);
});

test("an error about another object does not uncover the ServiceAccount", () => {
  expect(readAfter("debugging/release-never-arrived", "kubectl logs mailer").apps[0]?.parts).toEqual([]);
});

test("an image has no ? while its Pod is labeled with it", () => {
  const change = "kubectl set image pod/frontend nginx=nginx:latest; sleep 30; kubectl logs frontend";
  const [{ pods, parts }] = readAfter("first-steps/fix-two-pods", change).apps;
  expect(pods[0].version).toBe("latest");
  expect(parts.find(({ kind }) => kind === "image")).toMatchObject({ value: "nginx:latest" });
});

test.each([
  ["date", "plain", undefined],
  ["kubectl describe pod frontend", "wrong", undefined],
  ["kubectl describe pod frontend reports", "wrong", "nginx:1.27"],
])("after %j, the image in the learner's file is drawn as %s, and the right one as %s", (command, state, wanted) => {
  const [image] = readAfter("first-steps/fix-two-pods", command).apps[0].parts;
  expect([image.cover, image.state, image.wanted]).toEqual([undefined, state, wanted]);
});
