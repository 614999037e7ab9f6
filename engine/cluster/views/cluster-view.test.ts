import { expect, test } from "vitest";
import { boot, exec, kubeadmCluster } from "../../index.ts";
import { clusterView } from "./cluster-view.ts";

const { world: start } = exec(boot(kubeadmCluster(1), { seed: 1 }), "kubectl run web --image=nginx:1.27; sleep 20");
const STOP_API_SERVER = "ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; sleep 30";
const STOP_KUBELET = "ssh worker-1 systemctl stop kubelet";

test.each([
  [STOP_API_SERVER, "ready"],
  [`${STOP_API_SERVER}; ssh worker-1 reboot; sleep 90`, "failing"],
  [STOP_KUBELET, "ready"],
  [`${STOP_KUBELET}; ssh worker-1 pkill -9 nginx; sleep 5`, "failing"],
  ["ssh worker-1 reboot; sleep 90", "ready"],
])("after %j, a Pod whose status is Running is shown as %s", (command, health) => {
  const [pod] = clusterView(exec(start, command).world).workloads.flatMap(({ pods }) => pods);
  expect(pod).toMatchObject({ status: "Running", health });
});
