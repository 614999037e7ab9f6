// The Redis servers of a namespace as they really are, which a grade must know without a password or a connection.
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import { leaderOf, liveDatabase } from "../../node/applications/databases/live-settings.ts";
import { replicationIn } from "../../node/applications/databases/replication.ts";
import { parseStore } from "../../node/applications/databases/store.ts";
import { serversOf } from "../../node/os/connections/servers-in.ts";
import { diskOf } from "../../node/os/files/container-disk.ts";
import { fileAt } from "../../node/os/files/file-system.ts";
import { type RuntimeState, sandboxOf } from "../../node/state.ts";
import { runtimeOf } from "../addresses.ts";
import type { World } from "../world.ts";

export interface RedisServer {
  readonly pod: string;
  readonly ip: string;
  readonly isLeader: boolean;
  /** The address of the Pod that a replica follows, while its link is up. */
  readonly follows: string | undefined;
  readonly data: ReadonlyMap<string, string>;
}

export function redisServersOf({ simulation, topology }: World, namespace: string): readonly RedisServer[] {
  return topology.nodes.flatMap(({ name }) => {
    const runtime = get(simulation.residents, runtimeOf(name))?.state as RuntimeState | undefined;
    if (runtime === undefined) return [];
    return values(runtime.containers).flatMap((container) => {
      const sandbox = sandboxOf(runtime, container);
      const database = serversOf(container).find(({ program }) => program.name === "redis-server")?.program.database;
      if (database === undefined || sandbox?.view.namespace !== namespace) return [];
      const disk = diskOf(runtime, container, sandbox);
      const { settings, path } = liveDatabase(database, disk);
      return {
        pod: sandbox.view.name,
        ip: sandbox.view.ip,
        isLeader: leaderOf(settings) === undefined,
        follows: replicationIn(disk).link,
        data: parseStore(fileAt(disk, path)?.text ?? ""),
      };
    });
  });
}
