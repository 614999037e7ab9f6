// Reads the address-map scene in which hosts are drawn along a cable, and the first one, the sender, pings the others,
// which are its targets. With the option `scene: pings`, the reader pings every target itself. With `latest-ping`, it
// shows the learner's own ping.
import type { World } from "@workbook/engine";
import type { PingTrial } from "@workbook/labs";
import type { Sight } from "../../reading/sight.ts";
import { listGroups } from "./address-groups.ts";
import type { AddressMapOptions, Cable, Host, SceneReading } from "./model.ts";
import { toAddress } from "./parse.ts";
import { findService, readSender, WANTED_SERVICE } from "./read-hosts.ts";
import { readPlan } from "./read-plan.ts";
import { listOwnRanges, listTakenRanges } from "./read-ranges.ts";
import { NO_LEARNER_PINGS, readLearnerPings, readTarget, type Target } from "./read-targets.ts";

/** A subnet's first and last address, and that of the bridge. */
const ADDRESSES_NOT_FOR_PODS = 3;

export function readCable(world: World, options: AddressMapOptions, sight: Sight): SceneReading {
  const sender = readSender(world, options);
  const showsLearnerPing = options.scene === "latest-ping";
  const learnerPings = showsLearnerPing ? readLearnerPings(world, options, sender.name) : NO_LEARNER_PINGS;
  const targets = (options.hosts ?? []).map((host) => readTarget(world, options, host, learnerPings));
  const pings = targets.flatMap((target) => target.pings);
  const { route = "", error } = pings.at(-1) ?? {};
  const services = listServices(world, options, targets);

  // If the task is to plan a cluster's address ranges, the learner's plan is drawn instead of the present ranges.
  const planned = options.ranges === "plan" ? readPlan(world, options.podsMin ?? 0) : undefined;
  const ownRanges = planned?.ranges ?? listOwnRanges(world, options, { sender, services }, sight);
  const scene: Cable = {
    kind: "cable",
    hosts: [sender, ...services, ...targets.map(({ host }) => host)],
    losses: listLosses(pings),
    isLoop: pings.some(({ responders }) => responders.includes(sender.name)),
    route,
    error,
    // A task about routes names the host that must be cut off, so the drawing may mark it too.
    revealsCutOff: options.ranges === "routes",
    // The broadcast and multicast addresses that the learner can ping.
    groups:
      showsLearnerPing && options.steps === undefined
        ? listGroups([sender, ...targets].map(({ address }) => address))
        : [],
    capacity: planned?.capacity ?? capacityOf(sender, options),
  };
  return {
    scene,
    ...(planned && { plan: planned.plan }),
    // The address that is marked on the rulers.
    subject: showsLearnerPing ? toAddress(learnerPings.drawn[0]?.destination) : sender.address,
    ranges: [...listTakenRanges(options), ...ownRanges],
    // For a figure's captions: the route that the last ping took, and how many hosts did not reply.
    facts: { route, lost: scene.hosts.filter(({ state }) => state === "silent").length },
  };
}

/**
 * Lists the Services that have taken a target's address. The goal `catch` asks the learner to create such a Service,
 * so a placeholder is drawn until there is one.
 */
function listServices(world: World, { goals = [] }: AddressMapOptions, targets: readonly Target[]): readonly Host[] {
  const services = targets.flatMap(({ host, address }) =>
    host.icon === "service" ? [] : (findService(world, address) ?? []),
  );
  const isWanted = goals.some(({ kind }) => kind === "catch");
  return services.length === 0 && isWanted ? [WANTED_SERVICE] : services;
}

/** Names the machines at which pings were lost. For each such ping, that is the last one that routed it. */
function listLosses(pings: readonly PingTrial[]): readonly string[] {
  const lost = pings.filter(({ responders }) => responders.length === 0);
  return [...new Set(lost.map(({ routedBy }) => routedBy))];
}

/** Counts the Pods that fit into the sender's subnet, if the task wants a number of them. */
function capacityOf({ address }: Host, { podsMin: wanted }: AddressMapOptions): Cable["capacity"] {
  if (wanted === undefined || address?.prefixLength === undefined) return undefined;
  return { count: 2 ** (32 - address.prefixLength) - ADDRESSES_NOT_FOR_PODS, wanted };
}
