// Add-ons that few worlds have, which a page loads on demand. See `src/worker/parts.yaml`.
import type { Controller } from "../control-plane/controllers/controller.ts";
import { processOf } from "../control-plane/controllers/library/process-of.ts";
import { invariant } from "../foundations/kernel/invariant.ts";
import type { Process } from "../foundations/kernel/process.ts";
import { autoscalerManifests, clusterAutoscaler } from "./cluster-autoscaler/reconcile.ts";
import { csiDriver, csiManifests } from "./csi-driver/driver.ts";
import { descheduler, deschedulerManifests } from "./descheduler/reconcile.ts";
import type { Manifest } from "./install.ts";
import { keda, kedaManifests } from "./keda/metrics-server.ts";
import { localPathManifests } from "./local-path/manifests.ts";
import { localPathProvisioner } from "./local-path/provisioner.ts";
import { machineSet } from "./machines/machine-set.ts";
import { adapterManifests, metricsAdapter } from "./metrics-adapter/adapter.ts";
import { metricsManifests } from "./metrics-server/manifests.ts";
import { metricsServer } from "./metrics-server/server.ts";
import { networkDiskAttacher, networkDiskManifests } from "./network-disk/attacher.ts";
import { schedulerDeployment, schedulerManifests } from "./second-scheduler/deployment.ts";
import { secondScheduler } from "./second-scheduler/second-scheduler.ts";
import { vpaAdmission, vpaManifests } from "./vpa/admission.ts";
import { vpaRecommender } from "./vpa/recommender.ts";
import { vpaUpdater } from "./vpa/updater.ts";

type Program = Process<unknown, unknown>;

export type OperatorName =
  | "cluster-autoscaler"
  | "csi-driver"
  | "descheduler"
  | "keda"
  | "local-path-provisioner"
  | "metrics-adapter"
  | "metrics-server"
  | "network-disk"
  | "second-scheduler"
  | "vertical-pod-autoscaler";

const MANIFESTS: Readonly<Record<OperatorName, (settings: unknown) => readonly Manifest[]>> = {
  "cluster-autoscaler": autoscalerManifests,
  "csi-driver": csiManifests,
  descheduler: deschedulerManifests,
  keda: kedaManifests,
  "local-path-provisioner": localPathManifests,
  "metrics-adapter": adapterManifests,
  "metrics-server": metricsManifests,
  "network-disk": networkDiskManifests,
  "second-scheduler": schedulerManifests,
  "vertical-pod-autoscaler": vpaManifests,
};

const programs: readonly Program[] = [
  controllerProgram(machineSet),
  controllerProgram(clusterAutoscaler),
  controllerProgram(csiDriver),
  controllerProgram(descheduler),
  keda,
  controllerProgram(localPathProvisioner),
  metricsAdapter,
  metricsServer as unknown as Program,
  controllerProgram(networkDiskAttacher),
  schedulerDeployment as unknown as Program,
  secondScheduler as unknown as Program,
  controllerProgram(vpaRecommender),
  controllerProgram(vpaUpdater),
  vpaAdmission,
];

function controllerProgram<Memory>(controller: Controller<Memory>): Program {
  return processOf(controller, controller.name);
}

export const operators: {
  readonly manifestsOf: (name: OperatorName, settings: unknown) => readonly Manifest[];
  readonly programNamed: (name: string) => Program;
} = {
  manifestsOf: (name, settings) => MANIFESTS[name](settings),
  programNamed: (name) => {
    const found = programs.find((candidate) => candidate.name === name);
    invariant(found !== undefined, `there is an operator ${name}`);
    return found;
  },
};
