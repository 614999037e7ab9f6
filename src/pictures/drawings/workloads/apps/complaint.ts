import type { World } from "@workbook/engine";
import { namespaceFlag, quoting } from "../../reading/clues.ts";
import { outputLinesOf } from "../../reading/commands.ts";
import { allPodsOf, isLasting, isReadyAndLasting, workloadOf } from "../../reading/groups.ts";
import type { GroupMark } from "../../reading/marks.ts";
import { coverOf, type Sight } from "../../reading/sight.ts";
import type { AppMark } from "./model.ts";

/** What a short bubble leaves out: the preamble, the details in parentheses and the policy's version. */
const REFUSAL_NOISE = /^.*? is forbidden: (?:error looking up [^:]*: )?| \([^)]*\)|PodSecurity |:latest(?=":)/g;
/** Likewise: the gRPC prefix, the image's registry, and everything after the image. */
const KUBELET_NOISE = /^rpc error:.*? desc = |(?<=image ")[^"]*\/|(?<=image "[^"]*"):.*/g;

export function readComplaint(world: World, app: GroupMark, hasSeen: Sight): Pick<AppMark, "complaint" | "cover"> {
  const { text, look } = complaintOf(world, app) ?? {};
  if (text === undefined || look === undefined) return {};
  const cover = coverOf(hasSeen, look + namespaceFlag(app.namespace), [quoting(text)]);
  if (cover === undefined) return { complaint: text };
  // A Pod that is only starting has nothing to explain.
  return app.pods.some(({ state }) => state === "failing" || state === "missing") ? { cover } : {};
}

interface Complaint {
  readonly text: string | undefined;
  readonly look: string;
}

/** Why an app's Pods are not created or do not run: a refusal, the kubelet's message, or a line of the log. */
function complaintOf(world: World, { name, namespace }: GroupMark): Complaint | undefined {
  const conditions = workloadOf(world, { name, namespace })?.status?.conditions ?? [];
  const refusal = conditions.find(({ type }) => type === "ReplicaFailure")?.message;
  if (refusal !== undefined) return { text: refusal.replace(REFUSAL_NOISE, ""), look: "kubectl get events" };
  const pod = allPodsOf(world, { name, namespace }).findLast((one) => isLasting(one) && !isReadyAndLasting(one));
  if (pod === undefined) return undefined;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const [waiting] = [...initContainerStatuses, ...containerStatuses].flatMap(({ state }) => state?.waiting ?? []);
  if (/Config|Image/.test(waiting?.reason ?? ""))
    return { text: waiting?.message?.replace(KUBELET_NOISE, ""), look: "kubectl get events" };
  const log = outputLinesOf(world, `kubectl logs ${pod.metadata.name} -n ${namespace}`);
  return {
    text: log.find((line) => /error|fatal/i.test(line)) ?? log.at(-1),
    look: `kubectl logs ${pod.metadata.name}`,
  };
}
