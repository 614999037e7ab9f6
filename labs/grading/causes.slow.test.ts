// A failed report names the real cause: a gap in the simulation, a whole error, a failed prerequisite or a file that was not applied.
import { describe, expect, test } from "vitest";
import { labOf, labs } from "../index.ts";
import type { Lab, Submission } from "../model/lab.ts";
import type { Report } from "../model/report.ts";
import { sentenceOf } from "../text/lookup.ts";
import { grade, prepare, reportOfStopped } from "./grade.ts";
import { starterOf } from "./stage.ts";
import english from "../text/en.json" with { type: "json" };

const { messages } = english;

function grader(id: string): (change: (solution: Submission, lab: Lab) => Partial<Submission>) => Report {
  const lab = labOf(id) as Lab;
  const prepared = prepare(lab);
  return (change) => grade(lab, { ...lab.solution, ...change(lab.solution, lab) }, { prepared });
}

const rbac = grader("access/least-privilege");
const service = grader("services/expose-an-app");
const pod = grader("first-steps/write-a-manifest");

const observed = (report: Report): readonly string[] =>
  report.findings.filter(({ passed }) => !passed).map((one) => sentenceOf(report.id, one).observed);

describe("a gap in the simulation", () => {
  const GAP = "ssh worker-1 'tc filter show 2>/dev/null' || true";

  test("is listed with its command and a form that works, and changes no points", () => {
    const report = rbac(({ commands }) => ({ commands: [GAP, GAP, ...commands.slice(1)] }));
    expect(report.notSimulated).toEqual([{ command: "tc filter show", what: "filter", instead: "use tc qdisc show" }]);
    expect(report.points).toBe(rbac(({ commands }) => ({ commands: commands.slice(1) })).points);
  });

  test("is found in a controller's Event", () => {
    const report = grader("storage/write-a-class")(({ files }) => ({
      files: {
        "class.yaml": `${files["class.yaml"]?.replace(/^parameters:.*\n(?: .*\n)*/m, "")}parameters: { type: gp3 }\n`,
      },
    }));
    expect(report.notSimulated).toEqual([
      { command: "PersistentVolumeClaim ledger", what: "parameters with the driver disk.csi.workbook.example" },
    ]);
  });

  test("is not listed for printed text", () => {
    expect(rbac(() => ({ commands: ['echo "tc: not simulated: this" >&2'] })).notSimulated).toEqual([]);
  });

  test.each([
    ["a container's command", "      command: [sed, e, /dev/null]\n", "sed e /dev/null"],
    [
      "a field",
      "      securityContext: { seLinuxOptions: { level: s0 } }\n      command: [sleep, '99']\n",
      "Pod cache",
    ],
  ])("is found in %s", (_, more, command) => {
    expect(pod(({ files }) => ({ files: { "pod.yaml": `${files["pod.yaml"]}${more}` } })).notSimulated).toMatchObject([
      { command },
    ]);
  });
});

describe("an error", () => {
  test("of the hand-in keeps its cause", () => {
    const text =
      "apiVersion: v1\nkind: Service\nmetadata: { name: kubernetes }\nspec: { selector: { matchLabels: { app: catalog } }, ports: [{ port: 80 }] }\n";
    expect(observed(service(() => ({ files: { "service.yaml": text } })))[0]).toMatch(
      /cannot unmarshal object|unrecognized type/,
    );
  });

  test("of the apply appears once", () => {
    const [first, ...others] = observed(service(() => ({ files: { "service.yaml": "a: [" } })));
    expect(first).toMatch(/^service.yaml: On line \d, expected a value/);
    expect(new Set(others)).toEqual(new Set([messages["not-applied"].observed]));
  });

  test("of a typed command keeps its cause, however long it is", () => {
    const { notes = [] } = rbac(() => ({ commands: [`cat ${"a".repeat(5000)}`] }));
    expect(notes[0]?.facts["error"]).toMatch(/^cat: a.{100,700}No such file or directory$/);
  });
});

describe("a check whose prerequisite failed", () => {
  test("is blocked instead of diagnosed", () => {
    const report = pod((_, lab) => starterOf(lab));
    expect(report.findings[1]).toMatchObject({ id: "variable", passed: false, points: 0, blockedBy: "running" });
    expect(observed(report)[1]).toBe("blocked by the check above, “cache runs Redis in the namespace shop”");
  });

  test("is blocked if it reads the same missing object", () => {
    const { findings } = service((_, lab) => starterOf(lab));
    expect(findings.map(({ blockedBy }) => blockedBy)).toEqual([undefined, "endpoints", "endpoints", undefined]);
  });

  test("keeps its points if it passes anyway, and its diagnosis if the prerequisite holds", () => {
    const edited = (from: string, to: string): Report =>
      pod(({ files }) => ({ files: { "pod.yaml": (files["pod.yaml"] ?? "").replace(from, to) } }));
    expect(edited("redis:7.4", "nginx:1.27").findings[1]).toMatchObject({ passed: true, points: 2 });
    expect(observed(edited("checkout", "search"))).toEqual(["search"]);
  });

  test("comes after it in every lab", () => {
    const misplaced = labs.flatMap(({ id, checks, prerequisites = {} }) => {
      const at = (entry: string): number => checks.findIndex((check) => check.id === entry.split(":")[0]);
      return Object.entries(prerequisites).flatMap(([check, needed]) =>
        needed.filter((one) => at(one) < 0 || at(one) >= at(check)).map((one) => `${id} ${check} ${one}`),
      );
    });
    expect(misplaced).toEqual([]);
  });
});

describe("a manifest that was never applied", () => {
  const ACCOUNT = "apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: reporter, namespace: shop }\n";
  const unapplied = (files: Submission["files"], ...commands: string[]): readonly unknown[] =>
    (rbac(() => ({ files, commands })).notes ?? [])
      .filter(({ kind }) => kind === "notApplied")
      .map(({ facts }) => facts["file"]);

  test("is pointed out", () => {
    expect(unapplied({ "access.yaml": ACCOUNT })).toEqual(["access.yaml"]);
    expect(
      unapplied({ "access.yaml": ACCOUNT }, "cat access.yaml", "kubectl apply -f access.yaml --dry-run=server"),
    ).toEqual(["access.yaml"]);
    expect(unapplied({}, "kubectl create serviceaccount reporter -n shop --dry-run=client -o yaml > own.yml")).toEqual([
      "own.yml",
    ]);
  });

  test("is not one that was applied or tried, the starter, or a copy of what the cluster has", () => {
    expect(unapplied({ "access.yaml": ACCOUNT }, "cat access.yaml | kubectl create -f -")).toEqual([]);
    expect(unapplied({ "access.yaml": `${ACCOUNT}wrong: 1\n` }, "kubectl apply -f .")).toEqual([]);
    expect(unapplied({}, "kubectl get deployment web -n shop -o yaml > copy.yaml")).toEqual([]);
  });
});

describe("an answer that breaks a rule", () => {
  const drain = grader("maintenance/stuck-drain");
  const praiseIn = (report: Report): readonly string[] =>
    report.findings.filter(({ passed }) => passed).flatMap((one) => sentenceOf(report.id, one).message || []);

  test("earns nothing if the rule is critical, and is not praised", () => {
    const report = drain(() => ({ commands: ["kubectl drain worker-1 --disable-eviction --force"] }));
    expect(report.points).toBe(0);
    expect(observed(report)[0]).toMatch(/^this does not count, because the answer breaks the rule “search and ledger/);
    expect(praiseIn(report)).toEqual([]);
  });

  test("loses its goals for deleting an object, but not for editing one", () => {
    const withLast = (line: string): Report => drain(({ commands }) => ({ commands: [...commands, line] }));
    expect(withLast("kubectl delete pdb search").points).toBe(0);
    const edited = withLast("kubectl label pdb search team=a");
    expect([edited.points, praiseIn(edited)]).toEqual([4, []]);
  });
});

describe("a check whose own command meets a Pod that is not running", () => {
  const twoPods = grader("first-steps/fix-two-pods");
  const afterEdit = (from: string, to: string): readonly string[] =>
    observed(twoPods(({ files }) => ({ files: { "pods.yaml": (files["pods.yaml"] ?? "").replace(from, to) } })));

  test.each([
    ["POSTGRES_PASSWORD", "DB_PASSWORD", /^the Pod `database` has the status `(?:CrashLoopBackOff|Error)`/],
    ["\nspec:", "\nspec:\n  nodeSelector: { disk: none }", /^the Pod `frontend` has the status `Pending`/],
    ["nginx:1.27", "nginx:1.27\n      command: [echo]\n  restartPolicy: Never", /has the status `Completed`/],
  ])("describes that Pod (%s)", (from, to, state) => {
    expect(afterEdit(from, to)).toEqual([expect.stringMatching(state)]);
  });

  test("says that a workload has no Pod", () => {
    const report = grader("compromised-pod/one-directory")(({ files }) => ({
      files: Object.fromEntries(
        Object.entries(files).map(([path, text]) => [
          path,
          text.replace("      containers:", "      nodeSelector: { disk: none }\n      containers:"),
        ]),
      ),
    }));
    expect(observed(report)).toContain("`daemonset/collector` has no Pod");
  });
});

test("a change beyond the scope is not reported as a failure of the guard that pays for it", () => {
  const report = grader("compromised-pod/one-directory")(() => ({
    commands: ["kubectl apply -f .", "kubectl create clusterrolebinding all --clusterrole=cluster-admin --user=ada"],
  }));
  const charged = report.findings.find(({ reason }) => reason === "over-privileged");
  expect(charged && sentenceOf(report.id, charged).title).toMatch(/new orders, and nothing else was changed$/);
  expect(observed(report)[0]).toMatch(/deletes an object or grants a privilege/);
});

test("a limit that stops a grade is named in plain words", () => {
  const lab = labOf("services/fix-a-service") as Lab;
  expect(observed(reportOfStopped(lab, { seed: 1, count: 1 }, "MemoryBytesMax 268435456"))[0]).toBe(
    "stopped by the limit of 256 MiB of memory",
  );
});

test.each([
  ["MemoryBytesMax 1", messages["limit-reached"].next],
  ["EngineFailed an invariant", messages["simulation-failed"].next],
  ["RunsDiffer: schedule 0", messages["simulation-failed"].next],
])("the advice after %s does not blame the answer", (limit, advice) => {
  const { id, findings } = reportOfStopped(labOf("services/fix-a-service") as Lab, { seed: 1, count: 1 }, limit);
  expect(sentenceOf(id, findings[0]!).message).toMatch(advice);
});
