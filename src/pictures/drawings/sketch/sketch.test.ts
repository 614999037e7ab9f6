import { exec } from "@workbook/engine";
import { grade, type Lab, labOf, prepare, type Submission } from "@workbook/labs";
import { expect, test } from "vitest";
import { phraseText } from "../../text/sketch.ts";
import { drawReport } from "../../../../test/labs/drawn-report.ts";
import { faultsIn } from "../../../../test/labs/sketch-faults.ts";
import { twoServersLab } from "../../../../test/labs/small-labs.ts";
import { liveDrawing } from "../../worker/lab-picture/live.ts";
import { layOutDiagram } from "./diagram-layout.ts";
import type { Sketch } from "./model.ts";

function edited({ solution }: Lab, from: string | RegExp, to: string): Submission {
  const files = Object.entries(solution.files).map(([path, text]) => [path, text.replace(from, to)] as const);
  return { ...solution, files: Object.fromEntries(files) };
}

test.each([
  ["probes/slow-starter", "failureThreshold: 21", "failureThreshold: 3", "but needs"],
  ["configuration/mount-a-page", "/usr/share/nginx/html", "/srv", "/srv: mounted, but not served"],
  ["probes/database-down", / +readinessProbe:\n(?: {12}.*\n)+/, "", "still ready"],
  ["access/harden-a-pod", "- ALL", "- NET_RAW", "Capabilities: still has 13"],
  ["ingress-l7/repair-an-alb", "target-type: ip", "target-type: instance", "images: no node port"],
  ["ingress-l7/repair-an-alb", /(?<=images\s+pathType: )Prefix/, "Exact", "1. shop.example: only /images"],
  ["ingress-l4/nlb-pod-targets", "enabled=true", "enabled=false", "NLB: sends as 192.168.64.254"],
])("%s draws the cause of a wrong answer", (id, from, to, fault) => {
  const lab = labOf(id)!;
  const [prepared, submission] = [prepare(lab), edited(lab, from, to)];
  const report = grade(lab, submission, { prepared, count: 1 });
  const result = drawReport(lab, prepared, submission, report);
  expect(faultsIn(result?.kind === "failed" ? result.drawing : undefined)[0]).toContain(fault);
});

test("a rollout marks SIGTERM at the end of the preStop pause", () => {
  const lab = labOf("termination/kept-connections")!;
  const { start } = prepare(lab);
  const applied = exec(start, "kubectl apply -f quotes.yaml; sleep 20").world;
  const restarted = exec(applied, "kubectl rollout restart deployment/quotes; sleep 20").world;
  const { charts } = liveDrawing(lab, [start, applied, restarted])!.snapshot.pictures[0] as Sketch;
  const { rows, marks } = charts![0]!;
  const note = rows[0]!.notes!.find(({ text }) => phraseText(text) === "after SIGTERM");
  expect(note!.from - marks![0]!.at).toBeCloseTo(5000, -3);
});

test("the live picture does not say which released volume has the data", () => {
  const lab = labOf("storage/rescue-the-data")!;
  const { diagram } = liveDrawing(lab, [prepare(lab).start])!.snapshot.pictures[0] as Sketch;
  expect(diagram?.parts.filter(({ shape }) => shape === "disk").map(({ note }) => note)).toEqual([
    "Released",
    "Released",
  ]);
});

test("a figure's drawing is a live picture, with trouble and a measure", () => {
  const lab = { ...twoServersLab(), picture: { view: "rooms" } };
  const { start } = prepare(lab);
  const applied = exec(start, "kubectl apply -f office.yaml").world;
  expect(liveDrawing(lab, [start, applied, exec(applied, "sleep 20").world])).toMatchObject({
    showsTrouble: true,
    measure: { kind: "containersRunning", count: 1, total: 2 },
  });
});

test("a forced deletion reveals the old process, and the harm stays after it has ended", () => {
  const lab = labOf("stateful/one-at-a-time")!;
  const { start } = prepare(lab);
  const forced = exec(start, "kubectl delete pod db-0 --force --grace-period=0; sleep 30").world;
  const repaired = exec(forced, "ssh worker-1 'crictl stop $(crictl ps -q)'; sleep 10").world;
  expect(JSON.stringify(liveDrawing(lab, [start]))).not.toContain("mysql");
  expect(faultsIn(liveDrawing(lab, [start, forced]))).toEqual(["mysql: still running", "Volume: two writers"]);
  expect(faultsIn(liveDrawing(lab, [start, repaired]))).toEqual(["mysql: ended too late", "Volume: had two writers"]);
});

test("the live picture marks the faulty Pod only once it has been released", () => {
  const lab = labOf("controllers/quarantine-a-pod")!;
  const { start } = prepare(lab);
  const pod = exec(start, "kubectl get pods -o jsonpath='{.items[1].metadata.name}'").stdout;
  const released = exec(start, `kubectl label pod ${pod} track-; sleep 10`).world;
  expect(faultsIn(liveDrawing(lab, [start]))).toEqual(["/tmp/dump: in which Pod?"]);
  expect(faultsIn(liveDrawing(lab, [start, released]))).toEqual([
    `${pod}: app=shop`,
    "/tmp/dump: its Pod gets traffic",
  ]);
});

test("a new rule redirects new flows, while a running flow follows its entry", () => {
  const lab = labOf("pod-to-service/stale-entry")!;
  const { start } = prepare(lab);
  const withRule = exec(start, lab.solution.commands[0]!).world;
  expect(faultsIn(liveDrawing(lab, [start]))).toEqual(["shop: misrouted", "New flow: misrouted"]);
  expect(faultsIn(liveDrawing(lab, [start, withRule]))).toEqual(["shop: misrouted"]);
});

test("a note that would be shortened takes a line from its icon", () => {
  const part = { id: "disk", shape: "disk", at: [0, 0], name: "disk", note: "Released, data of orders" } as const;
  const { parts } = layOutDiagram({ columns: [1], rows: 1, parts: [part], links: [] }, { width: 100, height: 85 });
  expect(parts[0]?.notes.join(" ")).toBe(part.note);
});
