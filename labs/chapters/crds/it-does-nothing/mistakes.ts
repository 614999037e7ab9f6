import type { Mistake } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { APPLY, OWNED, solution, STATUS, withReconcile } from "./solution.ts";
import { OPERATOR } from "./start.ts";

const { answered, edited } = triesOf(solution, "operator.ts");

function written(id: string, says: string, body: string, metadata: string = OWNED): ReturnType<typeof edited> {
  return { id, says, submission: withReconcile(body, metadata) };
}

const UNLESS_THERE = `  const path = deployments + "/" + site.metadata.name;
  if (!api.list(deployments).some((one) => one.metadata.name === site.metadata.name)) {
    api.create(deployments, deploymentFor(site));
  }
  const deployment = api.get(path);
`;

const REMEMBERS = `  const path = deployments + "/" + site.metadata.name;
  if (!api.list(deployments).some((one) => one.metadata.name === site.metadata.name)) {
    api.create(deployments, deploymentFor(site));
  }
  if (known[site.metadata.name] !== site.spec.replicas) {
    api.patch(path, { spec: { replicas: site.spec.replicas } }, "merge");
    known[site.metadata.name] = site.spec.replicas;
  }
  const deployment = api.get(path);
`;

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(answered("deploys", "the definition makes a Deployment", { alone: "deployment" }), "alone/deployment"),
  wrong(answered("runs", "the cluster starts Pods for it", { alone: "pods" }), "alone/pods"),
  wrong(
    edited("creates-always", "creates on every call", () => OPERATOR),
    "follows/ended",
    "follows",
  ),
  wrong(
    edited("once", "looks once", (text) => text.replace("while (true) {\n  for", "{\n  for")),
    "follows/ended",
    "follows",
  ),
  wrong(written("creates-once", "creates what is missing, and leaves what is there", UNLESS_THERE + STATUS), "follows"),
  wrong(
    written("no-owner", "no owner reference", APPLY + STATUS, "    metadata: { name: site.metadata.name },\n"),
    "cleans-up",
  ),
  wrong(
    {
      id: "remembers",
      says: "acts when the website has changed, and on nothing else",
      submission: {
        ...solution,
        files: {
          "operator.ts": `const known = {};\n${withReconcile(REMEMBERS + STATUS).files["operator.ts"] ?? ""}`,
        },
      },
    },
    "repairs",
  ),
  wrong(written("silent", "reports nothing", APPLY), "reports"),
  wrong(
    written("wrong-door", "writes the status with the object", APPLY + STATUS.replace(' + "/status"', "")),
    "reports",
  ),
  wrong(
    written(
      "what-was-wished",
      "reports what was wished",
      APPLY + STATUS.replace("deployment.status?.readyReplicas ?? 0", "99"),
    ),
    "reports",
  ),
  wrong(
    edited("busy", "looks five times a second", (text) => text.replace("sleep(3000)", "sleep(200)")),
    "no-busy-loop",
  ),
  wrong(
    edited("ends-when-empty", "ends when there is no website", (text) =>
      text.replace("  sleep(3000);", "  if (api.list(websites).length === 0) break;\n  sleep(3000);"),
    ),
    "runs-on",
  ),
  {
    id: "never-zero",
    says: "treats zero replicas as one",
    submission: {
      ...solution,
      files: {
        ...solution.files,
        "operator.ts": solution.files["operator.ts"]?.replace("site.spec.replicas", "site.spec.replicas || 1") ?? "",
      },
    },
    refusedBy: "follows",
    reason: "follows/others",
  },
];
