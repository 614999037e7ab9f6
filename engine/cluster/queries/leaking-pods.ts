import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { serversOf } from "../../node/os/connections/servers-in.ts";
import type { RuntimeState } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import type { World } from "../world.ts";

/** The UIDs of the Pods with a server whose memory grows without end. */
export function leakingPods({ simulation, topology }: World): readonly string[] {
  return topology.nodes.flatMap(({ name }) => {
    const runtime = get(simulation.residents, runtimeOf(name))?.state as RuntimeState | undefined;
    return values(runtime?.containers ?? null)
      .filter((container) => serversOf(container).some(({ program }) => program.leakBytesPerSecond > 0))
      .map(({ view }) => view.uid);
  });
}
