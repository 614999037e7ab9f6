import { advance, boot, inject, viewFacts, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import { durationOf, enqueueMoments } from "./slow-motion.ts";

const calm = advance(boot({ ...workers(1), etcd: { members: 3 } }, { seed: 1 }), { for: 3000 });
const before = viewFacts.etcd(calm);
const leader = before.members.find(({ role }) => role === "leader")!;
const crashed = inject(calm, { kind: "kill", process: leader.address });
const end = advance(crashed, { for: 3000 });
const after = viewFacts.etcd(end, [calm, crashed, end]);

test("the timer that the view shows runs out exactly when its member asks for votes", () => {
  const silent = advance(crashed, { for: 300 });
  const { now, members } = viewFacts.etcd(silent);
  const due = Math.min(...members.map(({ timer }) => now + (timer?.left ?? Infinity)));
  expect(after.moments.find(({ sent }) => sent[0]?.kind === "ask")?.at).toBe(due);
  expect(before.members.map(({ timer }) => String(timer?.hasMissed)).toSorted()).toEqual([
    "false",
    "false",
    "undefined",
  ]);
});

test("an election of a few milliseconds is played for seconds, in order, and a rewind ends it", () => {
  const queue = enqueueMoments([], before, after);
  const votes = queue.filter(({ sent }) => /ask|yes/.test(sent[0]?.kind ?? ""));
  expect(votes.map(({ sent }) => sent[0].kind)).toEqual(["ask", "yes", "ask", "yes"]);
  expect(votes[3].at - votes[0].at).toBeLessThan(50);
  expect(votes.reduce((sum, moment) => sum + durationOf(moment), 0)).toBeGreaterThan(2000);
  expect(enqueueMoments(queue, after, before)).toEqual([]);
});
