// Follows one change through the components, from the trace of a run.
import { trace, type TraceLine, viewFacts, type World } from "@workbook/engine";
import { keyframesOf } from "@workbook/labs";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { clusterFacts, podsIn } from "../../reading/cluster-facts.ts";
import { countWhere } from "../../reading/measures.ts";
import { type Component, COMPONENTS } from "../switchboard/components.ts";
import {
  EXTRAS,
  type RelayNode,
  type RelayOptions,
  type RelayPhase,
  type RelayPicture,
  type RelayVisit,
} from "./model.ts";
import { beatAt, EVEN_BEATS, readManifests, readPulse, readRoom } from "./read-extras.ts";
import { listSteps, OUTAGE_BEATS, resultOfChange, stepOf, timeSteps } from "./steps.ts";

/** The beats at which a component stops and the change sets out. A manifest is seen to move before that. */
const OPENINGS = { usual: { stop: -1, change: 0.3 }, manifests: { stop: 1.6, change: 2.4 } };
const CLOSING_BEATS = 2;
const SAMPLES = 16;

/** The part of the picture that depends on what kind of run it plays. */
interface Plot extends Pick<RelayPicture, "beats" | "visits" | "reply"> {
  readonly stoppedAt: number;
}

export const relayReader: Reader<"relay", RelayPicture> = {
  read: relayOf,
  showsTrouble: ({ outage }) => outage !== undefined,
  measures: (relay) => [countWhere("handedOn", [relay], ({ outage }) => outage === undefined)],
  replay: () => ({ isEmpty: false }),
};

function relayOf(run: RecordedRun, picture: Picture): PictureResult<RelayPicture> {
  const { follow, show } = optionsOf(picture);
  const { start, execution } = run;
  const lines = trace(execution.world, start.simulation.trace?.line.id);
  const { stop, restart, stopped, stops } = findOutage(lines);
  const { stoppedAt, ...plot } =
    show === "heartbeats" ? plotSilence(run, lines) : plotChange(run, lines, { follow, show });
  const held = plot.visits.find(({ component }) => component === stopped);
  const { component: reached, outcome, end = 0 } = plot.visits.at(-1) ?? {};

  const before = podsOf(start);
  const after = podsOf(execution.world);
  const added = after.filter(({ name }) => !before.some((pod) => pod.name === name));
  // With `cpus`, the squares stand for the earlier Pods.
  const pods = show === "cpus" ? added : [...before, ...added];
  const beforeRestart =
    restart && keyframesOf(execution).findLast(({ simulation }) => (simulation.trace?.line.id ?? 0) < restart.id);
  return {
    data: {
      ...plot,
      show,
      hasEtcd: follow.includes("etcd") || !follow.includes("kube-apiserver"),
      desired: Number(clusterFacts(viewFacts.cluster(execution.world))["desired"]),
      outage: stopped && {
        component: stopped,
        nodes: [...new Set(stops.map(({ actor }) => actor.slice(0, actor.indexOf("/"))))],
        from: stoppedAt,
        until: restart && held && held.arrival + OUTAGE_BEATS,
      },
      nodes: listWorkers(run, lines, show),
      pods: pods.map((pod) => ({
        name: pod.name,
        node: pod.node ?? "",
        isNew: added.includes(pod),
        isDeleted: !after.some(({ name, health }) => name === pod.name && health !== "terminating"),
      })),
      phases: [
        phaseOf(start, -plot.beats, pods),
        ...(beforeRestart && held ? [phaseOf(beforeRestart, held.arrival, pods)] : []),
        phaseOf(execution.world, end, pods),
      ],
      manifests: show === "manifests" ? readManifests(run, stop) : [],
    },
    facts: { reached, outcome, node: added[0]?.node ?? "none" },
    reveal: (end + plot.beats) / 2 / plot.beats,
  };
}

function listWorkers(run: RecordedRun, lines: readonly TraceLine[], show: RelayOptions["show"]): readonly RelayNode[] {
  const workers = viewFacts.cluster(run.start).nodes.filter(({ name }) => name !== "control-plane");
  return workers.map(({ name }) => ({
    name,
    ...(show === "cpus" && { room: readRoom(run, name) }),
    ...(show === "heartbeats" && { pulse: readPulse(run, lines, name) }),
  }));
}

type Chosen = Required<Pick<RelayOptions, "follow">> & { readonly show: RelayOptions["show"] };

function optionsOf(picture: Picture): Chosen {
  const { follow = COMPONENTS, show } = picture as Picture & RelayOptions;
  if (follow.length === 0 || follow.some((name) => !COMPONENTS.includes(name)))
    throw new Error(`the relay picture follows some of ${COMPONENTS.join(", ")}`);
  if (show !== undefined && !EXTRAS.includes(show))
    throw new Error(`the relay picture shows one of ${EXTRAS.join(", ")}`);
  return { follow, show };
}

interface OutageLines extends Readonly<Record<"stop" | "restart", TraceLine | undefined>> {
  readonly stopped: Component | undefined;
  /** One for each process, such as the kubelet of each node. */
  readonly stops: readonly TraceLine[];
}

/** Only the first component that stops is drawn as stopped. */
function findOutage(lines: readonly TraceLine[]): OutageLines {
  const all = lines.filter((line) => /^Process(Killed|Stopped)$/.test(line.reason) && componentOf(line) !== undefined);
  const [stop] = all;
  const stopped = stop && componentOf(stop);
  const restart = lines.find(({ reason, actor }) => reason === "ProcessStarted" && actor === stop?.actor);
  return { stop, restart, stopped, stops: all.filter((line) => componentOf(line) === stopped) };
}

function plotChange(run: RecordedRun, lines: readonly TraceLine[], { follow, show }: Chosen): Plot {
  const { restart, stopped } = findOutage(lines);
  const opening = OPENINGS[show === "manifests" ? show : "usual"];
  const hasTraffic = viewFacts.cluster(run.execution.world).requests.length > 0 && follow.includes("kube-proxy");
  const steps = listSteps(run, lines, { hasReplicaSet: show === "watches", hasTraffic });
  const visits = timeSteps(steps, { follow, show, opening: opening.change, restarted: restart && stopped });
  return {
    beats: (visits.at(-1)?.end ?? 0) + CLOSING_BEATS,
    visits,
    reply: /\b(created|scaled|deleted|restarted|configured)\b/.exec(resultOfChange(run).terminal)?.[0],
    stoppedAt: opening.stop,
  };
}

/** Nothing is changed, and the only step is that of the controller which notices a silent node. */
function plotSilence(run: RecordedRun, lines: readonly TraceLine[]): Plot {
  const visits = lines
    .filter(({ reason }) => reason === "NodeSilent")
    .slice(0, 1)
    .map(({ at }): RelayVisit => {
      const end = beatAt(run, at);
      return { ...stepOf("marked"), isPlayed: false, start: end, arrival: end, end };
    });
  return { beats: EVEN_BEATS, visits, reply: undefined, stoppedAt: beatAt(run, findOutage(lines).stop?.at ?? 0) };
}

/** `known` has every Pod of the run, because a request may go to one that is gone. */
function phaseOf(world: World, start: number, known: ReturnType<typeof podsOf>): RelayPhase {
  const sample = viewFacts.cluster(world).requests.slice(-SAMPLES);
  const requests = sample.map(({ ip, outcome }) => ({
    pod: known.find((pod) => pod.ip === ip)?.name ?? "",
    isServed: outcome === "served",
  }));
  return { start, pods: podsOf(world).map(({ name }) => name), requests };
}

function podsOf(world: World): ReturnType<typeof podsIn> {
  return podsIn(viewFacts.cluster(world));
}

function componentOf({ actor }: TraceLine): Component | undefined {
  return /^control-plane\/.*-controller$/.test(actor)
    ? "kube-controller-manager"
    : COMPONENTS.find((name) => actor.endsWith(`/${name}`));
}
