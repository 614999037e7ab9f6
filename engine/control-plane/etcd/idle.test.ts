import { expect, test } from "vitest";
import { etcdWorld, etcdMembers, programs, put, sendRequest, wait } from "../../../test/swarm/etcd-world.ts";
import { drawBelow, stream } from "../../foundations/kernel/prng.ts";
import { pause, restart, resume, stop, withoutRule, withRule } from "../../foundations/kernel/faults.ts";
import { linesSince } from "../../foundations/kernel/trace.ts";
import type { World } from "../../foundations/kernel/world.ts";

/** Who led from when in which term: what elections leave behind. */
function history(world: World): readonly string[] {
  return linesSince(world.trace, 0)
    .filter((line) => line.reason.startsWith("Etcd"))
    .map((line) => `${String(line.at).padStart(6)} ${line.actor} ${line.reason} ${String(line.facts?.["term"])}`)
    .toSorted();
}

/** Faults and writes at random moments, far enough apart for the group to come to rest between them. */
function story(seed: number, heartbeats: "every" | "closed-form"): World {
  let prng = stream(seed, "story");
  const draw = (bound: number): number => {
    const drawn = drawBelow(prng, bound);
    prng = drawn.prng;
    return drawn.value;
  };
  let world = etcdWorld(seed % 2 === 0 ? 3 : 5, { seed, settings: { heartbeats } });
  const members = etcdMembers(seed % 2 === 0 ? 3 : 5).map((place) => place.address);
  for (let round = 0; round < 8; round++) {
    world = wait(world, 3000 + draw(4000));
    const address = members[draw(members.length)] ?? "";
    const host = address.split("/")[0] ?? "";
    // Not in the middle of an election: then it depends on the order within a millisecond who wins.
    const outage = draw(2) === 0 ? 200 + draw(600) : 4000 + draw(4000);
    const kind = draw(4);
    if (kind === 0) world = restart(wait(stop(world, address, programs), outage), address, programs);
    if (kind === 1) world = resume(wait(pause(world, address), outage), address);
    if (kind === 2) world = wait(sendRequest(world, address, put(round + 1, "a", String(round))), outage);
    if (kind === 3) {
      const cut = withRule(world, { id: "cut", from: host, to: "*", verdict: { kind: "drop" } });
      world = withoutRule(wait(cut, outage), "cut");
    }
  }
  return wait(world, 5000);
}

test("heartbeats in closed form leave the same leaders in the same terms at the same times as heartbeats that take steps", () => {
  for (let seed = 1; seed <= 30; seed++) {
    const stepped = story(seed, "every");
    const rested = story(seed, "closed-form");
    expect(history(rested), `seed ${seed}`).toEqual(history(stepped));
    expect(rested.steps).toBeLessThan(stepped.steps);
  }
});

test("a write that a follower refuses for its quota starts no election", () => {
  const members = etcdMembers(3).map((place) => place.address);
  let world = wait(etcdWorld(3, { seed: 1, settings: { quotaBytes: 1 } }), 5000);
  const elections = history(world);
  for (const [index, address] of [...members, ...members].entries())
    world = wait(sendRequest(world, address, put(index + 1, "a", "b")), 5000);
  expect(history(world)).toEqual(elections);
});
