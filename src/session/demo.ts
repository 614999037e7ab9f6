import type { ClusterView, PodSummary } from "@workbook/engine";
import type { LogLine, Session } from "./session.ts";

/** The id under which the first page's cluster is started. */
export const DEMO = "home/demo";

/** What the first page shows before anybody has touched it: the same cluster, looked at while the page was built. */
export interface DemoCard {
  readonly view: ClusterView;
}

/** What a visitor can do to it with one press. */
export type DemoAct = "delete-pod" | "crash-node" | "back";

/** The Cluster view's data at the moment shown. */
export async function clusterIn(session: Session): Promise<ClusterView> {
  const looked = await session.look({ name: "cluster", options: {} });
  if (looked.kind === "failed") throw new Error(looked.message);
  return JSON.parse(looked.json) as ClusterView;
}

/** The Pods of the Deployments in a cluster. */
export function replicasIn({ workloads }: ClusterView): readonly PodSummary[] {
  return workloads.flatMap(({ children }) => children).flatMap(({ pods }) => pods);
}

export async function perform(session: Session, act: DemoAct): Promise<void> {
  const view = await clusterIn(session);
  const { frame, log } = session.state();
  if (frame === undefined) return;
  switch (act) {
    case "delete-pod": {
      const pod = replicasIn(view).find(({ health }) => health === "ready");
      if (pod !== undefined) session.command(`kubectl delete pod ${pod.name} --wait=false`);
      session.setPace(1);
      break;
    }
    case "crash-node": {
      const node = view.nodes.find(({ isUp }) => isUp);
      if (node !== undefined) session.act({ kind: "crash-host", host: node.name });
      // The cluster waits five minutes before it gives the node's Pods up: fifteen seconds of the visitor's.
      session.setPace(20);
      break;
    }
    case "back": {
      const last = toldOf(log, frame.now).findLast((line) => deedIn(line) !== undefined);
      session.seek(last === undefined ? 0 : last.at - 1);
      break;
    }
  }
}

/** What a first-time visitor wants to be told: who did what about it, not each call on the way. */
const TELLING: ReadonlySet<string> = new Set([
  ...["ObjectDeleted", "TooFewPods", "TooManyPods", "PodAssumed", "PodUnschedulable", "ContainerStarted"],
  ...["NodeSilent", "NodeTainted", "TaintNotTolerated"],
]);

export function toldOf(log: readonly LogLine[], now: number): readonly LogLine[] {
  const isTold = (line: LogLine): boolean => TELLING.has(line.reason) || deedIn(line) !== undefined;
  return log.filter((line) => !line.isSystem && line.at <= now && isTold(line));
}

/** What the visitor did, where a line tells of that. */
export function deedIn({
  reason,
  actor,
  user,
  object,
}: LogLine): { readonly act: DemoAct; readonly name: string } | undefined {
  const [host = "", program] = actor.split("/");
  if (reason === "ProcessKilled" && program === "kubelet") return { act: "crash-node", name: host };
  const isDeleted = reason === "ObjectUpdated" && user === "kubernetes-admin" && object?.kind === "Pod";
  return isDeleted ? { act: "delete-pod", name: object.name } : undefined;
}
