import type { World } from "@workbook/engine";
import { labOf, prepare } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { sightIn } from "../../../../test/labs/drawn-after.ts";
import type { AppsContent } from "../workloads/apps/model.ts";
import type { PictureRun } from "../contract.ts";
import { readerOf } from "../read.ts";
import type { RequestsContent } from "../traffic/requests/model.ts";
import type { TrialsContent } from "../security/trials/model.ts";
import { remarkText } from "../security/trials/words.ts";
import type { WebhooksContent } from "../security/webhooks/model.ts";
import { worldAfter } from "./commands.ts";
import { SEES_ALL } from "./sight.ts";

interface PathsContents {
  readonly apps: AppsContent;
  readonly requests: RequestsContent;
  readonly trials: TrialsContent;
  readonly webhooks: WebhooksContent;
}

const starts = new Map<string, World>();

function read<View extends keyof PathsContents>(id: string, moment: PictureRun["moment"], ...commands: string[]) {
  const lab = labOf(id)!;
  const start = starts.get(id) ?? prepare(lab).start;
  starts.set(id, start);
  const world = worldAfter(start, commands);
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture) : undefined;
  const sight = moment === "live" ? sightIn(lab, world) : SEES_ALL;
  return reader?.read({ start, world, worlds: [start, world], moment, sight }) as PathsContents[View];
}

describe("requests", () => {
  const patch = (spec: object) => `kubectl patch service payments -p '${JSON.stringify({ spec })}'; sleep 3`;
  const selector = { app: "payments" };
  const ports = [{ port: 9000, targetPort: 8080 }];

  test.each([
    ["selector", patch({ ports })],
    ["target", patch({ selector })],
    ["strays", patch({ selector: { app: null, tier: "backend" }, ports })],
    ["exposed", patch({ selector, ports, type: "NodePort" })],
    ["noService", "kubectl delete service payments; sleep 3"],
    [undefined, patch({ selector, ports: [{ port: 9000, targetPort: "http" }] })],
  ])("finds the fault %s in a Service", (kind, command) => {
    const { lanes } = read<"requests">("services/fix-a-service", "failed", command);
    expect(lanes.find(({ isGood }) => !isGood)?.fault?.kind).toBe(kind);
  });

  test("names each Ingress, and finds behind each status the object that causes it", () => {
    const { lanes, routers } = read<"requests">("ingress-l7/which-error", "failed");
    expect(routers.map(({ name }) => name)).toEqual(["bank", "menu", "news", "pay"]);
    expect(lanes.map(({ reply, fault }) => `${reply?.text.slice(0, 3)} ${fault?.kind} ${fault?.at}`)).toEqual([
      "404 path Ingress/menu",
      "502 target pay",
      "503 selector news",
      "502 protocol bank",
    ]);
    expect(read<"requests">("ingress-l7/which-error", "live").lanes.flatMap(({ fault }) => fault ?? [])).toEqual([]);
  });
});

describe("apps", () => {
  test("leaves a wrong image to the learner until they have seen it", () => {
    const [live, failed] = (["live", "failed"] as const).map((moment) =>
      read<"apps">("first-steps/fix-two-pods", moment),
    );
    expect(live.apps[0].parts[0]).toMatchObject({ kind: "image", state: "plain", wanted: undefined });
    expect(live.apps[0].pods[0].version).toBeUndefined();
    expect(failed.culprit).toEqual({ kind: "part", app: 0, part: 0 });
    expect(failed.apps[1].complaint).toMatch(/password/);
  });

  test("draws a Pod that was created in another namespace", () => {
    const { apps } = read<"apps">("first-steps/write-a-manifest", "live", "kubectl run cache --image=redis:7.4");
    expect(apps.map(({ namespace, role }) => `${namespace} ${role}`)).toEqual(["shop wanted", "default misplaced"]);
  });
});

describe("trials", () => {
  const faultsOf = ({ trials, culprit = -1 }: PathsContents["trials"]) =>
    trials[culprit]?.sign?.rules.flat().flatMap(({ kind, text, isAtFault }) => (isAtFault ? [`${kind} ${text}`] : []));

  test("marks the port of the policy's rule that comes nearest", () => {
    expect(faultsOf(read<"trials">("isolation/repair-a-policy", "failed"))).toEqual(["ports :80"]);
  });

  test("marks what is too broad in a role", () => {
    const role = "kubectl create role reader -n shop --verb='*' --resource=deployments";
    const binding = "kubectl create rolebinding reader -n shop --role=reader --serviceaccount=shop:reporter";
    expect(faultsOf(read<"trials">("access/least-privilege", "failed", role, binding))).toEqual(["verbs *"]);
  });

  test("says that a role without a binding is not bound", () => {
    const role = "kubectl create role reader -n shop --verb=get,list --resource=deployments";
    const { trials, culprit = -1 } = read<"trials">("access/least-privilege", "failed", role);
    expect(remarkText(trials[culprit]!.sign!)).toBe("No role is bound to this identity.");
  });
});

test("webhooks tells the ones that cannot be called, and why", () => {
  const { webhooks, requests } = read<"webhooks">("outages/publishing-fails", "failed");
  expect(webhooks.map(({ outage }) => outage)).toEqual(["noCertificate", undefined, "noPod", undefined]);
  expect(requests[0]).toMatchObject({ crossings: ["failed", "called", "failed", "called"], code: 500 });
});
