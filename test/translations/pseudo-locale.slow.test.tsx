// Each view, the event log and the grade reports in a pseudo-locale. test/e2e/pseudo-locale.e2e.ts has a chapter and an open lab.
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { advance, boot, exec, inject, trace, workers, type World } from "@workbook/engine";
import { words } from "@workbook/labs";
import { createElement } from "react";
import { prerender } from "react-dom/static";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { explanationOf, logLineOf } from "../../src/runtime/client/narration.ts";
import { VIEW_OPTIONS, type ViewName, type ViewOptions } from "../../src/runtime/protocol/view-request.ts";
import { componentOf } from "../../src/pictures/views/load.ts";
import type { LiveControls } from "../../src/pictures/views/view-props.ts";
import { explanationOf as causesOf } from "../../src/pictures/worker/views/explain.ts";
import { logLine } from "../../src/pictures/worker/views/log-line.ts";
import { viewDataOf } from "../../src/pictures/worker/views/view-data.ts";
import { top } from "../structure/tree.ts";
import { englishIn, pseudo, stringsIn } from "./pseudo-locale.ts";
import { runWorkbook } from "../cli/run-workbook.ts";

// Node.js loads the engine's catalogs and Vite loads the others, so each is taken from the loader that the code uses.
const catalogs = [
  ...globSync("engine/**/en/*.json", { cwd: top }).map((path) => createRequire(import.meta.url)(join(top, path))),
  ...(await Promise.all(
    globSync("src/**/en/*.json", { cwd: top }).map(async (path) => (await import(join(top, path))).default),
  )),
];
const english = stringsIn([catalogs, words]);

beforeAll(() => english.forEach(([holder, key, text]) => (holder[key] = pseudo(text))));
afterAll(() => english.forEach(([holder, key, text]) => (holder[key] = text)));

test("English is found beside names and translated text", () => {
  expect(englishIn(`${pseudo("Pod {name} is")} web-1, not ready. kube-proxy: TCP`)).toEqual(["name", "not", "ready"]);
});

const SICK = {
  name: "c1",
  image: "busybox:1.37",
  command: ["sleep", "999"],
  livenessProbe: { exec: { command: ["false"] }, failureThreshold: 1 },
};

/** A Deployment with a Service and an autoscaler, a failing probe, a Pod that fits nowhere, a request, and a crashed node. */
const history = [
  "kubectl create deployment web1 --image=nginx:1.27 --replicas=2",
  "kubectl expose deployment web1 --port=80",
  "kubectl autoscale deployment web1 --max=4 --cpu=50%",
  `kubectl run sick1 --image=busybox --overrides='${JSON.stringify({ spec: { containers: [SICK] } })}'`,
  `kubectl run stuck1 --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
  "sleep 15",
  "kubectl exec deploy/web1 -- curl -s web1",
].reduce(
  (worlds: readonly World[], line) => [...worlds, exec(worlds.at(-1)!, line).world],
  [boot({ ...workers(2), etcd: { members: 3 } }, { seed: 1 })],
);
const now = advance(inject(history.at(-1)!, { kind: "crash-host", host: "worker-2" }), { for: 3000 });
const period = { start: history[0]!, now, history: () => [...history, now] };

const monitored = exec(
  boot({ ...workers(1), addOns: ["prometheus"] }, { seed: 1 }),
  "kubectl create deployment web1 --image=nginx:1.27; sleep 45",
).world;

/** The message of an Event, and an error, are simulated output. */
function withoutOutput<Value>(value: Value): Value {
  const isOutput = (key: string, inner: unknown) =>
    (/^(?:message|why)$/.test(key) && typeof inner === "string") || key === "reasons";
  return JSON.parse(JSON.stringify(value), (key, inner) =>
    isOutput(key, inner) ? (Array.isArray(inner) ? [] : "…") : inner,
  );
}

const live: LiveControls = { now: 20_000, set() {}, act() {}, seek() {}, skip() {}, ask() {} };

/** What a view shows or a screen reader says, apart from code. */
async function textOf(name: ViewName, options: ViewOptions): Promise<string> {
  const data = withoutOutput(
    viewDataOf(name === "metrics" ? { ...period, now: monitored } : period, { name, options }),
  );
  const html = await new Response(
    (await prerender(createElement(componentOf(name), { data, options, live }))).prelude,
  ).text();
  const labels = [...html.matchAll(/ (?:aria-label|title|placeholder)="([^"]*)"/g)].map(([, label]) => label);
  const prose = html
    .replace(/<wbr\/>|<!-- -->|\u200b/g, "")
    .replace(/<(code|pre)\b.*?<\/\1>|<div class="view-code">.*?<\/div>/gs, " ");
  return [prose.replace(/<[^>]*>/g, " "), ...labels].join(" ").replace(/&\w+;/g, " ");
}

/** API fields and values, a CNI plugin and a container, which the sentences of events name. */
const FACTS = "liveness readiness success failure create update patch status binding bridge nginx";

const VIEWS: Record<ViewName, readonly [ViewOptions, names?: string]> = {
  address: [{ value: "10.244.1.7/24", contains: "10.244.2.7" }],
  browser: [{ address: "service/web1" }, "service"],
  charts: [{}],
  cluster: [{}, "liveness"],
  etcd: [{}, "put txn"],
  metrics: [{}, "MiB KiB"],
  network: [{ detail: "all" }],
  object: [{ object: "deployment/web1" }],
  pod: [{ pod: "sick1" }, "sleep"],
  scheduler: [{ pod: "web1" }],
  timeline: [{}, FACTS],
};

test.each(Object.keys(VIEW_OPTIONS) as ViewName[])("the view %s", async (name) => {
  const [options, names] = VIEWS[name];
  const text = await textOf(name, options);
  expect(text.match(/[ａ-ｚ]+/g)?.length).toBeGreaterThan(10);
  expect(englishIn(text, names)).toEqual([]);
});

test("the event log, and the explanation of a Pod that fits nowhere", () => {
  const events = withoutOutput(trace(now, trace(period.start).at(-1)?.id).map((line) => logLine(line, 0)));
  const log = events
    .filter(({ isSystem, reason }) => !isSystem && !/^(?:PacketPassed|CommandEnded)$/.test(reason))
    .map((event) => logLineOf(event).text);
  const about = { kind: "object", object: { kind: "Pod", namespace: "default", name: "stuck1" } } as const;
  const { scheduling } = explanationOf(withoutOutput(causesOf(now, about, 0)));
  expect([log.length > 50, typeof scheduling]).toEqual([true, "string"]);
  expect(englishIn([...log, scheduling].join("\n"), FACTS)).toEqual([]);
});

test("the reports on a failed lab and an unanswered quiz", async () => {
  const directory = mkdtempSync(join(tmpdir(), "workbook-pseudo-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const started = await runWorkbook(directory, ["start", "probes/slow-starter", "probes/quiz", "--assignment", "a1"]);
  const { code, out, error } = await runWorkbook(directory, [
    "grade",
    "a1",
    "--threads",
    "1",
    "--seeds",
    "1",
    "--reporter",
    "pretty",
    "--reporter",
    "markdown",
    "--reporter",
    "csv",
  ]);
  expect([started.code, code]).toEqual([0, 1]);
  // The id of a question is in parentheses, and the scenario quotes two Events of the kubelet.
  const own = (started.out + out + error).replace(/\(\w+\\?\)|Liveness probe failed.*|Container app failed.*/g, "");
  expect(englishIn(own.replace(/--check \S+/g, ""), "grade shell liveness")).toEqual([]);
});
