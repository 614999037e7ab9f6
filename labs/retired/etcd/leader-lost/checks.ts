import type { World } from "@workbook/engine";
import { observe, rows, succeeded } from "../../../authoring/steps.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen, Step } from "../../../scenario/step.ts";
import {
  crash,
  delayResponses,
  HEAL,
  IN_FLIGHT_MILLIS,
  MEMBERS,
  partition,
} from "../../../chapters/etcd/leader-crash.ts";
import { leaderOf, withMembers } from "../../../chapters/etcd/members.ts";

/** The runs behind the lab's questions. In each, the leader of three members crashes at a chosen moment. */

const threeMembers = (): World => withMembers(3);

const WRITE = "kubectl create configmap note";

const CRASH_LEADER: Step = ({ start }) => [crash(leaderOf(start))];

const IN_FLIGHT: readonly Step[] = [{ background: WRITE }, `sleep ${IN_FLIGHT_MILLIS / 1000}`];

/** How far the write gets before the leader crashes. */
const WRITES: Readonly<Record<string, readonly Step[]>> = {
  // One way only: the API server talks to a follower, which must still be able to forward the write.
  "leader-only": [
    ({ start }) => [
      partition(
        [leaderOf(start)],
        MEMBERS.filter((name) => name !== leaderOf(start)),
        true,
      ),
    ],
    ...IN_FLIGHT,
    CRASH_LEADER,
    HEAL,
  ],
  "on-majority": [{ faults: MEMBERS.map(delayResponses) }, ...IN_FLIGHT, CRASH_LEADER],
  acknowledged: [WRITE, CRASH_LEADER],
};

/** The follower that misses a write. The API server talks to the other one. */
const LAGGING_MEMBER = "etcd-3";

const RUNS: readonly Run[] = [
  {
    start: threeMembers,
    steps: [
      CRASH_LEADER,
      "sleep 8",
      WRITE,
      ({ start }) => [{ kind: "restart", process: `${leaderOf(start)}/etcd` }],
      "sleep 5",
      observe("order", eventOrder),
    ],
  },
  ...rows(
    "writes",
    WRITES,
    (steps) => [
      ...steps,
      "sleep 20",
      "kubectl get configmap note",
      observe("fate", (observation) => (succeeded(observation) ? "survives" : "lost")),
    ],
    threeMembers,
  ),
  {
    start: threeMembers,
    steps: [
      partition(
        [LAGGING_MEMBER],
        MEMBERS.filter((name) => name !== LAGGING_MEMBER),
      ),
      WRITE,
      CRASH_LEADER,
      HEAL,
      "sleep 20",
      observe(
        "winner",
        (observation) =>
          succeeded(observation) && leaderOf(observation.world) !== LAGGING_MEMBER ? "most-recent-log" : "anyone",
        ({ lines }) => lines.findLast(({ reason }) => reason === "EtcdLeads"),
      ),
    ],
  },
];

export const code: LabCode = { runs: RUNS };

function eventOrder({ start, lines }: Seen): readonly string[] {
  const firstIdOf = (reason: string): number => lines.find((line) => line.reason === reason)?.id ?? Number.NaN;
  const stored = lines.find((line) => line.reason === "ObjectCreated" && line.object?.name === "note");
  const events: readonly (readonly [string, number])[] = [
    ["crash", lines[0]?.id ?? 0],
    ["asks", firstIdOf("EtcdAsksForVotes")],
    ["stands", firstIdOf("EtcdStandsForElection")],
    ["leads", firstIdOf("EtcdLeads")],
    ["write", stored?.id ?? Number.NaN],
    ["old-back", lines.findLast((line) => line.actor.startsWith(leaderOf(start)))?.id ?? Number.MAX_SAFE_INTEGER],
  ];
  return events.toSorted(([, a], [, b]) => a - b).map(([event]) => event);
}
