// Finds whether requests to the application's Service are served. Some tasks ask whether the Service survives an outage
// of the control plane. Their picture withholds the answer until the learner has called the Service.
import { type RelayView, trace, type World } from "@workbook/engine";
import type { PictureRun } from "../../contract.ts";
import type { Component } from "./components.ts";
import type { Switchboard } from "./model.ts";

/** The engine's summaries of the cluster, when the lab began and at present. */
type Views = Readonly<Record<"atStart" | "now", RelayView>>;

/** How the trace, which is the simulation's log, writes the packet with which a server accepts a connection. */
const SYN_ACK = "TCP S.";

export function readService(world: World, goal: Switchboard["goal"], views: Views): Switchboard["service"] {
  const state = serviceStateOf(views.now);
  const component = findComponentToDoWithout(goal, views);
  const isAnswerWithheld = state === "served" && component !== undefined && awaitsCall(world, component);
  return isAnswerWithheld ? "untested" : state;
}

/** What becomes of the requests that the lab sends in the background. `routes` are the Pods that get them. */
export function serviceStateOf({ routes = [] }: RelayView): Switchboard["service"] {
  if (routes.length === 0) return "noRoute";
  return routes.some(({ fails }) => fails) ? "failing" : "served";
}

/** The Service's cluster IP, if the task includes a call to it. It is `?` until the learner has looked it up. */
export function addressToCall({ world, sight }: PictureRun, goal: Switchboard["goal"]): string | undefined {
  const isYetToBeLookedUp = sight.coverOf("address") !== undefined;
  if (isYetToBeLookedUp) return "?";
  const goalIncludesCall = goal === "outage" || goal === "restored";
  return goalIncludesCall ? findClusterIp(world) : undefined;
}

/** Finds the component during whose outage the learner must call the Service, if the task is of that kind. */
function findComponentToDoWithout(goal: Switchboard["goal"], { atStart, now }: Views): Component | undefined {
  const isInitialEtcdOutage = atStart.stopped.includes("etcd") && now.stopped.includes("etcd");
  if (isInitialEtcdOutage) return "etcd";
  // The goal `outage` asks the learner to stop the API server. Until they stop anything, there is nothing to withhold.
  return goal === "outage" && now.stopped.length > 0 ? "kube-apiserver" : undefined;
}

/**
 * Whether the Service has accepted no connection since the component stopped. Only the learner's commands count, because
 * the background requests leave no packets in the trace.
 */
function awaitsCall(world: World, component: Component): boolean {
  const clusterIp = findClusterIp(world);
  if (clusterIp === undefined) return false;
  const lines = trace(world);
  const stop = lines.findLast(
    ({ actor, reason }) => actor === `control-plane/${component}` && /^Process(Stopped|Killed|Failed)$/.test(reason),
  );
  const packets = lines.filter(({ at, reason }) => reason === "PacketPassed" && at >= (stop?.at ?? 0));
  return !packets.some(({ facts }) => facts?.["source"] === clusterIp && facts["kind"] === SYN_ACK);
}

/** The cluster IP to which the lab sends its background requests, which the engine calls a flow. */
function findClusterIp({ topology }: World): string | undefined {
  const to = topology.flows?.[0]?.to;
  return to !== undefined && "serviceIp" in to ? to.serviceIp : undefined;
}
