// How the learner's machine and the API server know each other by their certificates, once somebody looks at these.
import type { CommandSettings } from "../client/command-settings.ts";
import { get, set } from "../kernel/sorted-map.ts";
import { isLaid } from "../runtime/files/host-paths.ts";
import { otherCertificate } from "../runtime/node/daemons.ts";
import { pki } from "../runtime/pki/index.ts";
import type { RuntimeState } from "../runtime/state.ts";
import { KUBECONFIG, runtimeOf } from "./addresses.ts";
import { CONTROL_PLANE, controlPlaneIpOf } from "./topology.ts";
import type { World } from "./world.ts";

function machineOf({ simulation }: World): RuntimeState | undefined {
  return get(simulation.residents, runtimeOf(CONTROL_PLANE))?.state as RuntimeState | undefined;
}

/** A file of the machine of the control plane. */
function fileOf(world: World, folder: string, name: string): string | undefined {
  const state = machineOf(world);
  return get(get(state?.hostVolumes ?? null, folder)?.files ?? null, name)?.text;
}

/** `cp /etc/kubernetes/admin.conf ~/.kube/config`: what kubeadm tells everybody to do, where the certificate in it matters. */
export function withAdministrator(world: World): World {
  const text = world.topology.certificates && fileOf(world, "/etc/kubernetes", "/admin.conf");
  return text === undefined ? world : { ...world, files: set(world.files, KUBECONFIG, text) };
}

export function distrustOf(world: World): Pick<CommandSettings, "certified" | "distrust" | "isOnlyNameWrong"> {
  const machine = machineOf(world);
  const other = machine !== undefined && isLaid(machine) ? otherCertificate(machine) : undefined;
  const served = other ?? fileOf(world, "/etc/kubernetes/pki", "/apiserver.crt") ?? machine?.served;
  if (served === undefined) return {};
  const { now, epochMillis } = world.simulation;
  return pki.distrustOf(served, { host: controlPlaneIpOf(world.topology), now: epochMillis + now });
}
