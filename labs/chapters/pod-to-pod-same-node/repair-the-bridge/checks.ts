import { type Condition, goal } from "../../../checks/goals.ts";
import {
  allPings,
  getsReply,
  hostPing,
  throughRouters,
  untranslated,
  type Ping,
} from "../../../checks/network/pings.ts";
import { hasOnly, networkOf } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const HOSTS = { api: "10.6.0.2", cache: "10.6.0.3", db: "10.6.0.4", queue: "10.6.0.5" };

function reaches(reason: string, to: keyof typeof HOSTS): Condition {
  const crossesBridge = ({ hops }: Ping): Fact | undefined =>
    hops.some(({ step, device, kind }) => step === "bridge" && device === "br0" && kind === "echo-request")
      ? undefined
      : phrase("not-bridged", { to });
  return allPings(
    reason,
    (world) => [hostPing(world, "api", to, HOSTS[to])],
    getsReply,
    crossesBridge,
    untranslated,
    throughRouters(0),
  );
}

const noPermanentEntry: Condition = {
  reason: "queue/static",
  inWorld: (world) =>
    Object.values(networkOf(world, "worker-1").spaces).flatMap(({ name = "worker-1", neighbours }) =>
      Object.entries(neighbours).flatMap(([entry, { isPermanent }]) =>
        isPermanent === true ? phrase("permanent-entry", { name, entry }) : [],
      ),
    )[0],
};

export const code: LabCode = {
  checks: {
    cache: goal(reaches("cache", "cache")),
    db: goal(reaches("db", "db")),
    queue: goal(
      reaches("queue", "queue"),
      noPermanentEntry,
      ...Object.entries(HOSTS).map(([name, ip]) => hasOnly("queue/addresses", name, `${ip}/24`)),
    ),
  },
};
