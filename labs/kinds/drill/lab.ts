// A drill is a lab made in memory: the reduced manifests are its answer, and the event is its scenario.
import { podActivities, printYaml, type Topology, type World } from "@workbook/engine";
import type { Lab, Move } from "../../model/lab.ts";
import {
  CLIENTS_MILLIS,
  EVENTS,
  isServing,
  judgeDrill,
  replacementMillis,
  restartsOf,
  trafficFaults,
} from "./events.ts";
import { nodesFor } from "./placement.ts";
import { imageProfilesFor, reducedObjects } from "./reduce.ts";
import type { DrillId } from "./report.ts";
import type { Subject } from "./subject.ts";

const FILE = "application.yaml";

/** Under this seed, the test runs of each drill include the longest lag and the longest wait. A test checks that. */
const SEED = 50846;

const CONTROLLERS: Readonly<Record<string, readonly string[]>> = {
  Deployment: ["deployment", "replica-set"],
  StatefulSet: ["stateful-set"],
  DaemonSet: ["daemon-set"],
};

export function drillLab(subject: Subject, id: DrillId): Lab {
  const event = EVENTS[id];
  const text = reducedObjects(subject)
    .map((object) => printYaml(JSON.parse(JSON.stringify(object))))
    .join("---\n");
  return {
    id: `drill/${id}`,
    version: 1,
    kind: "fault injection",
    traits: { mayBeLarge: true },
    claims: [],
    cluster: clusterFor(subject),
    isGradedWhole: true,
    seed: SEED,
    files: [{ path: FILE, text, isEditable: true }],
    setUp: [],
    handIn: [`kubectl create -f ${FILE}`],
    predictions: [],
    views: ["cluster", "charts", "timeline"],
    replayPictures: [{ view: "lanes", ...event.picture, for: [id] }],
    play: {
      isWarm: (world) => isWarm(subject, world),
      warmUpMillis: replacementMillis(subject),
      idle: [],
      parameters: event.parameters,
      moves: (drawn, before) => {
        const start: Move = {
          atMillis: CLIENTS_MILLIS,
          steps: [{ faults: trafficFaults(subject, drawn, before) }],
        };
        const delay = (move: Move): Move => ({
          ...move,
          atMillis: move.atMillis + (drawn["eventMillis"] ?? 0),
        });
        return [start, ...event.moves(subject, drawn, before).map(delay)];
      },
      lengthMillis: (drawn) => (drawn["eventMillis"] ?? 0) + event.limitMillis(subject),
      schedules: event.schedules,
    },
    checks: [{ id, kind: "behaviour", points: 1, judge: (evidence) => judgeDrill(subject, id, evidence) }],
    tells: [],
    diagnoses: [],
    solution: { files: { [FILE]: text }, answers: {}, commands: [] },
  };
}

function clusterFor(subject: Subject): Topology {
  const common = ["endpoint-slice", "service-account", "node-lifecycle", "taint-eviction", "disruption"];
  const own = [subject, ...subject.peers].flatMap(({ workload }) => CONTROLLERS[workload.object.kind] ?? []);
  return {
    nodes: nodesFor(subject),
    controllers: [...new Set(own), ...common],
    imageProfiles: imageProfilesFor(subject),
    events: "traced",
    bootstrap: "minimal",
    tokens: "named",
  };
}

/** Every Pod serves without having been restarted. */
function isWarm(subject: Subject, world: World): boolean {
  const pods = podActivities(world);
  const expected = [subject, ...subject.peers].reduce(
    (sum, { workload, replicas }) => sum + (workload.object.kind === "DaemonSet" ? 1 : replicas),
    0,
  );
  return pods.length >= expected && pods.every((pod) => isServing(pod) && restartsOf(pod) === 0);
}
