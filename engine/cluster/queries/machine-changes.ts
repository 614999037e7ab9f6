import { forEach, get } from "../../foundations/kernel/sorted-map.ts";
import { hasKubeadmFiles } from "../../node/os/files/host-paths.ts";
import { withBootFiles } from "../../node/os/system/machine-boot.ts";
import { pki } from "../../node/component-startup/index.ts";
import type { RuntimeState } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import { allNodes } from "../boot/clusters.ts";
import type { World } from "../world.ts";

/** A file of a node that was changed or deleted, or a systemd unit that was stopped. */
export interface MachineChange {
  readonly node: string;
  /** An absolute path, or the name of a unit. */
  readonly name: string;
  readonly how: "changed" | "deleted" | "stopped";
}

/**
 * Lists the nodes' files that were changed or deleted, and the kubelets that were stopped, between two states. New
 * files are not listed.
 */
export function machineChanges(start: World, end: World): readonly MachineChange[] {
  return allNodes(start.topology).flatMap(({ name: node }) => {
    const before = runtimeIn(start, node);
    const after = runtimeIn(end, node);
    if (before === undefined || after === undefined) return [];
    // During a reboot, the runtime is down as well.
    const staysDown = after.isPoweredOff === true || isRunning(end, runtimeOf(node));
    const isStopped = isRunning(start, `${node}/kubelet`) && !isRunning(end, `${node}/kubelet`) && staysDown;
    const units: readonly MachineChange[] = isStopped ? [{ node, name: "kubelet", how: "stopped" }] : [];
    return [...changedFiles(node, before, after), ...units];
  });
}

/** Those of the deleted files whose contents are still somewhere on their node. */
export function movedFiles(start: World, end: World): readonly MachineChange[] {
  return machineChanges(start, end).filter(({ node, name, how }) => {
    const before = runtimeIn(start, node);
    const after = runtimeIn(end, node);
    if (how !== "deleted" || before === undefined || after === undefined) return false;
    const original = originalContentsOf(before, after).get(name);
    return [...fileContentsOf(after).values()].some((text) => text === original);
  });
}

function runtimeIn({ simulation }: World, node: string): RuntimeState | undefined {
  return get(simulation.residents, runtimeOf(node))?.state as RuntimeState | undefined;
}

function isRunning({ simulation }: World, address: string): boolean {
  return get(simulation.residents, address)?.condition === "running";
}

function changedFiles(node: string, before: RuntimeState, after: RuntimeState): readonly MachineChange[] {
  if (before.hostVolumes === after.hostVolumes) return [];
  const old = originalContentsOf(before, after);
  const current = fileContentsOf(after);
  return [...old].flatMap(([name, text]) =>
    current.get(name) === text ? [] : [{ node, name, how: current.has(name) ? "changed" : "deleted" }],
  );
}

/** A node's own files are generated at the first login, so both sides need the same ones. */
function originalContentsOf(before: RuntimeState, after: RuntimeState): ReadonlyMap<string, string> {
  const hasGeneratedFiles = hasKubeadmFiles(after) && !hasKubeadmFiles(before);
  const isGenerated = hasGeneratedFiles && before.settings.daemons !== undefined;
  return fileContentsOf(isGenerated ? pki.withKubeadmFiles(before) : before);
}

function fileContentsOf(state: RuntimeState): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  forEach(withBootFiles(state).hostVolumes, ({ files }, directory) => {
    forEach(files, ({ text, isDirectory }, name) => {
      if (!isDirectory) texts.set(directory === "/" ? name : directory + name, text);
    });
  });
  return texts;
}
