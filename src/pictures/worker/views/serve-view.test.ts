import { formatEvent, formatViewText } from "@workbook/engine";
import { expect, test } from "vitest";
import { type LocalSession, startLocal } from "../../../worker/local.ts";
import type { ViewName } from "../../../runtime/protocol/view-request.ts";
import type { Contents } from "./view-data.ts";

async function look<Name extends ViewName>(session: LocalSession, name: Name): Promise<Contents[Name]> {
  const looked = await session.look({ name, options: {} });
  if (looked.kind === "failed") throw new Error(looked.message);
  expect(looked.json).not.toMatch(/being stopped|node is down|asks the runtime/);
  const format = (key: string, value: never) =>
    key === "text" ? formatEvent(value) : /^(trouble|label)$/.test(key) ? formatViewText(value) : value;
  return JSON.parse(looked.json, format) as Contents[Name];
}

/** A Pod whose liveness probe fails, and whose process ignores SIGTERM. */
function withSickPod(millis: number): LocalSession {
  const container = {
    name: "c",
    image: "busybox:1.37",
    command: ["sleep", "999"],
    livenessProbe: { exec: { command: ["false"] }, failureThreshold: 1 },
  };
  const session = startLocal("play/probes");
  session.command(
    `kubectl run sick --image=busybox --overrides='${JSON.stringify({ spec: { containers: [container] } })}'`,
  );
  session.pass(millis);
  return session;
}

test("a Pod that is being restarted is failing while its status still says Running, and is healthy at an earlier moment", async () => {
  const session = withSickPod(20_000);
  const pod = async (): Promise<unknown> => (await look(session, "cluster")).workloads[0]?.pods[0];
  expect(await pod()).toMatchObject({
    status: "Running",
    health: "failing",
    trouble: "liveness probe failed; container is being stopped",
  });
  session.seek(5000);
  expect(await pod()).toMatchObject({ status: "Running", health: "ready" });
});

test("the timeline has the grace period between the signal and the kill, also in a restored lab", async () => {
  const session = withSickPod(45_000);
  const [pod] = (await look(session, "timeline")).pods;
  const [term = 0, kill = 0] = ["term", "kill"].map((kind) => pod?.marks.find((mark) => mark.kind === kind)?.at);
  expect(kill - term).toBe(30_000);
  const stopping = { from: term, to: kill, health: "failing", label: "Container is being stopped" };
  expect(pod?.spans).toContainEqual(stopping);
  const restored = startLocal("play/probes", {}, await session.moment());
  expect((await look(restored, "timeline")).pods[0]?.spans).toContainEqual(stopping);
});

test("a crashed node and its Pods are failing before the control plane notices", async () => {
  const session = withSickPod(5000);
  const host = (await look(session, "cluster")).workloads[0]?.pods[0]?.node ?? "";
  session.act({ kind: "crash-host", host });
  const { nodes, workloads } = await look(session, "cluster");
  expect(nodes.find(({ name }) => name === host)).toMatchObject({ isUp: false, isReady: true });
  expect(workloads[0]?.pods[0]).toMatchObject({ health: "failing", trouble: "its node is down" });
});

test("the timeline of a scaled Deployment includes the Pods that did not change", async () => {
  const session = startLocal("play/free");
  session.command("kubectl scale deployment web --replicas=10");
  session.pass(3000);
  expect((await look(session, "timeline")).pods).toHaveLength(10);
});

test("looking posts no frame", async () => {
  const session = withSickPod(5000);
  const { frame } = session.state();
  await look(session, "network");
  expect(session.state().frame).toBe(frame);
});

test("the timeline leads from the scheduler to the kubelet, and only from there to the runtime", async () => {
  const { events } = await look(withSickPod(5000), "timeline");
  const shown = (id: number | undefined): (typeof events)[number] | undefined => {
    const event = events.find((one) => one.id === id);
    return event === undefined || event.isMain ? event : shown(event.cause);
  };
  const network = events.find(({ lane, isMain }) => lane === "runtime" && isMain);
  const request = shown(network?.cause);
  expect([shown(request?.cause)?.lane, request?.lane]).toEqual(["scheduler", "kubelet"]);
  expect(request?.text).toMatch(/^kubelet on \S+ asks the runtime to create the sandbox of Pod sick\.$/);
});
