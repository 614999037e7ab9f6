// A disk that attaches to one node at a time, and what releases it from a node that is lost.
import { advance, boot, exec, inject, type World, workers } from "@workbook/engine";
import { beforeAll, expect, test } from "vitest";

const CLAIM = { storageClassName: "network", accessModes: ["ReadWriteOnce"] };
const OBJECTS = [
  {
    kind: "PersistentVolume",
    spec: { ...CLAIM, capacity: { storage: "1Gi" }, csi: { driver: "network.csi.workbook.example", volumeHandle: "a" } },
  },
  { kind: "PersistentVolumeClaim", spec: { ...CLAIM, resources: { requests: { storage: "1Gi" } } } },
];

function create(object: object, name: string): string {
  return `echo '${JSON.stringify({ apiVersion: "v1", metadata: { name }, ...object })}' | kubectl create -f -`;
}

function podOn(nodeName: string): string {
  const containers = [{ name: "app", image: "workbook.example/web-app:1.0" }];
  const volumes = [{ name: "data", persistentVolumeClaim: { claimName: "disk" } }];
  return create({ kind: "Pod", spec: { nodeName, containers, volumes } }, `on-${nodeName}`);
}

const after = (world: World, line: string): World => exec(world, line).world;
const holder = (world: World): string => exec(world, "kubectl get volumeattachments -o jsonpath={..nodeName}").stdout;
const phase = (world: World): string => exec(world, "kubectl get pod on-worker-2 -o jsonpath={.status.phase}").stdout;

let contested: World;
let lost: World;

beforeAll(() => {
  const lines = [...OBJECTS.map((object) => create(object, "disk")), "sleep 2", podOn("worker-1"), "sleep 15"];
  const booted = boot({ ...workers(2), addOns: ["network-disk"] }, { seed: 1 });
  contested = [...lines, podOn("worker-2"), "sleep 20"].reduce(after, booted);
  lost = advance(inject(contested, { kind: "crash-host", host: "worker-1" }), { for: 70_000 });
});

test("a Pod waits while its disk is attached to another node", () => {
  expect([holder(contested), phase(contested)]).toEqual(["worker-1", "Pending"]);
  expect(exec(contested, "kubectl describe pod on-worker-2").stdout).toContain("Multi-Attach error");
});

test("a ready node gives the disk up with its Pod", () => {
  const world = after(contested, "kubectl delete pod on-worker-1; sleep 20");
  expect([holder(world), phase(world)]).toEqual(["worker-2", "Running"]);
});

test("a lost node keeps the disk for six minutes after its Pod is gone", () => {
  const waiting = after(lost, "kubectl delete pod on-worker-1 --force; sleep 355");
  expect(holder(waiting)).toBe("worker-1");
  const moved = after(waiting, "sleep 35");
  expect([holder(moved), phase(moved)]).toEqual(["worker-2", "Running"]);
});

test("the taint out-of-service ends that wait", () => {
  const waiting = after(lost, "kubectl delete pod on-worker-1 --force; sleep 10");
  const world = after(waiting, "kubectl taint node worker-1 node.kubernetes.io/out-of-service:NoExecute; sleep 5");
  expect(holder(world)).toBe("worker-2");
});
