// The data of the relay drawing. Times are in beats: the steps take only milliseconds in the cluster, so each gets
// about one beat on the screen.
import type { Component } from "../switchboard/components.ts";

export const EXTRAS = ["count", "watches", "cpus", "heartbeats", "manifests"] as const;

export interface RelayOptions {
  /** What the change is called until it becomes another object. */
  readonly label?: string;
  /** The components whose steps are played. The others take no time, and those after the last are left out. */
  readonly follow?: readonly Component[];
  /** The one thing that is drawn besides the components. */
  readonly show?: (typeof EXTRAS)[number];
  /** The control that a click on a component sets. */
  readonly control?: string;
}

export interface RelayPicture {
  readonly beats: number;
  readonly show: RelayOptions["show"];
  readonly hasEtcd: boolean;
  readonly visits: readonly RelayVisit[];
  /** The word with which kubectl reports success, such as `scaled`. */
  readonly reply: string | undefined;
  readonly desired: number;
  readonly outage: Outage | undefined;
  readonly nodes: readonly RelayNode[];
  readonly pods: readonly RelayPod[];
  readonly phases: readonly RelayPhase[];
  /** The files of the static Pods, if they are shown. */
  readonly manifests: readonly Manifest[];
}

export type Deed =
  | "checked"
  | "stored"
  | "createdSet"
  | "created"
  | "scheduled"
  | "started"
  | "listed"
  | "routed"
  | "marked";

export const ACTORS: Readonly<Record<Deed, Component>> = {
  checked: "kube-apiserver",
  stored: "etcd",
  createdSet: "kube-controller-manager",
  created: "kube-controller-manager",
  scheduled: "kube-scheduler",
  started: "kubelet",
  listed: "kube-controller-manager",
  routed: "kube-proxy",
  marked: "kube-controller-manager",
};

/** What one component does with a change. */
export interface ComponentStep {
  readonly component: Component;
  readonly deed: Deed;
  readonly outcome: "done" | "waiting" | "refused";
}

/** The change travels from `start` until its `arrival`, and the component has done its step at `end`. */
export interface RelayVisit extends ComponentStep {
  readonly isPlayed: boolean;
  readonly start: number;
  readonly arrival: number;
  readonly end: number;
}

interface Outage {
  readonly component: Component;
  /** A kubelet or kube-proxy on another node keeps running. */
  readonly nodes: readonly string[];
  readonly from: number;
  readonly until: number | undefined;
}

export interface RelayNode {
  readonly name: string;
  readonly room?: NodeRoom;
  readonly pulse?: NodePulse;
}

export interface NodeRoom {
  readonly total: number;
  readonly taken: number;
  /** The CPUs that the new Pod has taken by the end. */
  readonly own: number;
  readonly isFiltered: boolean;
  /** The scheduler scores only if several nodes pass its filters. */
  readonly score: number | undefined;
}

export interface NodePulse {
  readonly secondsPerBeat: number;
  /** The times at which its kubelet renewed its Lease. The first is before the run. */
  readonly renewals: readonly number[];
  readonly notReadyFrom: number | undefined;
}

export interface RelayPod {
  readonly name: string;
  /** Empty if it has none by the end. */
  readonly node: string;
  readonly isNew: boolean;
  readonly isDeleted: boolean;
}

/** The Pods and a sample of the requests, once the cluster has settled. */
export interface RelayPhase {
  readonly start: number;
  readonly pods: readonly string[];
  readonly requests: readonly { readonly pod: string; readonly isServed: boolean }[];
}

export interface Manifest {
  readonly name: string;
  /** Whether it is out of the directory during the outage. */
  readonly isMoved: boolean;
}
