// Reads the switchboard drawing, in which the learner stops and starts the components of Kubernetes. It finds which
// components run, how far each Pod of one application has come, and whether requests to its Service are served.
import { objectAt, objectsIn, type RelayView, type Stored, viewFacts, type World } from "@workbook/engine";
import type { PictureResult, PictureRun, Reader } from "../../contract.ts";
import { isStopped } from "../../reading/processes.ts";
import type { Component } from "./components.ts";
import { isGoalReached } from "./is-goal-reached.ts";
import type { Switchboard, SwitchboardOptions } from "./model.ts";
import { hideStates, listComponents, stateOf } from "./read-components.ts";
import { listLinks } from "./read-links.ts";
import { addressToCall, readService } from "./read-service.ts";
import { listTurns } from "./turns.ts";

/** `viewFacts.relay` summarizes the control plane, one worker and the application. This adds that worker's name. */
type WorkerView = RelayView & { readonly name: string };

const WORKERS_MAX = 3;
/** The components that take a Pod from a Deployment to a running container, in that order. */
const POD_STARTERS: readonly Component[] = ["kube-controller-manager", "kube-scheduler", "kubelet"];

export const switchboardReader: Reader<"switchboard", Switchboard> = {
  read: readSwitchboard,
  showsTrouble: ({ isReached }) => !isReached,
  measures: () => [],
};

function readSwitchboard(run: PictureRun, options: SwitchboardOptions): PictureResult<Switchboard> {
  const { start, world, sight, isSolved = false } = run;
  const { app, node, show, goal = "running", checks = {}, turns: turnsMax } = options;
  const showsSeveralWorkers = show === "workers";
  // In the variant `sunglasses`, the learner must find out which component is stopped.
  const hidesStates = show === "sunglasses";
  // The chain of objects from the Deployment to its container has no room beside several workers, and a missing link in
  // it would give away a hidden state.
  const showsChain = !showsSeveralWorkers && !hidesStates;

  const atStart = viewFacts.relay(start, options);
  const now = readFirstWorker(run, options);
  const otherWorkers = showsSeveralWorkers ? readOtherWorkers(world, options) : [];
  const components = listComponents(now, otherWorkers, options);
  const links = showsChain ? listLinks(lastWorldWithObjects(run), now, options, sight) : [];
  const service = readService(world, goal, { atStart, now });
  // The learner must restart the hidden component, even if the goal can be reached without it.
  const hasHiddenFault = hidesStates && atStart.stopped.some((name) => now.stopped.includes(name));
  const data: Switchboard = {
    app,
    pods: now.pods,
    desired: now.desired,
    routes: now.routes,
    workers: [now, ...otherWorkers].map(({ name, cpus }) => ({ name, cpus, isReady: isNodeReady(run, name) })),
    components: hidesStates ? hideStates(components, atStart, run, app) : components,
    links,
    isRuntimeStopped: isStopped(world, `${node}/containerd`),
    // `sight` has a cover for each fact that the learner has yet to look up.
    hidesCpus: sight.coverOf("cpus") !== undefined,
    firstPods: atStart.pods.map(({ name }) => name),
    isKubectlFailing: now.stopped.includes("etcd") || now.stopped.includes("kube-apiserver"),
    service,
    address: addressToCall(run, goal),
    goal,
    show,
    checks,
    // A turn is a period in which only one of the `POD_STARTERS` runs.
    turns: turnsMax === undefined ? undefined : { taken: listTurns(start, world, options), limit: turnsMax },
    isSolved,
    isReached: !hasHiddenFault && isGoalReached(now, { goal, service, links }),
  };
  // A level's click handlers can use `facts`. Where components take turns, a click first stops the one that is `awake`.
  const awake = POD_STARTERS.find((name) => stateOf(now, name) !== "down") ?? "none";
  return { data, facts: { awake } };
}

/** An API server that has started without etcd knows no objects, although the Pods still run and must be drawn. */
function lastWorldWithObjects({ world, worlds }: PictureRun): World {
  return worlds.findLast((one) => objectsIn(one, { plural: "nodes" }).length > 0) ?? world;
}

/** Reads the components' states and the node's routes from the present, and the rest from the last known objects. */
function readFirstWorker(run: PictureRun, options: SwitchboardOptions): WorkerView {
  const present = viewFacts.relay(run.world, options);
  const lastKnown = viewFacts.relay(lastWorldWithObjects(run), options);
  // `due` lists the stopped static Pods that only wait for the kubelet to start them.
  return { ...lastKnown, name: options.node, stopped: present.stopped, due: present.due, routes: present.routes };
}

function readOtherWorkers(world: World, options: SwitchboardOptions): readonly WorkerView[] {
  return world.topology.nodes
    .filter(({ name }) => name !== options.node && name !== "control-plane")
    .slice(0, WORKERS_MAX - 1)
    .map(({ name }) => ({ name, ...viewFacts.relay(world, { ...options, node: name }) }));
}

function isNodeReady(run: PictureRun, name: string): boolean {
  const node = objectAt(lastWorldWithObjects(run), { plural: "nodes", name }) as Stored.Node | undefined;
  return node?.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True") === true;
}
