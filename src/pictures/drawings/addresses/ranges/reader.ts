import { exec } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import { blocksOf, routesOf } from "../blocks/blocks.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { findObject, listObjects } from "../../reading/lookup.ts";

export interface RangesPicture {
  readonly ranges: Readonly<Record<"nodes" | "pods" | "services", string>>;
  readonly service: Readonly<Record<"name" | "address", string>>;
  readonly nodes: readonly Readonly<Record<"name" | "address" | "podCidr" | "podAddress", string>>[];
}

const REVEAL = 0.9;

export const rangesReader: Reader<"ranges", RangesPicture> = { read: rangesOf };

/** The addresses of a Service, the nodes and one Pod on each, with the ranges that they come from. */
function rangesOf(run: RecordedRun, picture: Picture): PictureResult<RangesPicture> {
  const { world } = run.execution;
  const pods = listObjects(world, "pods", "default");
  const name = String(picture["service"]);
  const address = findObject(world, "services", name, "default")?.spec?.clusterIP;
  if (address === undefined) throw new Error(`there is no Service "${name}"`);
  const nodes = listObjects(world, "nodes").map(({ metadata, spec, status }) => ({
    name: metadata.name,
    address: status?.addresses?.[0]?.address ?? "",
    podCidr: spec?.podCIDR ?? "",
    podAddress: pods.find((pod) => pod.spec?.nodeName === metadata.name)?.status?.podIP ?? "",
  }));
  const link = routesOf(world, nodes[0]?.name ?? "").find((route) => /^\S+ dev eth0/.test(route));
  const ranges = {
    nodes: link?.split(" ")[0] ?? "",
    pods: blocksOf(run).data.cluster.cidr,
    services: exec(world, "kubectl get servicecidr kubernetes -o 'jsonpath={.spec.cidrs[0]}'").stdout,
  };
  return { data: { ranges, service: { name, address }, nodes }, reveal: REVEAL };
}
