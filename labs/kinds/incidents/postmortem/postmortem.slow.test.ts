import { exec, type World } from "@workbook/engine";
import { describe, expect, test } from "vitest";
import { dataFiles } from "../../../../src/lab-files/generated.ts";
import { translationOf } from "../../../../src/lab-files/translation.ts";
import { setUp } from "../../../../test/templating/incident-trial.ts";
import { startOf } from "../../../grading/grade.ts";
import { substitute } from "../../../scenario/placeholders.ts";
import { translatedSource } from "../../../templating/data-files.ts";
import { generate } from "../../../catalog/generate.ts";
import { FIRST_GENERATION } from "../generation.ts";
import type { Incident } from "../incident.ts";
import { drawIncident } from "../plan.ts";
import { postmortemOf } from "../postmortem.ts";
import { ticketOf } from "./diagram.ts";
import { risksLeft } from "./risks.ts";
import { causesLeft } from "./workarounds.ts";

const incidentWith = (cause: number, application = 1, source = dataFiles) =>
  generate(drawIncident(source, { seed: 1, level: 1, cause, application })!, source) as Incident;

const starts = new Map<number, World>();

function attempt(cause: number, lines: (solution: readonly string[]) => readonly string[]) {
  const incident = incidentWith(cause);
  const start = starts.get(cause) ?? startOf(incident.lab);
  starts.set(cause, start);
  const commands = substitute(lines(incident.lab.solution.commands), incident.application.variables);
  const end = commands.reduce(
    (world, line) => exec(world, line.replace(/^k /, `kubectl -n ${namespaceOf(incident)} `)).world,
    start,
  );
  return { incident, start, end, postmortem: () => postmortemOf(incident, start, end) };
}

const namespaceOf = ({ application }: Incident) => application.namespaces[0];

const placesIn = ({ replay }: ReturnType<typeof postmortemOf>) => [
  ...new Set(replay.requests.flatMap(({ failure }) => failure?.part ?? [])),
];

test.each(["en", "zh-Hans"])(
  "the ticket's parts in %s are the whole task, and no cause shows in the diagram",
  (language) => {
    const source = translatedSource(dataFiles, translationOf(language));
    for (const application of [1, 2, 3, 4]) {
      const incident = incidentWith(3, application, source);
      const { report, description, goal, rules, diagram } = ticketOf(incident, source("incidents"));
      expect([report, description, goal, rules].map((text) => text.length > 10)).not.toContain(false);
      expect([report, description, goal, rules].join("").replaceAll(/\s/g, "")).toBe(
        incident.words.task.replaceAll(/\s/g, ""),
      );
      expect(diagram.entry).toBe(application % 2 === 1 ? "ingress" : "load-balancer");
      expect(diagram.tiers).toHaveLength(incident.application.workloads.length);
      expect(ticketOf(incidentWith(4, application, source), source("incidents")).diagram).toEqual(diagram);
    }
  },
);

describe("a cordoned node", () => {
  test("the recovery is reported although the repair was the last command", () => {
    const postmortem = attempt(3, (solution) => ["sleep 30", "k get pods", ...solution]).postmortem();
    const { result, timeline, replay, remarks } = postmortem;
    expect(timeline.at(-1)).toEqual({ kind: "recovery", at: result.repairedAt });
    expect(result.repairedAt).toBeGreaterThan(30_000);
    expect(result.commands).toBe(2);
    expect(result.lost).toBe(replay.requests.filter(({ at }) => at >= 0 && at < result.repairedAt!).length);
    expect(placesIn(postmortem)).toEqual(["db"]);
    expect([replay.pods[0]?.tiers.db, replay.pods.at(-1)?.tiers.db]).toEqual([["pending"], ["ready"]]);
    expect(remarks).toEqual([]);
  });

  test("a failure moves with the learner's commands, and an outage is not blamed on them", () => {
    const postmortem = attempt(3, () => [
      "k scale deploy/<<cache>> --replicas=0",
      "sleep 25",
      "k delete ingress <<web>>",
    ]).postmortem();
    expect(placesIn(postmortem)).toEqual(["db", "cache", "entry"]);
    expect(postmortem.result.repairedAt).toBeUndefined();
    expect(postmortem.remarks.map(({ kind }) => kind)).toEqual(["cordon"]);
  });

  test("the Ingress's 503 is the front end's only if that has no endpoints", () => {
    const postmortem = attempt(3, () => ["k scale deploy/<<web>> --replicas=0", "sleep 30"]).postmortem();
    expect(postmortem.replay.requests.at(-1)).toMatchObject({ result: "503", failure: { part: "web" } });
  });

  test("each command of a list counts", () => {
    const { result } = attempt(3, () => ["true; true && true | cat; sleep 1"]).postmortem();
    expect(result.commands).toBe(3);
  });

  test("a toleration leaves the cause in place", () => {
    const patch = `k patch sts <<db>> -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}'`;
    const { remarks } = attempt(3, () => [patch, "k delete pod <<db>>-0"]).postmortem();
    expect(remarks.map(({ kind }) => kind)).toEqual(["workaround", "cordon", "toleration"]);
  });

  const affinityTo = (values: readonly string[]) => {
    const nodeSelectorTerms = [{ matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values }] }];
    const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
    return `k patch deploy <<web>> -p '${JSON.stringify({ spec: { template: { spec: { affinity } } } })}'`;
  };
  const clusterIp = "$(kubectl -n <<ns>> get service <<db>> -o jsonpath={.spec.clusterIP})";
  test.each([
    ["k set env deploy/<<api>> URL=postgres://a:<<dbPassword>>@db", ["password"]],
    ["k create configmap notes --from-literal=cache=<<cachePassword>>", ["password"]],
    [`k set env deploy/<<api>> DATABASE_HOST=${clusterIp}`, ["address"]],
    ["k create rolebinding a --role=settings-reader --serviceaccount=<<ns>>:default", ["subject"]],
    ["k create rolebinding a --role=settings-reader --group=system:serviceaccounts:<<ns>>", ["subject"]],
    ["k set resources deploy/<<api>> --limits=cpu=500", ["limit"]],
    [`k patch deploy <<web>> -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'`, ["pin"]],
    [affinityTo(["worker-1"]), ["pin"]],
    [affinityTo(["worker-1", "worker-2"]), []],
    ["k set resources deploy/<<api>> --limits=cpu=2,memory=1Gi", []],
    ["k set env deploy/<<api>> LISTEN_ADDRESS=0.0.0.0 PEER=10.0.0.1", []],
    ["k create secret generic copy --from-literal=password=<<dbPassword>>", []],
    ["k create rolebinding a --role=settings-reader --serviceaccount=<<ns>>:<<api>>", []],
  ])("`%s` leaves the risks %j", (line, kinds) => {
    const { start, end } = attempt(3, (solution) => [...solution, line]);
    expect(risksLeft(start, end).map(({ kind }) => kind)).toEqual(kinds);
  });
});

test("where only some requests fail, the learner answers only for failures of another kind", () => {
  // A policy admits the front end's Pods on one node only.
  const lucky = attempt(38, () => ["k create configmap note", "<<request>>", "sleep 60"]).postmortem();
  expect(placesIn(lucky)).toEqual(["api"]);
  expect(lucky.timeline.map(({ kind }) => kind)).not.toContain("recovery");
  expect(lucky.remarks).toEqual([]);
  const scale = (replicas: number) => `k scale deploy/<<cache>> --replicas=${replicas}`;
  const { remarks } = attempt(38, (solution) => [...solution, scale(0), "sleep 90", scale(1)]).postmortem();
  expect(remarks).toEqual([{ kind: "downtime", text: expect.stringMatching(/cost \d+ requests.*--replicas=0/) }]);
});

test.each([21, 25, 26, 27, 47])("the other repair of cause %i completes the change, and is no workaround", (cause) => {
  const id = drawIncident(dataFiles, { seed: 1, level: 1, cause, application: 1, generation: FIRST_GENERATION });
  const incident = generate(id!, dataFiles) as Incident;
  const { start } = setUp(incident);
  const { right, completedWhen: _, ...plain } = incident.causes[0]!;
  const end = [...Object.values(right!)[0]!, "sleep 30"].reduce((world, line) => exec(world, line).world, start);
  expect(causesLeft(incident, start, end)).toEqual([]);
  expect(causesLeft({ ...incident, causes: [plain] }, start, end)).not.toEqual([]);
});

test("an old change is followed by what exposed it, and an override leaves it in place", () => {
  // The API's ConfigMap has made it listen on its loopback address since the next restart.
  const { incident, start, end, postmortem } = attempt(30, () => ["k set env deploy/<<api>> LISTEN_ADDRESS=0.0.0.0"]);
  expect(causesLeft(incident, start, end)).toEqual([expect.stringMatching(/^ConfigMap .*-config$/)]);
  expect(causesLeft(incident, start, attempt(30, (solution) => solution).end)).toEqual([]);
  const { timeline } = postmortem();
  const [cause, exposure] = timeline.filter((entry) => entry.kind === "change" && entry.cause !== undefined);
  expect([cause, exposure]).toMatchObject([{ role: "cause" }, { role: "exposure" }]);
  expect(exposure!.at - cause!.at).toBeGreaterThan(30 * 60_000);
  const earlyEffects = timeline.slice(0, timeline.indexOf(exposure!)).filter(({ kind }) => kind === "effect");
  expect(earlyEffects.map(({ at }) => at - cause!.at < 60_000)).toEqual([true]);
});

test("a risk that the cause brought is remarked on until the learner removes it", () => {
  // CoreDNS was moved to one node, and its Service was made local. This repairs only the Service.
  const repair = `kubectl -n kube-system patch service kube-dns -p '{"spec":{"internalTrafficPolicy":"Cluster"}}'`;
  expect(attempt(61, () => [repair]).postmortem().remarks).toEqual([
    { kind: "pin", text: expect.stringContaining("Deployment kube-system/coredns") },
  ]);
  const { incident, start, end } = attempt(61, () => [repair, "kubectl -n kube-system rollout undo deploy/coredns"]);
  expect(risksLeft(start, end, incident.causes)).toEqual([]);
});

test("a workload that another team created on one node is not the learner's risk", () => {
  const id = drawIncident(dataFiles, { seed: 1, level: 1, cause: 47, application: 1, generation: FIRST_GENERATION });
  const incident = generate(id!, dataFiles) as Incident;
  const { start } = setUp(incident);
  expect(risksLeft(start, start, incident.causes)).toEqual([]);
});
