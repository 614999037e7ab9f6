import type { Stored, World } from "@workbook/engine";
import { listObjects } from "../../reading/lookup.ts";

export function podAt(world: World, ip: string): Stored.Pod | undefined {
  return listObjects(world, "pods").find(({ status }) => status?.podIP === ip);
}

export function podsBehind(world: World, service: Stored.Service | undefined): readonly Stored.Pod[] {
  if (service?.spec?.selector === undefined) return [];
  const labels = Object.entries(service.spec.selector);
  const pods = listObjects(world, "pods", service.metadata.namespace);
  return pods.filter(({ metadata }) => labels.every(([key, value]) => metadata.labels?.[key] === value));
}
