// Reads a figure about etcd as an animation: a level's scene for each change in the cluster, and every message that the
// members exchange.
import { advance, type World } from "@workbook/engine";
import { type Execution, keyframesOf } from "@workbook/labs";
import type { PictureResult, Run } from "../../contract.ts";
import { findLastKey, raftFacts } from "./facts.ts";
import { followSteps } from "./figure-steps.ts";
import type { DrawnMember, KeyScene, RaftOptions } from "./key-model.ts";
import { readKeyScene } from "./key-reader.ts";
import type { RaftFrame, RaftMessage, RaftPicture } from "./model.ts";

const SAMPLE_MILLIS = 25;

export function readFigure(run: Run, options: RaftOptions): PictureResult<RaftPicture> {
  const { execution, figure } = run;
  const key = options.key ?? findLastKey(execution.world) ?? "";
  const hasClient = options.client ?? options.key !== undefined;
  const show = partsOf(options);
  const read = (world: World): PictureResult<KeyScene> =>
    readKeyScene({ ...run, world, moment: "live" }, key, { ...options, show });
  // A figure with a speed keeps running, and is read again and again, so it needs only the present.
  const keepsRunning = figure?.spec.speed !== undefined;
  const worlds = keepsRunning ? [execution.world] : sampleWorlds(execution);
  const addSteps = keepsRunning ? undefined : followSteps(run, key);
  const samples = worlds.map((world): RaftFrame => {
    const { data } = read(world);
    const shops = hasClient ? (addSteps?.(data.shops, world) ?? data.shops) : [];
    return { at: world.simulation.now, scene: { ...data, shops } };
  });
  // The state before the latest click is not drawn. It only reveals which log entries have been overwritten since.
  const { data: before } = read(figure?.beforeAction ?? run.start);
  return {
    data: { frames: framesOf(samples, before), flights: messagesIn(samples) },
    facts: { ...read(execution.world).facts, ...raftFacts(run, key) },
  };
}

function partsOf({ show, plain, votes }: RaftOptions): KeyScene["show"] {
  const parts: KeyScene["show"] = show ?? (plain === true ? [] : ["timers", "terms", "logs"]);
  return votes === true ? [...parts, "votes"] : parts;
}

/** Keeps the first and the last sample, and those in which something has changed. */
function framesOf(samples: readonly RaftFrame[], before: KeyScene): readonly RaftFrame[] {
  let { members } = before;
  const frames = samples.map(({ at, scene }) => {
    members = scene.members.map((member, index) => memberOf(member, members[index], scene.show));
    return { at, scene: { ...scene, members, flights: [] } };
  });
  const fingerprints = frames.map(fingerprintOf);
  return frames.filter((_, index) => index === frames.length - 1 || fingerprints[index] !== fingerprints[index - 1]);
}

/** `order` identifies a message. Those in the first sample were sent earlier. */
function messagesIn(samples: readonly RaftFrame[]): readonly RaftMessage[] {
  const messages = new Map<number, RaftMessage>();
  for (const [index, { at, scene }] of samples.entries())
    for (const message of scene.flights.filter(({ order }) => !messages.has(order)))
      messages.set(message.order, { ...message, sentAt: index === 0 ? undefined : at });
  return [...messages.values()];
}

/** A run records only a few worlds. This simulates those between them, so that brief messages and roles are seen. */
function sampleWorlds(execution: Execution): readonly World[] {
  const recorded = keyframesOf(execution);
  return recorded.flatMap((world, index) => {
    const next = recorded[index + 1];
    if (next === undefined) return [world];
    const samples = [world];
    for (let until = world.simulation.now + SAMPLE_MILLIS; until < next.simulation.now; until += SAMPLE_MILLIS)
      samples.push(advance(samples.at(-1) ?? world, { until }));
    return samples;
  });
}

/** A text that is equal for two frames between which nothing has happened, except that election timers have run down. */
function fingerprintOf({ at, scene }: RaftFrame): string {
  const members = scene.members.map(({ timer, ...member }) => [member, timer && [at + timer.left, timer.hasMissed]]);
  return JSON.stringify({ ...scene, members });
}

function memberOf(member: DrawnMember, previous: DrawnMember | undefined, show: KeyScene["show"]): DrawnMember {
  const { writes = [] } = member;
  const dropped = previous?.writes?.find(
    (old) => !old.isCommitted && !writes.some(({ index, value }) => index === old.index && value === old.value),
  );
  const pending = writes.findLast(({ isCommitted }) => !isCommitted);
  return {
    ...member,
    // Without its log or revision in the picture, a member shows a write as soon as it has it.
    value: show.includes("logs") || show.includes("revisions") ? member.value : (pending?.value ?? member.value),
    timer: show.includes("timers") ? member.timer : undefined,
    // Once a leader has overwritten an entry, all later frames keep showing it.
    overwritten: dropped?.value ?? previous?.overwritten,
  };
}
