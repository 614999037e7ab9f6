import { objectsIn, type World } from "@workbook/engine";
import type { Vocabulary } from "./completion.ts";
import { homeFilesOf } from "./files.ts";

const programs = [
  "cat",
  "clear",
  "curl",
  "echo",
  "etcdctl",
  "flux",
  "git",
  "grep",
  "head",
  "helm",
  "help",
  "kubectl",
  "kustomize",
  "ls",
  "nano",
  "node",
  "openssl",
  "sleep",
  "sort",
  "ssh",
  "tail",
  "vi",
  "wc",
];
const verbs = [
  "annotate",
  "api-resources",
  "apply",
  "cluster-info",
  "cordon",
  "create",
  "delete",
  "describe",
  "diff",
  "drain",
  "edit",
  "events",
  "exec",
  "explain",
  "expose",
  "get",
  "label",
  "logs",
  "patch",
  "replace",
  "rollout",
  "run",
  "scale",
  "set",
  "taint",
  "top",
  "uncordon",
  "version",
  "wait",
];

/** Kinds by the names that a learner types; the last is the plural under which the API serves them. */
const kinds: readonly (readonly string[])[] = [
  ["po", "pod", "pods"],
  ["deploy", "deployment", "deployments"],
  ["rs", "replicaset", "replicasets"],
  ["svc", "service", "services"],
  ["ep", "endpoints"],
  ["endpointslice", "endpointslices"],
  ["no", "node", "nodes"],
  ["ns", "namespace", "namespaces"],
  ["cm", "configmap", "configmaps"],
  ["secret", "secrets"],
  ["ev", "event", "events"],
  ["sa", "serviceaccount", "serviceaccounts"],
  ["ds", "daemonset", "daemonsets"],
  ["sts", "statefulset", "statefulsets"],
  ["job", "jobs"],
  ["cj", "cronjob", "cronjobs"],
  ["ing", "ingress", "ingresses"],
  ["netpol", "networkpolicy", "networkpolicies"],
  ["pvc", "persistentvolumeclaim", "persistentvolumeclaims"],
  ["pv", "persistentvolume", "persistentvolumes"],
  ["hpa", "horizontalpodautoscaler", "horizontalpodautoscalers"],
  ["pdb", "poddisruptionbudget", "poddisruptionbudgets"],
];

/** What Tab can complete in a world. */
export function vocabularyOf(world: World): Vocabulary {
  const files = Object.keys(homeFilesOf(world));
  return {
    programs,
    verbs,
    kinds: kinds.flatMap((names) => names.slice(-2)),
    files,
    namesOf: (kind, namespace = "default") => namesOf(world, kind, namespace),
  };
}

function namesOf(world: World, kind: string, namespace: string): readonly string[] {
  const plural = kinds.find((names) => names.includes(kind))?.at(-1);
  if (plural === undefined) return [];
  const objects = objectsIn(world, { plural });
  return objects
    .filter((object) => (object.metadata.namespace ?? namespace) === namespace)
    .flatMap((object) => object.metadata.name ?? []);
}
