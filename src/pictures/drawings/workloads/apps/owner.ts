// What sets a workload's number of replicas.
import type { World } from "@workbook/engine";
import { workloadOf } from "../../reading/groups.ts";
import { listObjects } from "../../reading/lookup.ts";
import type { GroupMark, PartMark } from "../../reading/marks.ts";
import type { Sight } from "../../reading/sight.ts";

const FLUX_LABEL = "kustomize.toolkit.fluxcd.io/name";
const HELM_ANNOTATION = "meta.helm.sh/release-name";

export function readOwner(world: World, app: GroupMark, sight: Sight): PartMark | undefined {
  if (app.kind === undefined) return undefined;
  const cover = sight.coverOf("owner", app.name);
  return cover === undefined
    ? { kind: "account", value: findOwner(world, app), state: "plain" }
    : { kind: "account", value: "", state: "hidden", cover };
}

/** Empty if there is none. An HPA that has an owner only carries out that object's settings. */
function findOwner(world: World, { name, namespace }: GroupMark): string {
  const autoscalers = listObjects(world, "horizontalpodautoscalers", namespace);
  const autoscaler = autoscalers.find(({ spec }) => spec.scaleTargetRef.name === name);
  if (autoscaler !== undefined) return autoscaler.metadata.ownerReferences?.[0]?.kind ?? "HPA";
  const metadata = workloadOf(world, { name, namespace })?.metadata;
  if (metadata?.labels?.[FLUX_LABEL] !== undefined) return "Flux";
  return metadata?.annotations?.[HELM_ANNOTATION] === undefined ? "" : "Helm";
}
