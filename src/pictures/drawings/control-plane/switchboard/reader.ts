// Which components run, where each Pod has got to, and whether customers are served.
import { objectsIn, type RelayView, viewFacts } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Reader } from "../../contract.ts";
import { type Component, COMPONENTS } from "../relay/components.ts";

type Options = PictureOptions["switchboard"];

export interface Switchboard extends Pick<RelayView, "pods" | "desired" | "routes"> {
  readonly workers: readonly { readonly name: string; readonly cpus: RelayView["cpus"] }[];
  readonly components: readonly ComponentMark[];
  /** The Pods that the lab began with, which do not travel to their places. */
  readonly firstPods: readonly string[];
  readonly service: "served" | "failing" | "noRoute";
  readonly goal: NonNullable<Options["goal"]>;
  readonly show: Options["show"];
  readonly isReached: boolean;
}

export interface ComponentMark {
  readonly name: Component;
  /** The index of a kubelet's worker, -1 for the control plane's kubelet, and otherwise 0. */
  readonly worker: number;
  readonly state: "up" | "down" | "due" | "unknown";
}

const WORKERS_MAX = 3;
const POD_MOVERS: readonly Component[] = ["kube-controller-manager", "kube-scheduler", "kubelet"];
const GOALS: Readonly<Record<Switchboard["goal"], (view: RelayView) => boolean>> = {
  running: ({ pods, desired }) => pods.filter(({ stage }) => stage === "running").length >= Math.max(1, desired),
  unscheduled: ({ pods }) => pods.some(({ stage }) => stage === "unscheduled"),
  missing: ({ pods, missing }) => pods.length === 0 && missing > 0,
  dead: ({ pods }) => pods.some(({ stage, status }) => stage === "dead" && status === "Running"),
  served: (view) => serviceOf(view) === "served",
  stopped: (view) => view.stopped.length === COMPONENTS.length && serviceOf(view) === "served",
};

export const switchboardReader: Reader<"switchboard", Switchboard> = {
  read: ({ start, world, worlds }, { app, node, show, goal = "running" }) => {
    // An API server that has started without etcd knows no objects, although the Pods still run.
    const known = worlds.findLast((one) => objectsIn(one, { plural: "nodes" }).length > 0) ?? world;
    const { stopped, due, routes } = viewFacts.relay(world, { app, node });
    const view = { ...viewFacts.relay(known, { app, node }), stopped, due, routes };
    const first = viewFacts.relay(start, { app, node });
    const others = world.topology.nodes
      .filter(({ name }) => show === "workers" && name !== node && name !== "control-plane")
      .slice(0, WORKERS_MAX - 1)
      .map(({ name }) => ({ name, ...viewFacts.relay(world, { app, node: name }) }));
    const marks = [
      ...COMPONENTS.filter((name) => show !== "workers" || name !== "kube-proxy").map((name) => markOf(view, name, 0)),
      ...others.map((other, index) => markOf(other, "kubelet", index + 1)),
    ];
    const components =
      show === "sunglasses" ? disguise(marks, first, viewFacts.relay(world, { app, node: "control-plane" })) : marks;
    return {
      data: {
        pods: view.pods,
        desired: view.desired,
        routes: view.routes,
        workers: [{ name: node, ...view }, ...others].map(({ name, cpus }) => ({ name, cpus })),
        components,
        firstPods: first.pods.map(({ name }) => name),
        service: serviceOf(view),
        goal,
        show,
        isReached: GOALS[goal](view),
      },
      facts: { awake: POD_MOVERS.find((name) => stateOf(view, name) !== "down") ?? "none" },
    };
  },
  showsTrouble: ({ isReached }) => !isReached,
  measures: () => [],
};

/** Adds the control plane's kubelet. The kubelets are unmasked once it runs, and the others once any of them has changed. */
function disguise(
  marks: readonly ComponentMark[],
  first: RelayView,
  controlPlane: RelayView,
): readonly ComponentMark[] {
  const kubelet = markOf(controlPlane, "kubelet", -1);
  const isAsFound = ({ name, state, worker }: ComponentMark): boolean => worker < 0 || state === stateOf(first, name);
  const isHidden = (mark: ComponentMark): boolean =>
    mark.name === "kubelet" ? kubelet.state === "down" && isAsFound(mark) : marks.every(isAsFound);
  return [kubelet, ...marks].map((mark) => (isHidden(mark) ? { ...mark, state: "unknown" } : mark));
}

function markOf(view: RelayView, name: Component, worker: number): ComponentMark {
  return { name, worker, state: stateOf(view, name) };
}

function stateOf({ stopped, due }: RelayView, name: Component): ComponentMark["state"] {
  if (due.includes(name)) return "due";
  return stopped.includes(name) ? "down" : "up";
}

function serviceOf({ routes = [] }: RelayView): Switchboard["service"] {
  if (routes.length === 0) return "noRoute";
  return routes.some(({ fails }) => fails) ? "failing" : "served";
}
