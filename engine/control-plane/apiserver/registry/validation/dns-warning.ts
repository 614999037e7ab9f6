// Follows kubernetes v1.36 pkg/registry/{core/pod,apps/*,batch/*}/strategy.go WarningsOnCreate.
import { dnsLabelProblems } from "../../../../api/names.ts";

/** Warns if a Pod's name is not a valid host name. */
export function podNameWarnings(name: string): readonly string[] {
  return warningsOf(name, "the Pod's hostname");
}

/** Warns if a workload's name would give its Pods invalid host names. */
export function workloadNameWarnings(name: string): readonly string[] {
  return warningsOf(name, "Pod names and hostnames");
}

function warningsOf(name: string, where: string): readonly string[] {
  const problems = dnsLabelProblems(name);
  if (problems.length === 0) return [];
  return [
    `metadata.name: this is used in ${where}, which can result in surprising behavior; a DNS label is recommended: [${problems.join(" ")}]`,
  ];
}
