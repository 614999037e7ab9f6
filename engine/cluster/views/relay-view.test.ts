import { expect, test } from "vitest";
import { boot, exec, kubeadmCluster } from "../../index.ts";
import { relayView } from "./relay-view.ts";

const users = {
  name: "users",
  node: "worker-1",
  to: { serviceIp: "10.96.0.80" },
  exchange: { kind: "http", port: 80, path: "/" },
  ratePerSecond: 10,
} as const;
const { world: start } = exec(
  boot({ ...kubeadmCluster(2), flows: [users] }, { seed: 1 }),
  "kubectl create deployment shop --image=nginx:1.27; kubectl expose deployment shop --port=80 --cluster-ip=10.96.0.80; sleep 10",
);
const stop = (name: string): string => `ssh control-plane mv /etc/kubernetes/manifests/${name}.yaml /root`;
const DELETE = "kubectl delete pods -l app=shop --wait=false";
const CRASH = "ssh worker-1 pkill -9 nginx";

test.each([
  ["kube-scheduler", stop("kube-scheduler"), DELETE, { pods: [{ stage: "unscheduled" }], missing: 0, routes: [] }],
  [
    "kube-controller-manager",
    stop("kube-controller-manager"),
    DELETE,
    { pods: [], missing: 1, routes: [{ fails: true }] },
  ],
  [
    "kube-apiserver",
    stop("kube-apiserver"),
    CRASH,
    { pods: [{ stage: "running", restarts: 0 }], routes: [{ fails: false }] },
  ],
  [
    "kubelet",
    "ssh worker-1 systemctl stop kubelet",
    CRASH,
    { pods: [{ stage: "dead", status: "Running" }], routes: [{ fails: true }] },
  ],
  [
    "kube-proxy",
    "kubectl delete ds kube-proxy -n kube-system",
    DELETE,
    { pods: [{ isReady: true }], routes: [{ fails: true }] },
  ],
])("without %s, the view has both what is true and what was reported", (name, outage, change, expected) => {
  const { world } = exec(start, `${outage}; sleep 1; ${change}; sleep 3`);
  expect(relayView(world, { app: "shop", node: "worker-1" })).toMatchObject({ stopped: [name], ...expected });
});

test("a static Pod is due until its node's kubelet starts it", () => {
  const restore = "ssh control-plane 'systemctl stop kubelet; mv /root/kube-scheduler.yaml /etc/kubernetes/manifests'";
  const away = exec(start, `${stop("kube-scheduler")}; sleep 3`).world;
  const back = exec(away, `${restore}; sleep 3`).world;
  const started = exec(back, "ssh control-plane systemctl start kubelet; sleep 3").world;
  const due = [away, back, started].map((world) => relayView(world, { app: "shop", node: "worker-1" }).due);
  expect(due).toEqual([[], ["kube-scheduler"], []]);
});
