import type { Api } from "@workbook/engine";
import type { Fields, ManifestObject } from "./manifest.ts";
import { patchFor } from "./patches/patches.ts";
import type { Member, Subject } from "./subject.ts";

export function podPatch({ workload }: Member, spec: Fields): ManifestObject {
  return patchFor(workload, { template: { spec } });
}

export function containerPatch(subject: Subject, container: Api.Container, fields: Fields): ManifestObject {
  const list = subject.pod.containers.includes(container) ? "containers" : "initContainers";
  return podPatch(subject, { [list]: [{ name: container.name, ...fields }] });
}
