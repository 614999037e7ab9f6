import { compileLab, grade, type Lab, labOf, prepare, starterOf } from "@workbook/labs";
import { type ComponentProps, createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Drawing } from "../../src/pictures/drawings/pods/vitals/drawing.tsx";
import type { VitalsPicture } from "../../src/pictures/drawings/pods/vitals/model.ts";
import { vitalsReader } from "../../src/pictures/drawings/pods/vitals/reader.ts";
import { drawReport } from "../labs/drawn-report.ts";

const definition = `
schema: workbook.lab/v2
answer: files
editable: [wiki.yaml]
level: { series: wiki, number: 1 }
cluster: { nodes: [{ name: worker-1, images: all }], outside: [{ name: cache, ports: [6379] }] }
setUp: [kubectl create service clusterip wiki --tcp=8080, sleep 5]
traffic: [{ name: users, service: wiki, port: 8080, requestsPerSecond: 4, timeoutSeconds: 5 }]
reducedCluster: true
durationSeconds: 70
faults:
  - { atSeconds: 6, forSeconds: 3, outside: { name: cache, condition: down } }
  - { atSeconds: 12, container: { selector: { app: wiki }, change: slow 2500 } }
  - { atSeconds: 29, container: { selector: { app: wiki }, change: heal } }
  - { atSeconds: 33, container: { selector: { app: wiki }, change: hang } }
picture:
  view: vitals
  app: wiki
  goals:
    - { kind: serve, fromSeconds: 12, toSeconds: 29 }
    - { kind: kill, fromSeconds: 33, toSeconds: 53 }
checks: [{ id: exists, conditions: [{ object: pod/wiki }] }]
`;
const text = `
level: { learned: Probes differ. }
checks: { exists: { title: It exists } }
messages: { exists: { expected: a Pod } }
`;
const HTTP = "httpGet: { path: /healthz, port: 8080 }";
const READINESS = `{ ${HTTP}, periodSeconds: 3, timeoutSeconds: 3, failureThreshold: 1 }`;

function manifestWith(liveness: string, readiness = "null"): string {
  return `
apiVersion: v1
kind: Pod
metadata: { name: wiki, labels: { app: wiki } }
spec:
  terminationGracePeriodSeconds: 2
  containers:
    - name: wiki
      image: workbook.example/web-app:1.0
      livenessProbe: { ${HTTP}, periodSeconds: 5, ${liveness} }
      readinessProbe: ${readiness}
`;
}

const start = { "wiki.yaml": manifestWith("timeoutSeconds: 1") };
const compiled = compileLab({ name: "test", definition, text, task: "# A\n\nB", start });
if ("problem" in compiled) throw new Error(compiled.problem.message);
const { lab } = compiled;
const prepared = prepare(lab);

function draw(manifest: string) {
  const submission = { ...starterOf(lab), files: { "wiki.yaml": manifest } };
  const drawn = drawReport(lab, prepared, submission, grade(lab, submission, { prepared }));
  if (drawn?.kind !== "passed") throw new Error("the run is not drawn");
  return { ...drawn.after, data: drawn.after.snapshot.pictures[0] as VitalsPicture };
}

test("the verdict is the report's, whatever the frames of the goals contain", () => {
  const { data, showsTrouble } = draw(manifestWith("failureThreshold: 9", READINESS));
  expect([data.kills, data.goals.map(({ kind }) => kind), showsTrouble]).toEqual([
    [],
    expect.arrayContaining(["kill"]),
    false,
  ]);
  expect(vitalsReader.showsTrouble!({ ...data, isSolved: false })).toBe(true);
});

test("an outage, a slowdown and a hang are told apart", () => {
  const { phases, outage } = draw(manifestWith("failureThreshold: 9")).data;
  expect(phases.map(({ state }) => state).filter((state) => state !== "serving")).toEqual(["starting", "slow", "hung"]);
  expect(outage?.name).toBe("cache");
});

test.each([3, 5, 10])("with a timeout of %i s, three failures of that length lead to the kill", (seconds) => {
  const { probes, kills } = draw(manifestWith(`timeoutSeconds: ${seconds}`)).data;
  const failed = probes[0]!.results.filter(({ at, failures }) => failures > 0 && at <= kills[0]!);
  expect(failed.map(({ since, at, failures }) => [failures, (at - since) / 1000])).toEqual(
    [1, 2, 3].map((count) => [count, seconds]),
  );
});

test("a startup probe's failures count from its first attempt on the new container", () => {
  const level = labOf("probes/endless-start")!;
  const manifest = level.solution.files["shop.yaml"]!.replace("failureThreshold: 10", "failureThreshold: 5");
  const answer = { ...level.solution, files: { "shop.yaml": manifest } };
  const drawn = drawReport(level, prepare(level), answer, grade(level, answer));
  if (drawn?.kind !== "failed") throw new Error("the failure is not drawn");
  const [startup] = (drawn.drawing.snapshot.pictures[0] as VitalsPicture).probes;
  expect(Math.max(...startup!.results.map(({ failures }) => failures))).toBe(5);
});

test.each(["kill", "period"])("the handle `%s` follows its setting before the run does", (handle) => {
  const { data, snapshot } = draw(manifestWith("timeoutSeconds: 3"));
  const positionAt = (value: number): number => {
    const drawing = createElement(Drawing, {
      data,
      snapshot,
      options: { app: "wiki", drag: { [handle]: "number" } },
      controls: { number: { label: "Number", min: 1, max: 9, value: 3 } },
      settings: { number: value },
      size: { width: 540, height: 352 },
      share: 1,
      speed: 0,
      onSet: () => undefined,
      onClick: () => undefined,
    });
    return Number(/translate\(([\d.]+) [^>]*role="slider"/.exec(renderToStaticMarkup(drawing))?.[1]);
  };
  expect(positionAt(2)).toBeLessThan(positionAt(3));
});

type Edits = readonly (readonly [string | RegExp, string])[];

/** The picture of a level's starter after these replacements. */
function drawLevel(id: string, ...edits: Edits) {
  return drawStarter(labOf(`probes/${id}`)!, edits);
}

/** The finale's picture of the whole run, which a learner sees only after a win. */
function drawWholeFinale(...edits: Edits) {
  const level = labOf("probes/black-friday")!;
  return drawStarter({ ...level, picture: { ...(level.picture as object), byStep: false } } as Lab, edits);
}

function drawStarter(level: Lab, edits: Edits = []) {
  const starter = starterOf(level);
  const manifest = edits.reduce((all, [old, next]) => all.replace(old, next), level.files[0]!.text);
  const answer = { ...starter, files: { "shop.yaml": manifest } };
  const drawn = drawReport(level, prepare(level), answer, { ...grade(level, answer), seen: [] });
  if (drawn?.kind !== "failed") throw new Error("the failure is not drawn");
  const { snapshot } = drawn.drawing;
  const data = snapshot.pictures[0] as VitalsPicture;
  const size = { width: 540, height: 352 };
  const props = { data, snapshot, options: { app: "shop" }, size, share: 1, speed: 0, onClick: () => undefined };
  const redraw = (changes: Partial<ComponentProps<typeof Drawing>>) =>
    renderToStaticMarkup(createElement(Drawing, { ...props, ...changes }));
  return { data, redraw, markup: redraw({}) };
}

test("a run with many events has no badges that overlap, and names its short bars", () => {
  const probe = "{ httpGet: { path: /healthz, port: 8080 }, periodSeconds: 4 }";
  const { markup } = drawLevel("slow-is-not-dead", [
    /livenessProbe:[^]*/,
    `livenessProbe: ${probe}\n      readinessProbe: ${probe}\n`,
  ]);
  const badges = [...markup.matchAll(/lane-badge" transform="translate\(([\d.]+) ([\d.]+)/g)].map(([, x, y]) => ({
    x: Number(x),
    y: Number(y),
  }));
  expect(badges.length).toBeGreaterThan(0);
  const overlapping = badges.filter((one) =>
    badges.some((other) => other !== one && Math.hypot(one.x - other.x, one.y - other.y) < 20),
  );
  expect.soft(overlapping).toEqual([]);
  expect.soft(markup).toContain("not ready");
});

test("a customer has one arrow, although two Pods share the requests", () => {
  const { data, markup } = drawLevel("step-aside", ["liveness", "readiness"]);
  expect(markup.match(/m-3[ -]4 3/g)).toHaveLength(data.customers.length);
});

test("a goal that asks for a kill is named, and spans the kills within its period", () => {
  const level = labOf("probes/crash-loop")!;
  const picture = { ...(level.picture as object), goals: [{ kind: "kill", fromSeconds: 0, toSeconds: 60 }] };
  const { data, markup } = drawStarter({ ...level, picture } as Lab);
  expect(data.kills.some((at) => at > data.goals[0]!.from && at < data.goals[0]!.to)).toBe(true);
  expect(markup).toContain("first kill");
});

test("a crash loop's status and probes are hidden until the learner has read them", () => {
  const { data, markup } = drawLevel("crash-loop");
  expect([data.probes, data.kills.length > 0]).toEqual([[], true]);
  expect(markup).toContain("not running");
  expect(markup).not.toContain("CrashLoopBackOff");
});

test("a closed port and a probe's mechanism are named", () => {
  const { markup } = drawLevel("lying-probe", ["httpGet: { path: /healthz, port: 8080 }", "exec: { command: [ls] }"]);
  expect(markup).toContain(">closed<");
  expect(markup).toContain("Liveness probe (exec)");
});

test("the other replica's bar has a gap while a shared dependency keeps it from being ready", () => {
  const { files } = labOf("probes/black-friday")!.solution;
  const { data } = drawWholeFinale([/^[^]*$/, files["shop.yaml"]!.replace("path: /ready", "path: /healthz")]);
  const [before, after] = data.spare!.bars;
  expect(before!.to).toBeGreaterThan(data.outage!.from);
  expect(after!.from).toBeGreaterThan(data.outage!.to);
});

test.each<[string, Edits, readonly number[], readonly string[]]>([
  ["starts", [[/failureThreshold: \d\d/, "failureThreshold: 2"]], [0, 36_500], ["startup"]],
  ["outage", [["path: /ready", "path: /healthz"]], [29_500, 52_500], ["readiness"]],
  ["rush", [[/ +timeoutSeconds: \d\n/g, ""]], [63_500, 86_500], ["liveness"]],
])("at its step `%s`, the finale draws one goal, with its time and its probes", (check, edits, window, types) => {
  const { files } = labOf("probes/black-friday")!.solution;
  const { data } = drawLevel("black-friday", [/^[^]*$/, files["shop.yaml"]!], ...edits);
  expect(data.goals.map((goal) => goal.check)).toEqual([check]);
  expect([data.from, data.length]).toEqual(window);
  expect(data.probes.map(({ type }) => type)).toEqual(types);
  const times = [...data.kills, ...data.customers.map(({ at }) => at), ...data.phases.map(({ from }) => from)];
  expect(times.filter((at) => at < data.from! || at > data.length)).toEqual([]);
});

test("labels give way in a crowded run", () => {
  const { files } = labOf("probes/black-friday")!.solution;
  const { markup } = drawWholeFinale([/^[^]*$/, files["shop.yaml"]!], [/ +timeoutSeconds: \d\n/g, ""]);
  expect.soft(markup.match(/Goal: no failures/g)).toHaveLength(1);
  expect.soft(markup).not.toContain("needs 12 s");
  expect.soft(markup).not.toContain(">2.5 s");
  expect.soft(markup).toContain("other Pod");
});

test("a start's duration is shown only if a kill cuts it short", () => {
  expect(drawLevel("endless-start").markup).toContain("needs 20 s");
  const { files } = labOf("probes/endless-start")!.solution;
  const patient = files["shop.yaml"]!.replace("failureThreshold: 10", "failureThreshold: 99");
  expect(drawLevel("endless-start", [/^[^]*$/, patient]).markup).not.toContain("needs 20 s");
});

test("a goal shows its time, and fills only when the report has passed its check and the run has played", () => {
  const { data, markup, redraw } = drawLevel("endless-start");
  const statesIn = (drawn: string) => drawn.match(/(?<=data-goal=")\w+/g);
  const verdict = { isSolved: false, passed: ["killed"] };
  const solved = { ...data, isSolved: true };
  for (const text of ["first kill by 23 s", "no failures from 90 s", "this start hangs"])
    expect(markup).toContain(text);
  expect(statesIn(markup)).toEqual(["open", "open"]);
  expect(statesIn(redraw({ verdict }))).toEqual(["met", "open"]);
  expect(statesIn(redraw({ data: solved, share: 0.5 }))).toEqual(["met", "open"]);
  expect(statesIn(redraw({ data: solved }))).toEqual(["met", "met"]);
});

test("a hang that the task wants the probe to miss is green in a win", () => {
  const { data, markup, redraw } = drawLevel("lying-probe");
  const wanted = "--bad:var(--good)";
  expect(markup).not.toContain(wanted);
  expect(redraw({ data: { ...data, isSolved: true } })).toContain(wanted);
});

test("the setting to drag is named before it has a handle", () => {
  const { markup, redraw } = drawLevel("frozen-shop");
  expect(markup).not.toContain("failureThreshold");
  expect(redraw({ options: { app: "shop", drag: { kill: "kill" } } })).toContain("failureThreshold: 9");
});
