import { goal } from "../../../checks/goals.ts";
import { allPings, getsReply, meshOf } from "../../../checks/network/pings.ts";
import { isDelivered, isUntranslated, podTraffic } from "../../../checks/network/node-tables.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const NODES = ["worker-1", "worker-2", "worker-3"];
const mesh = meshOf(NODES);

const routesDirectly = podTraffic(
  "direct",
  NODES,
  isDelivered,
  (at, to) =>
    ({ exit }) =>
      at.node === to.node || exit?.via === to.ip ? undefined : phrase("detour"),
);

export const code: LabCode = {
  checks: {
    reach: goal(
      allPings("reach", mesh, getsReply),
      podTraffic("reach/nat", NODES, () => isUntranslated),
    ),
    direct: goal(routesDirectly),
  },
};
