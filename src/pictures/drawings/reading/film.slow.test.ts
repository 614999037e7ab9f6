import { grade, type Lab, labOf, prepare, type Submission } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { drawReport } from "../../../../test/labs/drawn-report.ts";
import { inlineLab } from "../../../../test/labs/inline-lab.ts";
import { oneConnectionLab, pricesManifest } from "../../../../test/labs/small-labs.ts";
import { liveDrawing } from "../../worker/lab-picture/live.ts";
import type { NodePlacement } from "../scheduling/nodes/model.ts";
import type { Packets } from "../network/packets/model.ts";
import { blameOf } from "../control-plane/quorum/blame.ts";
import type { Quorum } from "../control-plane/quorum/reader.ts";
import type { SharesContent } from "../traffic/shares/model.ts";
import type { Film } from "./film.ts";

interface ClusterContents {
  readonly nodes: Film<NodePlacement>;
  readonly packets: Film<Packets>;
  readonly quorum: Film<Quorum>;
  readonly shares: SharesContent;
}

const typed = (...commands: string[]): Submission => ({ files: {}, answers: {}, commands });

/** The films of an untouched lab, and of an answer that fails. */
function filmsOf<View extends keyof ClusterContents>(view: View, named: Lab | string, answer: Submission, seen?: []) {
  const lab = typeof named === "string" ? labOf(named)! : named;
  const prepared = prepare(lab);
  const report = grade(lab, answer, { prepared, count: 1 });
  const result = drawReport(lab, prepared, answer, { ...report, seen });
  const filmOf = (drawing: LabDrawing | undefined) => {
    expect(drawing?.options.view).toBe(view);
    return drawing?.snapshot.pictures[0] as ClusterContents[View];
  };
  return {
    live: filmOf(liveDrawing(lab, [prepared.start])),
    failed: filmOf(result?.kind === "failed" ? result.drawing : undefined),
  };
}

describe("a drain", () => {
  test("keeps an outage in the picture after its Pod has been replaced, and plays Pod by Pod", () => {
    const answer = typed("kubectl uncordon worker-2", "kubectl drain worker-1 --disable-eviction");
    const { states } = filmsOf("nodes", "maintenance/stuck-drain", answer).failed;
    const { pods, timelines } = states.at(-1)!;
    expect(pods.filter(({ isGood }) => !isGood)).toEqual([]);
    expect(timelines.find(({ name }) => name === "ledger")?.downSeconds).toBeGreaterThan(0);
    const left = states.map((state) => state.pods.filter(({ node }) => node === "worker-1").length);
    expect([...new Set(left)]).toEqual([3, 2, 1, 0]);
  });

  test("shows the numbers of budgets and a cordon only once they are seen", () => {
    const { live, failed } = filmsOf("nodes", "maintenance/stuck-drain", typed("kubectl label node worker-1 old=yes"));
    const factsOf = ({ states }: typeof live) => {
      const { pods, nodes } = states.at(-1)!;
      return [pods.find(({ app }) => app === "mailer")?.budget, nodes[1].state];
    };
    expect(factsOf(live)).toEqual([undefined, "ready"]);
    expect(factsOf(failed)).toEqual([{ ready: 0, needed: 1 }, "cordoned"]);
  });
});

test("where each packet is lost is hidden until it is seen", () => {
  const { live, failed } = filmsOf(
    "packets",
    "pod-to-pod-cross-node/one-way",
    typed("ssh worker-1 ip route add 10.9.0.0/24 dev eth0"),
  );
  expect(live.states[0].lanes.map(({ fault }) => fault)).toEqual(["hidden", "hidden"]);
  expect(failed.states[0].lanes.map(({ fault }) => fault)).toMatchObject([
    { leg: "reply", at: "receiverNode", kind: "astray" },
    { leg: "request", at: "receiverNode", kind: "notForwarded" },
  ]);
});

test.each([[[]], [["kubectl exec web-1 -- curl -m 1 10.96.0.44", "ssh worker-1 ip route add 10.9.0.0/24 dev eth0"]]])(
  "a check after %j shows no cause",
  (lines) => {
    const { failed } = filmsOf("packets", "glossary/broken-path", typed(...lines), []);
    expect(new Set(failed.states[0].lanes.map(({ fault }) => fault))).toEqual(new Set(["hidden"]));
  },
);

test("a load balancer's packets are followed to each of its servers", () => {
  const [vip, service, first, , forwarding] = labOf("load-balancing/build-lvs-nat")!.solution.commands;
  const { failed } = filmsOf("packets", "load-balancing/build-lvs-nat", typed(vip, service, first, forwarding));
  expect(failed.states[0].lanes).toMatchObject([
    { to: { name: "web-1", address: "10.20.0.11" }, fault: { at: "receiver" } },
    { to: { name: "web-2" }, fault: { at: "router", kind: "elsewhere", server: "web-1" } },
  ]);
});

/** The fourth member of its etcd was added but never started, and the test stops the second. */
const { lab: unstartedMember } = inlineLab(
  "unstarted-member",
  `answer: commands
seed: 36
cluster: { workers: 1, etcd: { members: 3, machines: true } }
setUp: ["etcdctl member add etcd-4 --peer-urls=https://192.168.64.204:2380", sleep 6]
durationSeconds: 6
faults: [{ atSeconds: 1, steps: [{ stop: [etcd-2/etcd] }] }]
picture: { view: quorum, switchedOff: etcd-2 }`,
);

test("a member that never started counts against the quorum", () => {
  const { live, failed } = filmsOf("quorum", unstartedMember, typed());
  expect(live.states).toMatchObject([{ votes: 2, voters: 4, isWritten: false, needed: 3 }]);
  expect(failed.states).toMatchObject([{ votes: 2, voters: 4, isWritten: false, needed: 3 }]);
});

test("a load balancer that ignores its weights is drawn with each server's portion", () => {
  const lines = labOf("load-balancing/build-lvs-nat")!.solution.commands.map((line) => line.replace("wrr", "rr"));
  expect(filmsOf("packets", "load-balancing/build-lvs-nat", typed(...lines)).failed.states[0].lanes).toMatchObject([
    { portion: { count: 4, wanted: 6 }, isGood: false },
    { portion: { count: 4, wanted: 2 }, isGood: false },
  ]);
});

test("only a look shows which ENI a lost packet takes, and which one has its address", () => {
  const answer = typed("ssh worker-1 ip rule add from 192.168.64.58 lookup 2 pref 1536");
  const { live, failed } = filmsOf("packets", "pod-to-pod-cross-node/wrong-eni", answer);
  expect(live.states[0].lanes[0].enis).toEqual([{ name: "eth0" }, { name: "eth1" }, { name: "eth2" }]);
  expect(failed.states[0].lanes[0]).toMatchObject({
    fault: { kind: "wrongEni", address: "192.168.64.58" },
    enis: [
      { isUsed: false, hasSource: false },
      { isUsed: true, hasSource: false },
      { isUsed: false, hasSource: true },
    ],
  });
});

test("a healthy member that was removed is the culprit, and the saved write is no success", () => {
  const answer = typed("etcdctl member remove 883615e0f59df644");
  const [state] = filmsOf("quorum", unstartedMember, answer).failed.states;
  expect(blameOf(state)).toMatchObject({ culprit: { name: "etcd-2" }, isJudged: false });
});

test("a proxy that calls its own Service is drawn as a loop", () => {
  const answer = { files: { "prices.yaml": pricesManifest("proxy", "prices") }, answers: {}, commands: [] };
  const { live, failed } = filmsOf("shares", oneConnectionLab(), answer);
  expect([live.isLoop, failed.isLoop]).toEqual([false, true]);
});
