// After kubernetes v1.36 pkg/kubelet/server/stats/summary.go; not modelled: files, network, the single system containers.
import type { Pod } from "../pod-type.ts";
import { rfc3339 } from "../../../foundations/formats/time.ts";
import type { Address } from "../../../foundations/kernel/process.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import type { NodeLoad } from "../../container-runtime/cri.ts";
import type { KubeletTurn } from "../state.ts";

/** The assumed CPU usage of an idle node with containerd and the kubelet. */
const SYSTEM_CPU_MILLI = 100;

const NANO_PER_MILLI = 1_000_000;

/** GET /stats/summary: what the node and each container use now. */
export function sendStatsSummary(
  turn: KubeletTurn,
  request: { readonly client: Address; readonly id: number },
  load: NodeLoad,
): void {
  const { state, now } = turn;
  const time = rfc3339(state.epochMillis + now);
  const usage = (cpuMilli: number, memoryBytes: number): object => ({
    cpu: { time, usageNanoCores: cpuMilli * NANO_PER_MILLI },
    memory: { time, workingSetBytes: memoryBytes },
  });
  const pods = [...new Set(load.containers.map(({ uid }) => uid))].flatMap((uid) => {
    const pod = get(state.workers, uid)?.pod;
    if (pod === undefined) return [];
    const containers = load.containers
      .filter((container) => container.uid === uid)
      .map(({ name, startedAt, cpuMilli, memoryBytes }) => ({
        name,
        startTime: rfc3339(state.epochMillis + startedAt),
        ...usage(cpuMilli, memoryBytes),
      }));
    return [{ podRef: referenceOf(pod), containers }];
  });
  const demandMilli = load.containers.reduce((sum, container) => sum + container.cpuMilli, SYSTEM_CPU_MILLI);
  const cpuMilli = Math.min(demandMilli, state.settings.node.cpuMilli);
  const memoryBytes = Math.min(load.memoryBytes, state.settings.node.memoryBytes);
  const body = { node: { nodeName: state.settings.node.name, ...usage(cpuMilli, memoryBytes) }, pods };
  const response = { code: 200, body };
  turn.effects.push({ kind: "send", to: request.client, message: { kind: "response", id: request.id, response } });
}

function referenceOf({ metadata }: Pod): object {
  const { name, namespace, uid } = metadata;
  return { name, namespace, uid };
}
