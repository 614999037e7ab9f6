// What the CNI plugins of the first node do: the calls for one Pod, and the files in which host-local records addresses.
import { exec, viewFacts, type World } from "@workbook/engine";
import type { Picture } from "../../../session/explorable.ts";
import { podsIn } from "../cluster-facts.ts";
import { type PictureResult, type RecordedRun, textOption } from "../picture-source.ts";
import { scenesOf } from "../sampling.ts";

export interface PluginCallsPicture {
  /** The plugin of the first conflist, and its IPAM plugin. */
  readonly plugins: readonly { readonly name: string; readonly isInstalled: boolean }[];
  readonly pod: string;
  readonly address: string | undefined;
  readonly status: string;
}

export interface AddressScene {
  readonly files: readonly string[];
  readonly pods: readonly { readonly name: string; readonly ip: string | undefined }[];
}

interface Conflist {
  readonly plugins: readonly [{ readonly type: string; readonly ipam: { readonly type: string } }];
}

function outputOf(world: World, command: string): string {
  return exec(world, `ssh ${world.topology.nodes[0]?.name ?? ""} '${command}'`).stdout;
}

export function pluginCallsOf({ execution: { world } }: RecordedRun): PictureResult<PluginCallsPicture> {
  const [pod] = podsIn(viewFacts.cluster(world));
  if (pod === undefined) throw new Error("the plugin-calls picture needs a Pod");
  const conflist = JSON.parse(outputOf(world, "cat $(ls /etc/cni/net.d/* | head -1)")) as Conflist;
  const [{ type, ipam }] = conflist.plugins;
  const installed = outputOf(world, "ls /opt/cni/bin").split(/\s+/);
  const plugins = [type, ipam.type].map((name) => ({ name, isInstalled: installed.includes(name) }));
  return { data: { plugins, pod: pod.name, address: pod.ip, status: pod.status }, facts: {}, reveal: 0.92 };
}

export function addressFilesOf(run: RecordedRun, picture: Picture): PictureResult<readonly AddressScene[]> {
  const scenes = scenesOf<AddressScene>(run, (world) => {
    const files = [...(outputOf(world, `ls ${textOption(picture, "directory")}`).match(/^[\d.]+$/gm) ?? [])];
    const pods = podsIn(viewFacts.cluster(world)).map(({ name, ip }) => ({ name, ip }));
    // A Pod's status lags behind the files.
    return pods.filter(({ ip }) => ip !== undefined).length === files.length || world === run.execution.world
      ? { files, pods }
      : undefined;
  });
  return { data: scenes, facts: {}, reveal: 0.92 };
}
