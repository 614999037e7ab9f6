// The data of the switchboard drawing, in which the learner stops and starts the components of Kubernetes. It shows
// those components, the Pods of one application, and the requests to its Service.
import type { RelayView } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Component } from "./components.ts";

/** The lab's `picture`, whose fields labs/format/pictures/cluster/switchboard.ts describes. */
export type SwitchboardOptions = PictureOptions["switchboard"];

/** What the reader hands to the drawing. */
export interface Switchboard {
  /** The name of the application's Deployment and Service. */
  readonly app: string;
  /** Its Pods, each with how far it has come, such as `unscheduled` or `running`. */
  readonly pods: RelayView["pods"];
  /** The Deployment's replicas, or 0 without a Deployment. */
  readonly desired: number;
  /** The Pod addresses to which the first worker forwards requests. Undefined if the lab sends no requests. */
  readonly routes: RelayView["routes"];
  readonly workers: readonly DrawnWorker[];
  readonly components: readonly DrawnComponent[];
  /** The objects from the Deployment to its container. Empty if the picture leaves them out. */
  readonly links: readonly ObjectLink[];
  /** Whether containerd is stopped on the first worker. */
  readonly isRuntimeStopped: boolean;
  /** Whether the learner has yet to look up the workers' CPU requests. */
  readonly hidesCpus: boolean;
  /** The names of the Pods that the lab began with. Only later Pods get an animation. */
  readonly firstPods: readonly string[];
  /** Whether kubectl fails, because etcd or the API server is stopped. */
  readonly isKubectlFailing: boolean;
  /** What becomes of a request. It is `untested` while the task wants the learner to try the Service first. */
  readonly service: "served" | "failing" | "noRoute" | "untested";
  /** The cluster IP that the task wants the learner to call, or `?` until they have looked it up. */
  readonly address: string | undefined;
  /** The state that the task wants, such as `served`. */
  readonly goal: NonNullable<SwitchboardOptions["goal"]>;
  /**
   * A variant of the picture. `battery` draws a battery in place of each component's on/off switch, `workers` draws
   * several workers, and `sunglasses` hides which components are stopped.
   */
  readonly show: SwitchboardOptions["show"];
  /** Parts that the task is about get a dashed outline. This names the check that marks each one as done. */
  readonly checks: NonNullable<SwitchboardOptions["checks"]>;
  /** For a task in which components must run one at a time: the component of each turn so far, and the most turns. */
  readonly turns: { readonly taken: readonly Component[]; readonly limit: number } | undefined;
  /** Whether the cluster is in the state that `goal` names. */
  readonly isReached: boolean;
  /** Whether the grader has passed the run that is drawn. False if it has not graded that run. */
  readonly isSolved: boolean;
}

export interface DrawnWorker {
  readonly name: string;
  /** How many CPUs it has, and how many of them other applications request. */
  readonly cpus: RelayView["cpus"];
  readonly isReady: boolean;
}

export interface DrawnComponent {
  readonly name: Component;
  /** The index of its node in `Switchboard.workers`. Undefined if it runs on the control plane node. */
  readonly worker: number | undefined;
  /**
   * A stopped static Pod is `due` if its manifest is in place, so that it only waits for the kubelet to start it.
   * A component is `unknown` while the learner has yet to find out whether it runs.
   */
  readonly state: "up" | "down" | "due" | "unknown";
}

/** One step in the chain of objects that leads from a Deployment to a running container. */
export interface ObjectLink {
  readonly name: "Deployment" | "ReplicaSet" | "Pod" | "EndpointSlice" | "container";
  /** An EndpointSlice without a ready endpoint is `empty`. A link is `unseen` until the learner has listed it. */
  readonly state: "absent" | "empty" | "unseen" | "present";
}
