import { boot, exec, formatEvent } from "@workbook/engine";
import { expect, test } from "vitest";
import { dataFiles } from "../../../src/lab-files/generated.ts";
import { generate } from "../../catalog/generate.ts";
import type { Incident } from "./incident.ts";
import { drawIncident } from "./plan.ts";
import { postmortemOf } from "./postmortem.ts";

function opened(id: string) {
  const incident = generate(id, dataFiles) as Incident;
  const { cluster, seed, setUp } = incident.lab;
  return { incident, start: setUp.reduce((world, line) => exec(world, line).world, boot(cluster, { seed })) };
}

test("each effect follows its own cause, and none is about a distraction", () => {
  // The API listens on its loopback address, the Corefile has a wrong zone, and a test Pod crashes.
  const { incident, start } = opened("incident/xcq5z5grk3c7x8b45");
  const { timeline, causes } = postmortemOf(incident, start, start);
  const effects = timeline.flatMap((entry, index) => {
    const heading = timeline.slice(0, index).findLast(({ kind }) => kind !== "effect");
    return entry.kind === "effect" ? [{ ...entry, heading, text: formatEvent(entry.message) }] : [];
  });
  for (const { cause, heading } of effects) expect(heading).toMatchObject({ kind: "change", cause });
  expect(effects.filter(({ text }) => /-test|kube-proxy/.test(text))).toEqual([]);
  expect(effects.find(({ text }) => text.includes("Readiness probe failed"))?.cause).toBe(30);
  // The ticket reports the outage, and customers do not notice the stuck rollout.
  expect(causes.map(({ number }) => number)).toEqual([5, 30]);
});

test("a recovery follows a failure, also if the learner caused it", () => {
  // A disruption budget that allows nothing, so requests succeed when the ticket arrives.
  const { incident, start } = opened("incident/n4p3qy9jf2hzf");
  const { namespace, name } = incident.application.workloads.find(({ kind }) => kind === "StatefulSet")!;
  const scale = (replicas: number) =>
    `kubectl -n ${namespace} scale statefulset/${name} --replicas=${replicas}; sleep 20`;
  const end = [scale(0), scale(1)].reduce((world, line) => exec(world, line).world, start);
  const kinds = postmortemOf(incident, start, end).timeline.map(({ kind }) => kind);
  expect(kinds.slice(kinds.indexOf("ticket"))).toEqual(["ticket", "command", "first-failure", "command", "recovery"]);
});

test.each([
  ["incident/fh0wkdrv071d8h", [4, 5]],
  ["incident/2bh5hpv1rkhjnv", [4, 37]],
])("in %s, a packet to the wrong target port is listed only under that cause", (id, numbers) => {
  const { incident, start } = opened(id);
  expect(incident.causes.map(({ number }) => number)).toEqual(numbers);
  const drops = postmortemOf(incident, start, start).timeline.filter(
    (entry) => entry.kind === "effect" && formatEvent(entry.message).includes("restricts the ingress"),
  );
  expect(drops).toMatchObject([{ cause: 4 }]);
});

test("a cause whose subject has moved leads to its new chapter", () => {
  const { incident, start } = opened(drawIncident(dataFiles, { seed: 1, level: 1, cause: 39 })!);
  expect(postmortemOf(incident, start, start).causes).toMatchObject([{ chapter: "pod-security" }]);
});
