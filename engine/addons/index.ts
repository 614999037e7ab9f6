import { processOf } from "../control-plane/controllers/library/process-of.ts";
import type { Address, Process } from "../foundations/kernel/process.ts";
import { fluxControllers } from "./flux/flux.ts";
import { fluxManifests } from "./flux/manifests.ts";
import { front } from "./front.ts";
import { installer, type Manifest } from "./install.ts";
import { accessManifests } from "./kubeadm/access.ts";
import { kubeadmManifests } from "./kubeadm/manifests.ts";
import { corednsSupervisor } from "./kubeadm/name-servers.ts";
import { leaderElection } from "./leader-election/elector.ts";
import { machineProvider, powerOff } from "./machines/provider.ts";
import { type OperatorName, operators } from "./operators.ts";
import { prometheusManifests } from "./prometheus/manifests.ts";
import { WEBHOOK_HOST } from "./vpa/webhook-host.ts";

/** The add-ons that a topology can enable. */
export type AddonName =
  | OperatorName
  | "aws-load-balancer-controller"
  | "external-dns"
  | "flux"
  | "ingress-controller"
  | "kubeadm"
  | "kubeadm-access"
  | "prometheus";

/** An add-on's API objects and processes. */
interface Addon {
  readonly manifests: (settings: unknown) => readonly Manifest[];
  readonly programs: readonly Process<unknown, unknown>[];
}

/** The only add-on program that runs on a host of its own. */
const VPA_ADMISSION = "vpa-admission-controller";

/** Defers access to a program until a world runs it, so that its module can load on demand. */
export function lazyProgram(name: string, program: () => Process<unknown, unknown>): Process<unknown, unknown> {
  return {
    name,
    start: (birth) => program().start(birth),
    step: (state, message, moment) => program().step(state, message, moment),
  };
}

const registry: Readonly<Record<AddonName, Addon>> = {
  "aws-load-balancer-controller": {
    manifests: () => front.awsManifests(),
    programs: [lazyProgram("aws-load-balancer-controller", () => front.awsBalancers)],
  },
  "cluster-autoscaler": operatorAddon("cluster-autoscaler", "machine-set", "cluster-autoscaler"),
  "csi-driver": operatorAddon("csi-driver", "csi-driver"),
  descheduler: operatorAddon("descheduler", "descheduler"),
  "external-dns": {
    manifests: () => front.externalDnsManifests(),
    programs: [lazyProgram("external-dns", () => front.externalDns)],
  },
  // Its controllers start with their Pods: see flux/start.ts.
  flux: { manifests: () => fluxManifests(), programs: [] },
  "ingress-controller": {
    manifests: () => front.ingressManifests(),
    programs: [lazyProgram("ingress-controller", () => front.ingressController)],
  },
  keda: operatorAddon("keda", "keda-operator-metrics-apiserver"),
  kubeadm: { manifests: kubeadmManifests, programs: [corednsSupervisor as unknown as Process<unknown, unknown>] },
  "kubeadm-access": { manifests: accessManifests, programs: [] },
  "local-path-provisioner": operatorAddon("local-path-provisioner", "local-path-provisioner"),
  "metrics-adapter": operatorAddon("metrics-adapter", "metrics-adapter"),
  "metrics-server": operatorAddon("metrics-server", "metrics-server"),
  // Its server reads all other processes, so it is in engine/cluster/monitoring.
  prometheus: { manifests: () => prometheusManifests(), programs: [] },
  "network-disk": operatorAddon("network-disk", "network-disk"),
  "second-scheduler": operatorAddon("second-scheduler", "my-scheduler-deployment"),
  "vertical-pod-autoscaler": operatorAddon("vertical-pod-autoscaler", "vpa-recommender", "vpa-updater", VPA_ADMISSION),
};

/** Describes an add-on from `operators.ts`, given the names of its programs. */
function operatorAddon(name: OperatorName, ...programs: readonly string[]): Addon {
  return { manifests: (settings) => operators.manifestsOf(name, settings), programs: programs.map(operatorProgram) };
}

function operatorProgram(name: string): Process<unknown, unknown> {
  return lazyProgram(name, () => operators.programNamed(name));
}

function installerName(name: string): string {
  return `${name}-install`;
}

/** The programs that an add-on starts, and where: on the control plane, or on a machine of its own. */
export function programsIn(name: AddonName): readonly { readonly address: Address; readonly program: string }[] {
  const names = [installerName(name), ...registry[name].programs.map((program) => program.name)];
  return names.map((program) => {
    const address = program === VPA_ADMISSION ? `outside/${WEBHOOK_HOST}` : `control-plane/${program}`;
    return { address, program };
  });
}

/** The add-on's manifests in order of creation. The add-on is installed once the last one exists. */
export function manifestsIn(name: AddonName, settings: unknown): readonly Manifest[] {
  return registry[name].manifests(settings);
}

/** Every program of every add-on, including the installers. */
export const addonPrograms: readonly Process<unknown, unknown>[] = [
  ...Object.entries(registry).flatMap(([name, { manifests, programs }]) => [
    processOf(installer(installerName(name), manifests), installerName(name)),
    ...programs,
  ]),
  leaderElection as unknown as Process<unknown, unknown>,
  lazyProgram("cloud-balancer", () => front.balancer),
  lazyProgram("customers", () => front.customers),
  lazyProgram("source-controller", () => fluxControllers.source),
  lazyProgram("kustomize-controller", () => fluxControllers.kustomize),
  machineProvider as unknown as Process<unknown, unknown>,
  powerOff as unknown as Process<unknown, unknown>,
  operatorProgram("my-scheduler"),
];
