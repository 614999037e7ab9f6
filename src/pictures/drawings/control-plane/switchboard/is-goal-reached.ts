// Decides whether the cluster is in the state that the switchboard drawing's option `goal` names. This only tells
// whether the picture shows trouble. The lab's checks decide the grade.
import type { RelayView } from "@workbook/engine";
import { COMPONENTS } from "./components.ts";
import type { Switchboard } from "./model.ts";
import { serviceStateOf } from "./read-service.ts";

/** `view` is what is true in the cluster, and `drawn` is as much of it as the learner has found out. */
export function isGoalReached(view: RelayView, drawn: Pick<Switchboard, "goal" | "service" | "links">): boolean {
  const { pods, desired, missing: missingPods, stopped: stoppedComponents } = view;
  const isServed = serviceStateOf(view) === "served";
  switch (drawn.goal) {
    case "running": {
      // Without a Deployment, no replicas are desired, and the Pods that exist must run.
      const wanted = desired > 0 ? desired : Math.max(1, pods.length);
      return pods.filter(({ stage }) => stage === "running").length >= wanted;
    }
    case "unscheduled":
      return pods.some(({ stage }) => stage === "unscheduled");
    case "missing":
      return pods.length === 0 && missingPods > 0;
    case "dead":
      // `stage` is what is true on the node, and `status` what was last reported. So a container has exited unnoticed.
      return (
        stoppedComponents.includes("kubelet") &&
        pods.some(({ stage, status }) => stage === "dead" && status === "Running")
      );
    case "served":
      return isServed;
    case "stopped":
      // Requests are still served although every component is stopped.
      return stoppedComponents.length === COMPONENTS.length && isServed;
    case "outage":
      // The learner must call the Service while the API server is stopped. Only then is it drawn as served.
      return stoppedComponents.includes("kube-apiserver") && drawn.service === "served";
    case "restored":
      // The Deployment exists again, and everything works.
      return desired > 0 && stoppedComponents.length === 0 && isServed;
    case "listed":
      // The learner has listed each link in the chain of objects from the Deployment to its container.
      return drawn.links.every(({ state }) => state === "present");
  }
}
