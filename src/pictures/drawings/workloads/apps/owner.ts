// What sets a workload's number of replicas, which is for the learner to find.
import type { World } from "@workbook/engine";
import { about, namespaceFlag, printed, specOf } from "../../reading/clues.ts";
import { workloadOf } from "../../reading/groups.ts";
import { listObjects } from "../../reading/lookup.ts";
import type { GroupMark, PartMark } from "../../reading/marks.ts";
import { type Clue, coverOf, type Sight } from "../../reading/sight.ts";

const FLUX_LABEL = "kustomize.toolkit.fluxcd.io/name";
const HELM_ANNOTATION = "meta.helm.sh/release-name";

interface Owner {
  /** Empty if there is none. */
  readonly name: string;
  readonly clues: readonly Clue[];
}

export function readOwner(world: World, app: GroupMark, hasSeen: Sight): PartMark | undefined {
  if (app.kind === undefined) return undefined;
  const { name, clues } = findOwner(world, app);
  // Every "?" first offers the same command, because the offer must not be the answer.
  const look =
    name === "HPA" && hasSeen([specOf(app.name)]) ? "get hpa" : `describe ${app.kind.toLowerCase()} ${app.name}`;
  const cover = coverOf(hasSeen, `kubectl ${look}${namespaceFlag(app.namespace)}`, clues);
  return cover === undefined
    ? { kind: "account", value: name, state: "plain" }
    : { kind: "account", value: "", state: "hidden", cover };
}

function findOwner(world: World, { name, namespace }: GroupMark): Owner {
  const autoscalers = listObjects(world, "horizontalpodautoscalers", namespace);
  if (autoscalers.some(({ spec }) => spec.scaleTargetRef.name === name))
    return { name: "HPA", clues: [printed(name, /\bhpa\b|HorizontalPodAutoscaler|MINPODS|scaleTarget/i)] };
  const metadata = workloadOf(world, { name, namespace })?.metadata;
  if (metadata?.labels?.[FLUX_LABEL] !== undefined)
    return {
      name: "Flux",
      clues: [...about(name, printed(FLUX_LABEL)), { command: /^flux\b/, shows: [name, /Kustomization/] }],
    };
  if (metadata?.annotations?.[HELM_ANNOTATION] !== undefined)
    return {
      name: "Helm",
      clues: [printed(name, HELM_ANNOTATION), ...about(name, { command: /\bhelm\b/, shows: ["deployed"] })],
    };
  return { name: "", clues: [specOf(name)] };
}
