import { type Lab, labs } from "@workbook/labs";
import { expect, test } from "vitest";
import { starterOf } from "../../labs/grading/stage.ts";
import { slipIn } from "../../labs/text/slips.ts";
import { casesOf } from "../../labs/verify/cases.ts";
import { marksIn, suggestionsAfter } from "./language-service.ts";

const manifest = (apiVersion: string, kind: string, rest = "") =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: web }\n${rest}\n`;
const pod = (fields: string) => manifest("v1", "Pod", `spec:\n  containers: [{ name: web }]\n${fields}`);
const CUSTOM = manifest("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "spec: { prune: true }");
const PARTIAL = manifest("apps/v1", "Deployment", "spec: { replicas: 2 }");

function rightAnswersOf(lab: Lab) {
  const { alternatives, harmless, blind } = casesOf(lab);
  const others = [...alternatives, ...harmless, ...blind.filter(({ isRight }) => isRight)];
  // A stage's answer has all of its files, so a missing one was deleted.
  const starter = lab.stage === undefined ? starterOf(lab).files : {};
  return [{ id: "solution", submission: lab.solution }, ...others].map(({ id, submission }) => ({
    place: `${lab.id}, ${id}`,
    files: { ...starter, ...submission.files },
  }));
}

test("no file of a right answer gets a mark", async () => {
  const seen = new Set<string>();
  const marks: string[] = [];
  for (const { place, files } of labs.flatMap(rightAnswersOf))
    for (const [path, text] of Object.entries(files)) {
      if (seen.has(path + text)) continue;
      seen.add(path + text);
      const slip = slipIn(path, text);
      const found = [...(await marksIn(path, files)), ...(slip ? [`${slip.fileLine}: a slip`] : [])];
      marks.push(...found.map((mark) => `${place}: ${path}:${mark}`));
    }
  expect(seen.size).toBeGreaterThan(1000);
  expect(marks).toEqual([]);
});

test.each([
  ["a custom resource", CUSTOM],
  ["a built-in kind without a schema here", manifest("v1", "Node", "spec: {}")],
  ["another version of a kind", manifest("autoscaling/v1", "HorizontalPodAutoscaler", "spec: { any: 1 }")],
  ["a kubeconfig", "apiVersion: v1\nkind: Config\nclusters: []"],
  ["a list", "apiVersion: v1\nkind: List\nitems: []"],
  ["a chart's description", "apiVersion: v1\nname: shop"],
  ["a JSON patch", "- { op: remove, path: /spec/replicas }"],
  ["what kubectl prints", pod("  restartPolicy: Always\nstatus: {}")],
  ["fields without a value", pod("  tolerations:\n  affinity: ~\n  nodeName: null\n  dnsPolicy: null")],
])("the editor accepts %s", async (_, text) => {
  expect(await marksIn("a.yaml", { "a.yaml": text })).toEqual([]);
});

test.each([
  ["a misspelled kind", manifest("apps/v1", "Deploymnet"), /^2: .*"Deployment"/],
  ["a misspelled API version", manifest("app/v1", "Deployment"), /^1: .*"apps\/v1"/],
  ["another kind's API version", manifest("v1", "Deployment"), /^1: .*"apps\/v1"/],
  ["a missing kind", "apiVersion: v1\nmetadata: { name: web }", /Missing property "kind"/],
  ["a missing API version", "kind: Pod", /Missing property "apiVersion"/],
  ["a missing field", manifest("v1", "Pod", "spec: {}"), /^4: Missing property "containers"/],
  ["another kind's field", pod("  replicas: 2"), /^6: Property replicas is not allowed/],
  ["a wrong value", pod("  restartPolicy: Often"), /^6: .*Valid values: "Always", "Never", "OnFailure"\./],
  ["a wrong type", pod("  hostNetwork: maybe"), /^6: .*boolean/],
  ["a repeated key", pod("spec: { containers: [] }"), /^6: Map keys must be unique/],
  ["a mistake among several kinds", [CUSTOM, pod("  replicas: 2"), CUSTOM].join("---\n"), /^11: Property replicas/],
])("the editor reports %s, and nothing else", async (_, text, mark) => {
  expect(await marksIn("a.yaml", { "a.yaml": text })).toEqual([expect.stringMatching(mark)]);
});

test.each([
  ["patches: [{ path: web.yaml }]", 0],
  ["resources: [../base]\npatches:\n  - path: ./web.yaml\nnamespace: staging", 0],
  ["patchesStrategicMerge:\n- web.yaml", 0],
  ["patches: [{ path: old-web.yaml }]\nresources: [web.yaml]", 2],
])("beside the kustomization %j, a partial manifest gets %i marks", async (kustomization, count) => {
  const files = { "staging/kustomization.yaml": kustomization, "staging/web.yaml": PARTIAL };
  expect(await marksIn("staging/web.yaml", files)).toHaveLength(count);
});

test("a patch may have directives, but no unknown field", async () => {
  const files = {
    "kustomization.yml": "patches: [{ path: a.yaml }]",
    "a.yaml": `${PARTIAL}$patch: delete\nlabels: {}`,
  };
  expect(await marksIn("a.yaml", files)).toEqual(["6: Property labels is not allowed."]);
});

test.each([
  ["", "apiVersion", "data"],
  ["apiVersion: ", "apps/v1", "Deployment"],
  ["apiVersion: apps/v1\nkind: Dep", "Deployment", "apps/v1"],
  [manifest("apps/v1", "Deployment"), "spec", "status"],
  [`${manifest("apps/v1", "Deployment")}spec:\n  `, "replicas", "containers"],
])("after %j the editor suggests %s, and not %s", async (text, wanted, other) => {
  const suggestions = await suggestionsAfter(text);
  expect(suggestions).toContain(wanted);
  expect(suggestions).not.toContain(other);
});
