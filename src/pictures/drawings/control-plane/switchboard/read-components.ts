// Lists the components of Kubernetes that the switchboard drawing shows, and whether each of them runs.
import { type RelayView, viewFacts } from "@workbook/engine";
import type { PictureRun } from "../../contract.ts";
import type { Component } from "./components.ts";
import type { DrawnComponent, SwitchboardOptions } from "./model.ts";

/** In the order in which they are drawn. */
const CONTROL_PLANE: readonly Component[] = ["kube-apiserver", "kube-scheduler", "kube-controller-manager", "etcd"];

/** Each `RelayView` is the engine's summary of the control plane and one worker. */
export function listComponents(
  firstWorker: RelayView,
  otherWorkers: readonly RelayView[],
  { show }: SwitchboardOptions,
): readonly DrawnComponent[] {
  // A picture of several workers has room only for their kubelets.
  const onEachWorker: readonly Component[] = show === "workers" ? ["kubelet"] : ["kubelet", "kube-proxy"];
  return [
    ...CONTROL_PLANE.map((name) => componentOf(firstWorker, name)),
    ...[firstWorker, ...otherWorkers].flatMap((view, index) =>
      onEachWorker.map((name) => componentOf(view, name, index)),
    ),
  ];
}

/**
 * For a level in which the learner must find the stopped component. It adds the control plane's kubelet to the list, as
 * another suspect, and sets the state to `unknown` wherever the learner cannot know it yet.
 */
export function hideStates(
  components: readonly DrawnComponent[],
  atStart: RelayView,
  { world, sight }: PictureRun,
  app: string,
): readonly DrawnComponent[] {
  const controlPlaneKubelet = componentOf(viewFacts.relay(world, { app, node: "control-plane" }), "kubelet");
  // `sight` records what the learner's commands have shown.
  const wasInspected = (name: string): boolean => sight.foundAt("component", name).length > 0;
  const wasStartedOrStopped = ({ name, state }: DrawnComponent): boolean => state !== stateOf(atStart, name);
  // Both kubelets are hidden while the control plane's is down. If only that one were, it would give the answer away.
  const showsKubelets = controlPlaneKubelet.state !== "down";
  // A repair makes plain which component was at fault, so the others need not be hidden any longer.
  const hasRepairBegun = components.some(wasStartedOrStopped);

  const isKnown = (component: DrawnComponent): boolean => {
    // In `sight`, the control plane's kubelet has the name of its node, and "kubelet" is the worker's.
    if (component === controlPlaneKubelet) return showsKubelets || wasInspected("control-plane");
    if (component.name === "kubelet") return showsKubelets || wasInspected("kubelet") || wasStartedOrStopped(component);
    return hasRepairBegun || wasInspected(component.name);
  };
  return [controlPlaneKubelet, ...components].map((one) => (isKnown(one) ? one : { ...one, state: "unknown" }));
}

/** `workerIndex` is left out for a component on the control plane node. */
function componentOf(view: RelayView, name: Component, workerIndex?: number): DrawnComponent {
  return { name, worker: workerIndex, state: stateOf(view, name) };
}

/** A stopped static Pod is `due` if its manifest is in place, so that it only waits for the kubelet to start it. */
export function stateOf({ stopped, due }: RelayView, name: Component): DrawnComponent["state"] {
  if (due.includes(name)) return "due";
  return stopped.includes(name) ? "down" : "up";
}
