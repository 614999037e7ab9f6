// A workload with everything that decides its drills.
import { type Api, type ImageProfile, profileNaming } from "@workbook/engine";
import { shutdownDelayOf } from "./annotations.ts";
import { hookOf } from "./hooks.ts";
import type { Manifest, WorkloadSpec } from "./manifest.ts";
import type { Assumptions, DrillTarget } from "./report.ts";
import type { Surroundings } from "./surroundings.ts";

export interface Subject extends Member {
  /** The other workloads behind its Services. They run beside it, but start and stop without fault. */
  readonly peers: readonly Member[];
  readonly budgets: readonly Budget[];
  /** The budgets that cover only peers. */
  readonly peerBudgets: readonly Budget[];
  readonly surroundings: Surroundings;
}

/** A workload on its own. */
export interface Member {
  readonly id: string;
  readonly workload: Manifest<WorkloadSpec>;
  readonly pod: Api.PodSpec;
  /** How many replicas it should have. An autoscaler is taken at its minimum. */
  readonly desired: number;
  /** How many of them run, because a large number is reduced. */
  readonly replicas: number;
  /** The first is the main one. */
  readonly targets: readonly [Target, ...Target[]];
  readonly autoscaler: Manifest<Api.HorizontalPodAutoscalerSpec> | undefined;
  /** A ScaledObject of KEDA, which owns the replicas and any autoscaler. */
  readonly scaler: Manifest | undefined;
  readonly assumptions: Assumptions;
  /** The objects from which this subject can be found again, after a patch. */
  readonly related: readonly Manifest[];
}

export interface Target extends Omit<DrillTarget, "service" | "container"> {
  readonly service: Manifest<Api.ServiceSpec>;
  readonly container: Api.Container;
}

/**
 * A PodDisruptionBudget, with the counts that scale it down to the drill. Suppose it selects `web` (40 replicas) and
 * `worker` (5), and the drill runs only `web`, reduced to 12 Pods: `covered` is 45, `present` is 40 and `running` is 12.
 */
export interface Budget extends Manifest<Api.PodDisruptionBudgetSpec> {
  /** The desired replicas of all workloads that the budget selects, in the drill or not. */
  readonly covered: number;
  /** The desired replicas of only the selected workloads that are in the drill. */
  readonly present: number;
  /** How many Pods the drill starts for the selected workloads, after reducing large replica counts. */
  readonly running: number;
}

export const PROBES = ["readinessProbe", "livenessProbe", "startupProbe"] as const;

/** The containers that keep running, which includes sidecars. */
export function runningContainers({ containers, initContainers = [] }: Api.PodSpec): readonly Api.Container[] {
  return [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === "Always")];
}

/** What the reader has said about an image. A profile that names it overrides the one for `*`. */
export function describedAs(image: string | undefined, { images }: Assumptions): Partial<ImageProfile> {
  return { ...images.find((profile) => profile.image === "*"), ...profileNaming(image ?? "", images) };
}

export function servicesOf({ targets }: Member): readonly Target["service"][] {
  return [...new Set(targets.map(({ service }) => service))];
}

export function graceSecondsOf({ pod }: Member): number {
  return pod.terminationGracePeriodSeconds ?? 30;
}

/** How long after its deletion the container still accepts requests. */
export function pauseSecondsOf(container: Api.Container, { workload, targets }: Member): number {
  const isTarget = targets.some((target) => target.container === container);
  return hookOf(container, "preStop").seconds + (isTarget ? shutdownDelayOf(workload) : 0);
}

/** The port that a probe connects to, unless it runs a command or names an unknown port. */
export function probedPort(container: Api.Container, probe: Api.Probe | undefined): number | undefined {
  const port = (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port;
  return typeof port === "string" ? container.ports?.find(({ name }) => name === port)?.containerPort : port;
}
