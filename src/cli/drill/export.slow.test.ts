// Takes a failure through the exported patch and the real Kustomize or Helm to a pass.
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type DrillInput, exportPatch } from "@workbook/labs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { HARDENED } from "../../../test/drill/applications.ts";
import { createDirectory, directoryWith } from "../../../test/drill/directory.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { sayDrill } from "./drill-document.ts";

const hasKubectl = spawnSync("kubectl", ["version", "--client"]).status === 0;
const helmVersion = /^v(\d)/.exec(String(spawnSync("helm", ["version", "--short"]).stdout))?.[1];

/** It has one replica, no pause and no budget. Its second container is the one that gets requests. */
const WEAK = HARDENED.slice(0, HARDENED.lastIndexOf("---"))
  .replace("replicas: 2", "replicas: 1")
  .replace(/.*preStop.*\n/, "")
  .replace("      containers:\n", "$&        - { name: log, image: log }\n");

function toolsIn(files: Readonly<Record<string, string>>, create = directoryWith) {
  const home = create(files);
  const env = { ...process.env, HELM_DATA_HOME: join(home, "helm"), HELM_PLUGINS: join(home, "helm/plugins") };
  const real = (line: string): string => execFileSync("sh", ["-c", line], { cwd: home, env, stdio: "pipe" }).toString();
  const drill = (line: string) => runWorkbook(home, `drill ${line} --drill drain`.split(" "));
  const codeOf = async (rendered: string): Promise<number> => {
    writeFileSync(join(home, "rendered.yaml"), rendered);
    return (await drill("rendered.yaml")).code;
  };
  return { home, real, drill, codeOf };
}

const BASE = { "base/kustomization.yaml": "resources: [web.yaml]\n", "base/web.yaml": WEAK };
const OVERLAY = "resources: [../base]\nnamePrefix: live-\nnamespace: shop\ncommonLabels: { stage: live }\n";

test.skipIf(!hasKubectl).each([
  ["", ["components: [../fixes]"]],
  ["replicas: [{ name: web, count: 1 }]\n", ["components: [../fixes]", "transformers: [../fixes/last]"]],
])("an overlay passes with its component %s", async (own, expected) => {
  const { home, real, drill, codeOf } = toolsIn({ ...BASE, "live/kustomization.yaml": OVERLAY + own });
  const { code, error } = await drill("live --export-patch fixes");
  const lines = [...error.matchAll(/add `(.*)` to the end of the list `(.*)`/g)].map(
    ([, path, field]) => `${field}: [${path}]`,
  );
  expect([code, lines]).toEqual([1, expected]);
  appendFileSync(join(home, "live/kustomization.yaml"), lines.join("\n"));
  const rendered = real("kubectl kustomize live");
  expect(rendered).toMatch(/name: log[^]*image: registry[^]*PodDisruptionBudget\nmetadata:[^]*? name: live-web\n/);
  expect(await codeOf(rendered)).toBe(0);
  expect(await drill("live --export-patch fixes")).toMatchObject({ code: 2, error: expect.stringContaining("input") });
});

const TEMPLATE = WEAK.replaceAll(
  "{ name: web }",
  '{ name: "{{ .Release.Name }}-web", namespace: {{ .Release.Namespace }} }',
)
  .replaceAll("app: web", 'app: web, release: "{{ .Release.Name }}"')
  .replace("replicas: 1", "replicas: {{ .Values.web.replicaCount }}");

const CHART = {
  "chart/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n",
  "chart/values.yaml": "web: { replicaCount: 1 }\n",
  "chart/templates/web.yaml": TEMPLATE,
};

const FULL_CHART = {
  ...CHART,
  "chart/values.yaml": "web: { replicaCount: 1 }\npdb: { create: false, minAvailable: 1 }\n",
  "chart/templates/web.yaml": TEMPLATE.replace(
    "          readinessProbe",
    "          lifecycle: {{ toJson .Values.web.lifecycle }}\n$&",
  ),
  "chart/templates/pdb.yaml": `{{ if .Values.pdb.create }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: own }
spec:
  {{- toYaml (omit .Values.pdb "create") | nindent 2 }}
  selector: { matchLabels: { app: web, release: "{{ .Release.Name }}" } }
{{ end }}`,
};

test.skipIf(helmVersion === undefined)("a chart that has the values passes with them", async () => {
  const { home, real, drill, codeOf } = toolsIn(FULL_CHART);
  const { code, error } = await drill("chart --export-patch fixes");
  expect([code, readdirSync(join(home, "fixes")).toSorted()]).toEqual([1, ["README.txt", "values.yaml"]]);
  expect(error).not.toContain("fit only a release");
  expect(await codeOf(real("helm template shop chart --values fixes/values.yaml"))).toBe(0);
});

const HOOKS = `apiVersion: v1
kind: ServiceAccount
metadata: { name: shared }
---
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: shared, annotations: { helm.sh/hook: pre-install } } }
---
apiVersion: batch/v1
kind: Job
metadata:
  generateName: migrate-
  annotations:
    "helm.sh/hook": pre-upgrade
    purpose: Runs before the Deployment
---
{ apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: { name: a, annotations: null }, spec: { scaleTargetRef: { kind: Deployment } } }
`;

const budgetOf = (name: string, selector: string): string =>
  `{ apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: ${name} }, spec: { minAvailable: 1, selector: ${selector} } }`;

const LATER_BUDGETS = [
  ["shop-web", "{ matchLabels: { app: web } }", 1],
  ["own", "{ matchLabels: { app: web, release: shop } }", 1],
  ["own", "{ matchExpressions: [{ key: app, operator: In, values: [db, web] }] }", 1],
  ["own", "{}", 1],
  ["own", "{ matchLabels: { app: db, release: shop } }", 2],
  ["own", "{ matchExpressions: [{ key: app, operator: DoesNotExist }] }", 2],
] as const;

/** Exports and installs the post-renderer. The result renders the chart with one more template. */
async function installed({ home, real, drill }: ReturnType<typeof toolsIn>, directory = "fixes") {
  const { code, error } = await drill(`chart --release shop --export-patch ${directory}`);
  expect(code).toBe(1);
  const [values, install, plugin, script] = [...error.matchAll(/`(.*?)`/g)].map(([, words]) => words);
  if (helmVersion !== "3") real(install ?? "");
  return (template: string, release = "shop"): string => {
    writeFileSync(join(home, "chart/templates/later.yaml"), template);
    return real(`helm template ${release} chart --namespace live ${values} ${helmVersion === "3" ? script : plugin}`);
  };
}

describe.skipIf(helmVersion === undefined || !hasKubectl)("the post-renderer", () => {
  let tools: ReturnType<typeof toolsIn>;
  let render: Awaited<ReturnType<typeof installed>>;
  beforeAll(async () => {
    tools = toolsIn(CHART, createDirectory);
    await installed(tools, "staging");
    render = await installed(tools);
  });
  afterAll(() => rmSync(tools.home, { recursive: true }));

  test("makes a chart that lacks the values pass, also beside that of another export", async () => {
    expect(await tools.codeOf(render(""))).toBe(0);
  });

  test("leaves hooks as they are", () => {
    const namesake = TEMPLATE.split("---")[0]?.replace("namespace:", "annotations: { helm.sh/hook: test }, $&");
    expect(render(`${HOOKS}---\n${namesake}`).match(/name: shared|generateName|preStop/g)).toHaveLength(4);
  });

  test("leaves out its budget once the chart has one for the same Pods", () => {
    for (const [name, selector, count] of LATER_BUDGETS) {
      const rendered = render(budgetOf(name, selector));
      expect(rendered.match(/kind: PodDisruptionBudget/g), selector).toHaveLength(count);
      expect(rendered).toContain("minAvailable: 1");
    }
  });

  test("says why it fails", () => {
    expect(() => render("", "other")).toThrow("No object is named Deployment/shop-web. Export the patch again");
    expect(() => render(budgetOf("shop-web", "{ matchLabels: { app: db } }"))).toThrow("for other Pods");
  });
});

const REPLICAS = "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: release-name-web }\nspec: { replicas: 2 }";

function exported(files: DrillInput["files"], patch = REPLICAS) {
  const { files: written, steps } = exportPatch(
    { files, patches: [patch] },
    { directory: "out", pathFrom: () => "../out" },
  );
  return { paths: Object.keys(written), steps: steps.map(({ id }) => id) };
}

test("the suggested Helm options quote a directory with a space", () => {
  const patch = REPLICAS.replace("replicas: 2", "replicas: 2, minReadySeconds: 5");
  const { steps } = exportPatch({ files: CHART, patches: [patch] }, { directory: "my fixes", pathFrom: () => "." });
  expect(steps.map((step) => sayDrill(step)).join("\n")).toMatch(
    /--values 'my fixes\/values.yaml'[^]*plugin install 'my fixes\/\S+'[^]*--post-renderer-args 'my fixes\/\S+'/,
  );
});

test("a value that changes more than the patch does is not used, and the default release is pointed out", () => {
  expect(exported(CHART).paths).toEqual(["values.yaml"]);
  const template = TEMPLATE.replace("web:1", "web:{{ .Values.web.replicaCount }}");
  const { paths, steps } = exported({ ...CHART, "chart/templates/web.yaml": template });
  expect([paths.includes("values.yaml"), steps.at(-1)]).toEqual([false, "exportRelease"]);
});

test("each source gets a directory", () => {
  const patch = `${REPLICAS}\n---\n${REPLICAS.replace("release-name-", "")}`;
  expect(exported({ ...CHART, "web.yaml": WEAK }, patch)).toEqual({
    paths: ["chart/values.yaml", "manifests/kustomization.yaml"],
    steps: ["exportValues", "exportPlain"],
  });
});

test("an export replaces an earlier one, and nothing else", async () => {
  const patch = REPLICAS.replace("release-name-", "");
  const { home } = toolsIn({ "app/web.yaml": HARDENED, "patch.yaml": patch, "mine/notes.txt": "mine" });
  const run = (line: string) =>
    runWorkbook(home, `drill app --drill bad-release --patch patch.yaml ${line}`.split(" "));
  const first = await run("--export-patch app/fixes");
  expect([first.code, await run("--export-patch app/fixes")]).toEqual([0, first]);
  for (const line of ["--export-patch mine", "--export-patch new --output new/a.txt", "--export-patch patch.yaml"])
    expect((await run(line)).code).toBe(2);
  expect(readFileSync(join(home, "mine/notes.txt"), "utf8")).toBe("mine");
});
