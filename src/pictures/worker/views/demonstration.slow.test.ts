import type { ClusterView } from "@workbook/engine";
import { grade, type Lab, labOf, labs, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { recordRuns } from "../../../../labs/grading/replay/recording.ts";
import { startOf } from "../../../../labs/grading/grade.ts";
import { printedBy } from "../../../../labs/authoring/small-world.ts";
import { startLocal } from "../../../worker/local.ts";
import { type RecordedRun, recordRun, stepAt } from "../../../workbench/watch/recorded-run.ts";
import { revealsSolution } from "../../../workbench/watch/reveals-solution.ts";
import { viewsOfCard } from "../../../workbench/cluster/lab-views.ts";
import { observedIn, provideLab } from "../../../runtime/simulation/labs/labs.ts";
import { inlineLab } from "../../../../test/labs/inline-lab.ts";

const lab = (id: string) => labOf(id)!;

/** Both runs begin by killing etcd's leader. */
const { lab: leaderLost } = inlineLab(
  "leader-lost",
  `answer: predictions
cluster: { workers: 1, etcd: { members: 3 } }
predictions: [{ id: written, kind: choice, options: [yes, no] }, { id: unwritten, kind: choice, options: [yes, no] }]
checks: [{ id: written, prediction: written }, { id: unwritten, prediction: unwritten }]
runs:
  - steps:
      - stop: [etcd-3/etcd]
      - sleep 10
      - kubectl create configmap note
      - { observe: written, cel: exitCode == 0 }
  - steps:
      - stop: [etcd-3/etcd]
      - sleep 10
      - kubectl get configmap note
      - { observe: unwritten, cel: exitCode == 0 }`,
);
provideLab(leaderLost);

test("a session plays a run step by step or at once, to the same end, whatever the learner does meanwhile", async () => {
  const session = startLocal(leaderLost.id);
  const shown = () => session.state().frame;
  session.demonstrate(0);
  session.demonstrate("step");
  session.act({ kind: "kill", process: "etcd-2/etcd" });
  while (session.state().frame?.demonstration?.state !== "over") session.demonstrate("step");
  const stepped = shown();
  expect(session.state().log.filter(({ reason }) => reason === "EtcdLeads")).toHaveLength(1);
  expect(await session.typed()).toEqual([]);
  session.demonstrate(0);
  expect(session.state().log).toEqual([]);
  session.demonstrate("finish");
  expect(shown()).toEqual(stepped);
  const { log } = session.state();
  session.seek(1000);
  session.act({ kind: "kill", process: "etcd-2/etcd" });
  session.demonstrate("finish");
  expect(shown()).toEqual({ ...stepped, replaced: { from: 1000, to: stepped?.now } });
  expect(session.state().log).toEqual(log);
});

test("the track reaches every step of an experiment, and a session records one run after another", async () => {
  const session = startLocal(leaderLost.id);
  for (const [run, output] of ["configmap/note created", "not found"].entries()) {
    const recorded = await new Promise<RecordedRun>((resolve) => {
      recordRun(session, run, resolve);
    });
    const { transcript } = recorded.shown;
    expect(JSON.stringify(transcript)).toContain(output);
    expect(stepAt(recorded, 0)).toMatchObject({ now: 0, lineCount: 0 });
    expect(stepAt(recorded, 1)).toMatchObject({ now: session.state().frame?.latest, lineCount: transcript.length });
    const reached = Array.from({ length: 1001 }, (_, index) => stepAt(recorded, index / 1000));
    expect([...new Set(reached)]).toEqual(recorded.steps);
  }
});

test("a replay pauses before its clock starts only for something that can be seen", () => {
  const pausesIn = (id: string, watched: number): number => {
    const session = startLocal(id);
    let pauses = 0;
    for (session.demonstrate(watched); session.state().frame?.now === 0; session.demonstrate("step"))
      if (session.state().frame?.demonstration?.state === "acting") pauses += 1;
    return pauses;
  };
  expect(pausesIn("probes/slow-starter", 0)).toBe(0);
  expect(pausesIn(leaderLost.id, 0)).toBe(1);
});

test("a replay draws a component as down only if the run stopped it", async () => {
  const downIn = async (id: string, watched: number): Promise<unknown> => {
    const session = startLocal(id);
    session.demonstrate(watched);
    session.demonstrate("finish");
    const looked = await session.look({ name: "cluster", options: {} });
    const { components, services } = JSON.parse(looked.kind === "data" ? looked.json : "{}") as ClusterView;
    expect(services.flatMap(({ unrouted = [] }) => unrouted)).toEqual([]);
    return components.filter(({ isUp }) => !isUp).map(({ name }) => name);
  };
  expect(await downIn("crds/two-versions", 0)).toEqual([]);
  expect(await downIn("dns/names-of-the-office", 0)).toEqual(["kube-apiserver"]);
});

test.each([
  ["pod-to-service/hairpin", 0, true],
  ["crds/two-versions", 0, true],
  ["stateful/move-the-database", 1, true],
  ["stateful/start-one-empty", 0, false],
  ["probes/slow-starter", 0, false],
  ["probes/four-mechanisms", 0, false],
])("a run of %s is held back if it carries out the solution", (id, run, isHeldBack) => {
  const session = startLocal(id);
  session.demonstrate(run);
  const card = { files: lab(id).files, reference: lab(id).solution, handIn: lab(id).handIn, words: words.labs[id] };
  expect(revealsSolution(card, session.state().frame!.demonstration!.inputs)).toBe(isHeldBack);
});

test("the story of a hang that is replaced too late ends 30 s after the hang, on the clock of the message", () => {
  const { files, ...rest } = lab("probes/slow-starter").solution;
  const late = { ...rest, files: { "app.yaml": files["app.yaml"]!.replace("periodSeconds: 5", "periodSeconds: 10") } };
  const { failingSchedule, findings } = grade(lab("probes/slow-starter"), late, { count: 8 });
  const { story, failedAtMillis } = failingSchedule!;
  const hang = story.findIndex(({ told }) => told === "hangs");
  expect(failedAtMillis - story[hang]!.atMillis).toBe(30_000);
  expect(findings.find(({ id }) => id === "hang-replaced")?.at).toBe(failedAtMillis);
  expect(story[hang + 1]?.facts["message"]).toMatch(/^Liveness probe failed/);
});

test("an observation cannot run a command that the replay would not show", () => {
  const own = lab("crds/two-versions");
  const steps = [{ observe: "key", read: ({ world }: never) => printedBy(world, "kubectl get pods") }];
  expect(() => recordRuns(own, [{ steps }], startOf(own))).toThrow("must not run anything");
});

test("a calculated truth is not presented as observed", () => {
  expect(observedIn("install/build-a-cluster")).toEqual({});
  expect(Object.keys(observedIn("stateful/in-or-out"))).toEqual(["survives"]);
});

test("every lab has a run or a scenario to watch, is hands-on, or calculates its answers", () => {
  const hasSomething = ({ runs, calculated, kind, predictions, takesCommands, files, play }: Lab): boolean =>
    predictions.length > 0
      ? runs !== undefined || calculated !== undefined || kind === "calculation"
      : takesCommands === true || files.some(({ isEditable }) => isEditable) || Object.keys(play.parameters).length > 0;
  expect(labs.filter((one) => !hasSomething(one)).map(({ id }) => id)).toEqual([]);
});

test.each([
  ["network", "object"],
  ["address", "address"],
] as const)("a calculation without a run that lists the view %s opens with %s, which needs none", (view, first) => {
  expect(viewsOfCard({ views: [view], kind: "calculation", demonstrations: [] }, false)[0]).toBe(first);
});
