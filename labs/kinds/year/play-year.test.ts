import { expect, test } from "vitest";
import { buildChapter } from "../../format/build-chapter.ts";
import { parseChapter } from "../../format/parse-chapter.ts";
import type { Lab } from "../../model/lab.ts";
import type { FileTexts } from "../../model/project.ts";
import { percentOf, samplesOfDay, totalOf, type YearSample } from "./samples.ts";
import { playYear } from "./play-year.ts";

const program = (name: string, container: string, port: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 1
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { nodeName: worker-2, containers: [{ name: main, ${container} }] }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ ${port} }] }
`;
const env = (values: Readonly<Record<string, string>>): string =>
  `env: ${JSON.stringify(Object.entries(values).map(([name, value]) => ({ name, value })))}`;
const shop = (name: string, values: Readonly<Record<string, string>>): string =>
  program(
    name,
    `image: "workbook.example/tea-shop:1.0", args: [${name}], ${env(values)}`,
    "port: 80, targetPort: 8080",
  );

const WEB = { "deploy/web.yaml": shop("web", { API_URL: "http://api" }) };
const SHOP = { ...WEB, "deploy/api.yaml": shop("api", { DATABASE_HOST: "database", DATABASE_PASSWORD: "tea" }) };
const DATABASE = program(
  "database",
  `image: "postgres:17", ${env({ POSTGRES_USER: "shop", POSTGRES_PASSWORD: "tea" })}`,
  "port: 5432",
);

/** Each day leaves damage behind that would spoil the next one. */
const DAYS = {
  "scaled-down": "faults: [{ id: scale, atSeconds: 12, command: sh scale.sh }]",
  "database-gone": `faults: [{ atSeconds: 12, command: kubectl delete deployment/database }], cleanUp: [kubectl apply -f database.yaml]`,
  quiet: "faults: []",
};

function stage(name: string, definition: string, days: Readonly<Record<string, string>>): FileTexts {
  const entries = (line: (id: string, day: string) => string): string =>
    Object.entries(days)
      .map(([id, day]) => `  ${line(id, day)}\n`)
      .join("");
  const runs = entries((id, day) => `${id}: { durationSeconds: 24, ${day} }`);
  const checks = entries((id) => `- { id: ${id}, day: ${id}, conditions: [{ traffic: visitors }] }`);
  const [titles, messages] = ["title", "expected"].map((field) => entries((id) => `${id}: { ${field}: It holds }`));
  return {
    [`${name}/lab.yaml`]: `schema: workbook.lab/v2\nanswer: files\n${definition}\ndays:\n${runs}checks:\n${checks}`,
    [`${name}/task.md`]: `# ${name}\n\nDo it.\n`,
    [`${name}/text/en.yaml`]: `checks:\n${titles}messages:\n${messages}story: { scale: web is scaled down }\n`,
  };
}

const { definition } = parseChapter("test", {
  "quiz.yaml": "{}\n",
  "misconceptions.yaml": "{}\n",
  "text/en.yaml": "title: Shop\nquiz: {}\nmisconceptions: {}\n",
  ...stage(
    "one",
    "project: shop\neditable: [deploy/]\nsettleSeconds: 25\ntraffic: [{ name: visitors, service: web, port: 80, node: worker-1 }]",
    { crash: "faults: [{ atSeconds: 12, crashNode: worker-2 }]" },
  ),
  ...stage(
    "two",
    "continues: one\nyear: { setUp: [kubectl cordon worker-1] }\nsetUp: [kubectl apply -f database.yaml]\ncustomers: [{ name: regular, service: web, node: worker-1, everySeconds: 7 }]",
    DAYS,
  ),
  "one/start/scale.sh": "kubectl scale deployment/web --replicas=0\n",
  "two/start/scale.sh": "kubectl get deployment/api && kubectl scale deployment/web --replicas=0\n",
  "two/start/database.yaml": DATABASE,
});
const [one, two] = buildChapter({ definition, code: {}, labs: {} }).labs as readonly [Lab, Lab];
const plan = two.stage!.year!;

function yearOf(lab: Lab, files: FileTexts): readonly YearSample[] {
  return [...playYear([one, two], { lab, files })].flatMap((step) => (step.kind === "day" ? step.samples : []));
}

const byDay = (samples: readonly YearSample[], measure: number) =>
  plan.days.map((_, day) => totalOf(samplesOfDay(samples, day), measure));

test("a year has the days in the order of their stages, and the measures that its clients allow", () => {
  expect(plan.days.map(({ id, stage }) => `${stage} ${id}`)).toEqual([
    "1 crash",
    "2 scaled-down",
    "2 database-gone",
    "2 quiet",
  ]);
  expect(plan.days[1]?.events).toEqual([{ told: "scale", share: 0.5 }]);
  expect([one.stage?.year?.measures, plan.measures]).toEqual([["visits"], ["visits", "orders", "stored"]]);
});

test("each day starts from a repaired cluster, but lost orders stay lost", () => {
  const samples = yearOf(two, SHOP);
  const halves = byDay(samples, 0).map((tally) => Math.round(percentOf(tally) / 50));
  expect(halves).toEqual([1, 1, 2, 2]);
  expect(byDay(samples, 1).map(([taken]) => taken)).toEqual([2, 2, 2, 4]);
  expect(totalOf(samples, 2)).toEqual([10, 6]);
  const pods = samples.findLast(({ scene }) => scene)?.scene?.find(({ name }) => name === "worker-2")?.pods;
  expect(pods?.map(String)).toEqual(["api,ready", "database,ready", "web,ready"]);
});

test("earlier files get the set-up and the scripts of their own stage, and meet the later days too", () => {
  const samples = yearOf(one, WEB);
  expect(samples[0]?.scene?.flatMap(({ pods }) => pods)).toEqual([["web", "ready"]]);
  expect(byDay(samples, 0)[1]?.[1]).toBeGreaterThan(100);
  expect([byDay(samples, 0).at(-1)?.[1], byDay(samples, 1).at(-1)]).toEqual([0, [0, 4]]);
});

test("the year's own set-up reaches the files of an earlier stage", () => {
  const nodes = yearOf(one, WEB)[0]?.scene?.map(({ name, state }) => `${name} ${state}`);
  expect(nodes).toContain("worker-1 cordoned");
});

test("files that cannot be applied are reported", () => {
  const first = playYear([one, two], { lab: one, files: { "deploy/web.yaml": "{" } }).next().value;
  expect(first).toMatchObject({ kind: "refused", output: expect.stringContaining("deploy/web.yaml") });
});
