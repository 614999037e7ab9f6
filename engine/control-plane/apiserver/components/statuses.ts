// Follows kubernetes v1.36 pkg/registry/core/componentstatus. The messages are those of kube-apiserver 1.34.3.
import type { ComponentStatus } from "../../../api/generated/types.ts";
import type { EtcdProbe } from "../state.ts";

/** The real order varies, so this one follows test/parity/data/kubectl/044. */
export function componentStatuses(
  etcd: EtcdProbe,
  listens: (component: string) => boolean,
): readonly ComponentStatus[] {
  const refusal = (component: string, port: number): Problem | undefined => {
    const address = `127.0.0.1:${port}`;
    const message = `Get "https://${address}/healthz": dial tcp ${address}: connect: connection refused`;
    return listens(component) ? undefined : { message };
  };
  return [
    statusOf("etcd-0", etcd.problem === undefined ? undefined : { error: etcd.problem }),
    statusOf("controller-manager", refusal("kube-controller-manager", 10_257)),
    statusOf("scheduler", refusal("kube-scheduler", 10_259)),
  ];
}

type Problem = { readonly message: string } | { readonly error: string };

function statusOf(name: string, problem: Problem | undefined): ComponentStatus {
  const condition = problem === undefined ? { status: "True", message: "ok" } : { status: "False", ...problem };
  return {
    kind: "ComponentStatus",
    apiVersion: "v1",
    metadata: { name },
    conditions: [{ type: "Healthy", ...condition }],
  };
}
