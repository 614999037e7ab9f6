// The calls of the CNI plugins for one Pod.
import { viewFacts } from "@workbook/engine";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { podsIn } from "../../reading/cluster-facts.ts";
import { outputOnNode } from "./first-node.ts";

export interface PluginCallsPicture {
  /** The plugin of the first conflist, and its IPAM plugin. */
  readonly plugins: readonly { readonly name: string; readonly isInstalled: boolean }[];
  readonly pod: string;
  readonly address: string | undefined;
  readonly status: string;
}

interface Conflist {
  readonly plugins: readonly [{ readonly type: string; readonly ipam: { readonly type: string } }];
}

/** The share of the run at which the result is drawn. */
const REVEAL = 0.92;

export const pluginCallsReader: Reader<"plugin-calls", PluginCallsPicture> = { read: pluginCallsOf };

function pluginCallsOf({ execution: { world } }: RecordedRun): PictureResult<PluginCallsPicture> {
  const [pod] = podsIn(viewFacts.cluster(world));
  if (pod === undefined) throw new Error("the plugin-calls picture needs a Pod");
  const conflist = JSON.parse(outputOnNode(world, "cat $(ls /etc/cni/net.d/* | head -1)")) as Conflist;
  const [{ type, ipam }] = conflist.plugins;
  const installed = outputOnNode(world, "ls /opt/cni/bin").split(/\s+/);
  const plugins = [type, ipam.type].map((name) => ({ name, isInstalled: installed.includes(name) }));
  return { data: { plugins, pod: pod.name, address: pod.ip, status: pod.status }, reveal: REVEAL };
}
