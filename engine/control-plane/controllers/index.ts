import type { Process } from "../../foundations/kernel/process.ts";
import type { Controller } from "./controller.ts";
import { processOf } from "./library/process-of.ts";
import { clusterRoleAggregation } from "./cluster-role-aggregation/reconcile.ts";
import { cronJob } from "./cron-job/reconcile.ts";
import { daemonSet } from "./daemon-set/reconcile.ts";
import { csrApproving } from "./csr-approving/reconcile.ts";
import { csrSigning } from "./csr-signing/reconcile.ts";
import { disruption } from "./disruption/reconcile.ts";
import { endpointSliceMirroring } from "./endpoint-slice-mirroring/reconcile.ts";
import { endpoints } from "./endpoints/reconcile.ts";
import { ephemeralVolume } from "./ephemeral-volume/reconcile.ts";
import { nodeIpam } from "./node-ipam/reconcile.ts";
import { pvProtection } from "./pv-protection/reconcile.ts";
import { pvcProtection } from "./pvc-protection/reconcile.ts";
import { ttl } from "./ttl/reconcile.ts";
import { ttlAfterFinished } from "./ttl-after-finished/reconcile.ts";
import { deployment } from "./deployment/reconcile.ts";
import { endpointSlice } from "./endpoint-slice/reconcile.ts";
import { garbageCollector } from "./garbage-collector/reconcile.ts";
import { hpa } from "./hpa/reconcile.ts";
import { namespace } from "./namespace/reconcile.ts";
import { nodeLifecycle } from "./node-lifecycle/reconcile.ts";
import { podGc } from "./pod-gc/reconcile.ts";
import { pvBinder } from "./pv-binder/reconcile.ts";
import { resourceQuota } from "./resource-quota/reconcile.ts";
import { attachDetach } from "./attach-detach/reconcile.ts";
import { expansion } from "./expansion/reconcile.ts";
import { serviceLoadBalancer } from "./service-load-balancer/reconcile.ts";
import { replicaSet } from "./replica-set/reconcile.ts";
import { job } from "./job/reconcile.ts";
import { replication } from "./replication/reconcile.ts";
import { serviceAccountToken } from "./service-account-token/reconcile.ts";
import { rootCaPublisher } from "./root-ca-publisher/reconcile.ts";
import { serviceAccount } from "./service-account/reconcile.ts";
import { serviceCidr } from "./service-cidr/reconcile.ts";
import { statefulSet } from "./stateful-set/reconcile.ts";
import { taintEviction } from "./taint-eviction/reconcile.ts";

const controllers: readonly Controller<unknown>[] = [
  register(replicaSet),
  register(replication),
  register(statefulSet),
  register(daemonSet),
  register(job),
  register(cronJob),
  register(deployment),
  register(endpointSlice),
  register(serviceAccount),
  register(serviceAccountToken),
  register(rootCaPublisher),
  register(namespace),
  register(garbageCollector),
  register(nodeLifecycle),
  register(taintEviction),
  register(podGc),
  register(attachDetach),
  register(expansion),
  register(ephemeralVolume),
  register(serviceLoadBalancer),
  register(hpa),
  register(pvBinder),
  register(resourceQuota),
  register(csrApproving),
  register(csrSigning),
  register(disruption),
  register(endpointSliceMirroring),
  register(endpoints),
  register(nodeIpam),
  register(pvProtection),
  register(pvcProtection),
  register(ttl),
  register(ttlAfterFinished),
  register(clusterRoleAggregation),
  register(serviceCidr),
];

/** Erases the memory type. This is safe because a controller only receives its own memory. */
function register<Memory>(controller: Controller<Memory>): Controller<unknown> {
  return controller as unknown as Controller<unknown>;
}

/** The names of all controllers: each lives at `control-plane/NAME-controller`, as the program `NAME-controller`. */
export const controllerNames: readonly string[] = controllers.map(({ name }) => name);

/** The controllers as programs of the world. */
export const controllerPrograms: readonly Process<unknown, unknown>[] = controllers.map((controller) =>
  processOf(controller),
);
