// After kubernetes v1.36 pkg/kubelet/nodestatus/setters.go MachineInfo; not modelled: device plugins.
import type { NodeStatus } from "../../../api/generated/stored.ts";
import { compareQuantities, quantityOf } from "../../../api/quantity.ts";
import type { KubeletSettings } from "../settings.ts";
import { allocatableOf } from "./allocatable.ts";

type Resources = Readonly<Record<string, string>>;

interface NodeResources {
  readonly allocatable: Resources;
  readonly capacity: Resources;
}

/** The machine's resources. Whatever else a client has added to the Node's capacity is allocatable in full. */
export function nodeResources(settings: KubeletSettings, stored: NodeStatus | undefined): NodeResources {
  const { node } = settings;
  const kibi = (bytes: number): string => `${Math.floor(bytes / 1024)}Ki`;
  const cores = (milli: number): string => (milli % 1000 === 0 ? String(milli / 1000) : `${milli}m`);
  const { cpuMilli, memoryBytes } = allocatableOf(settings);
  const common = { "hugepages-1Gi": "0", "hugepages-2Mi": "0", pods: String(node.podsMax) };
  return {
    allocatable: {
      ...stored?.capacity,
      cpu: cores(cpuMilli),
      ...common,
      "ephemeral-storage": "95551679124",
      memory: kibi(memoryBytes),
    },
    capacity: {
      cpu: cores(node.cpuMilli),
      ...common,
      "ephemeral-storage": "103682900Ki",
      memory: kibi(node.memoryBytes),
    },
  };
}

/** The extended resources that are still allocatable, although they have left the capacity. */
export function withdrawnResources(stored: NodeStatus | undefined): readonly string[] {
  return Object.keys(stored?.allocatable ?? {}).filter(
    (name) => name.includes("/") && stored?.capacity?.[name] === undefined,
  );
}

/** Whether the next status update would change the Node's resources. */
export function hasOutdatedResources(settings: KubeletSettings, stored: NodeStatus | undefined): boolean {
  const { allocatable, capacity } = nodeResources(settings, stored);
  const differs = (actual: Resources, reported: Resources = {}): boolean =>
    Object.entries(actual).some(([name, amount]) => {
      const other = reported[name];
      return other !== amount && compareQuantities(quantityOf(amount), quantityOf(other ?? "-1")) !== 0;
    });
  return (
    differs(allocatable, stored?.allocatable) ||
    differs(capacity, stored?.capacity) ||
    withdrawnResources(stored).length > 0
  );
}
