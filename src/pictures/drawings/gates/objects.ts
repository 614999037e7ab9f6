import type { Api, World } from "@workbook/engine";
import { listObjects } from "../reading/lookup.ts";

export function podAt(world: World, ip: string): Api.Pod | undefined {
  return listObjects(world, "pods").find(({ status }) => status?.podIP === ip);
}

export function podsBehind(world: World, service: Api.Service | undefined): readonly Api.Pod[] {
  if (service?.spec?.selector === undefined) return [];
  const labels = Object.entries(service.spec.selector);
  const pods = listObjects(world, "pods", service.metadata.namespace ?? "");
  return pods.filter(({ metadata }) => labels.every(([key, value]) => metadata.labels?.[key] === value));
}
