// The scripts that the stages provide for the learner's own cluster, where no check runs them.
import { advance, exec, interrupt, open, type World, writeFile } from "@workbook/engine";
import { expect, test } from "vitest";
import { startOf } from "../../labs/grading/grade.ts";
import { stage } from "../../labs/grading/stage.ts";
import { HOME } from "../../labs/scenario/environment.ts";
import { loadLab } from "../labs/load.ts";
import { run } from "./reference-shop.ts";

test("the customers give Prometheus the series that the alert needs", () => {
  const { lab } = loadLab("project/alerts");
  const shop = stage(lab, lab.solution, startOf({ ...lab, isGradedWhole: true })).world;
  const query = 'sum(rate(http_requests_total{job="web", method="POST", code="201"}[1m])) > 0';
  const world = run(shop, "sh provided/customers.sh && sleep 60");
  expect(exec(world, `promtool query instant http://worker-1:30090 '${query}'`).stdout).toContain("=>");
});

const CHART = {
  "Chart.yaml": "{ apiVersion: v2, name: tea, version: 1.0.0 }",
  "templates/web.yaml": `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: "workbook.example/tea-shop:1.1", args: [web] }] }
`,
  "templates/hook.yaml": `apiVersion: v1
kind: Pod
metadata: { name: hook, annotations: { helm.sh/hook: post-install } }
spec: { restartPolicy: Never, containers: [{ name: wait, image: "busybox:1.37", command: [sleep, "10"] }] }
`,
};

test("a chart can be applied again after an interruption, and after a release", () => {
  const { lab } = loadLab("project/staging");
  const files = Object.entries(CHART).map(([path, text]) => [`deploy/${path}`, text] as const);
  const start = [
    ...files,
    ["monitoring/alerts.yaml", lab.solution.files["monitoring/alerts.yaml"] ?? ""],
  ].reduce<World>((world, [path, text = ""]) => writeFile(world, HOME + path, text), startOf(lab));
  const applying = open(start, "sh provided/apply.sh");
  let world = interrupt(advance(applying.world, { for: 3000 }), applying.command);
  expect(exec(world, "helm status deploy").stdout).toContain("pending-install");
  for (const line of ["sh provided/apply.sh", "sh provided/release.sh 2.0", "sh provided/apply.sh"]) {
    const result = exec(world, line);
    expect(result.exitCode, result.stderr).toBe(0);
    ({ world } = result);
  }
  expect(exec(world, "kubectl get deployment web -o wide").stdout).toContain("tea-shop:1.1");
});
