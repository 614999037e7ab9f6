import { readFileSync } from "node:fs";
import { grade, labOf, prepare } from "@workbook/labs";
import * as fc from "fast-check";
import { strFromU8, unzipSync } from "fflate";
import { expect, onTestFinished, test } from "vitest";
import { parseSubmission } from "../../src/cli/submission/submission.ts";
import { unpackMoment } from "../../src/runtime/protocol/moment.ts";
import { workArchive } from "../../src/workbench/files/work-archive.ts";
import { type LiveLab, openLiveLab, type Stored } from "../labs/live-lab.ts";

const PODS = "first-steps/run-a-pod";
const IMAGE = "images/first-image";
const DOCKERFILE = "FROM nginx:1.27\n";
const GREETER = "kubectl run greeter --image=httpd:2.4";

async function open(id: string, stored?: Stored) {
  const live = openLiveLab(labOf(id)!, stored);
  onTestFinished(live.close);
  await live.finish();
  return live;
}

async function run(live: LiveLab, ...lines: string[]) {
  for (const line of lines) {
    live.transcript.text = "";
    live.type(line);
    await live.finish();
  }
  return live.transcript.text;
}

async function undo(live: LiveLab) {
  live.transcript.text = "";
  live.loop.undo();
  await live.finish();
  return live.transcript.text;
}

function reload(live: LiveLab) {
  live.close();
  return open(live.card.id, live.stored);
}

function download({ card, work }: LiveLab) {
  const entries = Object.entries(unzipSync(workArchive(labOf(card.id)!, work())));
  const files = Object.fromEntries(entries.map(([name, bytes]) => [name.replace(`${card.id}/`, ""), strFromU8(bytes)]));
  return parseSubmission({ path: "work", files, unreadable: new Map() }, undefined).submission;
}

const linesOf = (live: LiveLab) => live.work().commands.filter((line) => !/^(?:sleep|cat > \/home)/.test(line));

test("Undo takes back one command, even if that changed only the laptop", async () => {
  const live = await open(IMAGE);
  const login = "docker login registry.workbook.example -u learner -p secret";
  const earlier = ["docker build -t menu .", "kubectl create deployment menu --image=menu", "docker tag menu menu:1.0"];
  live.sync.write("Dockerfile", DOCKERFILE);
  await run(live, ...earlier, login, "docker images");
  expect(await undo(live)).toBe(`# Undone: ${login}\n# Also undone: docker images\n`);
  expect(linesOf(live)).toEqual(earlier);
});

test("Undo restores a file that its command overwrote, unless it was edited since", async () => {
  const live = await open(IMAGE);
  live.sync.write("Dockerfile", DOCKERFILE);
  await run(live, "echo EXPOSE 80 > Dockerfile");
  await undo(live);
  expect(live.sync.files()["Dockerfile"]).toBe(DOCKERFILE);
  await run(live, "echo EXPOSE 80 > Dockerfile");
  live.sync.write("Dockerfile", "FROM httpd\n");
  await undo(live);
  expect([live.sync.files()["Dockerfile"], await run(live, "cat Dockerfile")]).toEqual([
    "FROM httpd\n",
    "FROM httpd\n",
  ]);
});

test("Undo keeps what vi has saved, and leaves it open", async () => {
  const live = await open(PODS);
  await run(live, GREETER, "vi a.txt");
  live.session.command("vi a.txt", "saved\n");
  await run(live, "vi b.txt");
  expect(await undo(live)).toBe(`# Undone: ${GREETER}\n`);
  expect(live.session.state().frame).toMatchObject({ ended: 2, editing: { line: "vi b.txt" } });
  live.session.command("vi b.txt", "open\n");
  expect(await run(live, "cat a.txt b.txt")).toBe("saved\nopen\n");
});

test.each([false, true])(
  "Undo takes back the command that broke a rule, and keeps later work (reload: %s)",
  async (isReloaded) => {
    let live = await open(PODS);
    await run(live, "kubectl delete pod leftover", "kubectl delete pod shop", "kubectl delete pod shop", GREETER);
    if (isReloaded) live = await reload(live);
    expect(await undo(live)).toContain(`# Running again: ${GREETER}\npod/greeter created`);
    expect(linesOf(live)).toEqual(["kubectl delete pod leftover", GREETER]);
    expect(live.loop.state().result).toMatchObject({ isSolved: true, action: { kind: "undo" } });
    expect((await reload(live)).loop.state().result?.isSolved).toBe(true);
  },
);

test("a line for another shell is not run on the laptop", async () => {
  const live = await open(PODS);
  await run(live, "kubectl delete pod shop; ssh worker-1", "touch here", "exit");
  expect(await undo(live)).toContain("# Also undone: touch here\n# Also undone: exit\n");
  expect(live.work().commands).toEqual([]);
});

test("a double click takes back one command", async () => {
  const live = await open(PODS);
  await run(live, "kubectl delete pod shop", GREETER);
  live.loop.undo();
  await undo(live);
  expect(linesOf(live)).toEqual([GREETER]);
});

test("a watch in another terminal ends with Undo, also in the download", async () => {
  const live = await open(PODS);
  live.session.command("kubectl get pods -w", undefined, 1);
  await run(live, GREETER);
  await undo(live);
  expect([linesOf(live), await run(live, "jobs")]).toEqual([["timeout 1.0 kubectl get pods -w"], ""]);
});

test("an edit made during a remote shell reaches the download", async () => {
  const live = await open(PODS);
  await run(live, "ssh worker-1");
  live.sync.write("pod's name.txt", "greeter\n");
  await run(live, "exit", "kubectl run $(cat *name.txt) --image=httpd:2.4", "kubectl delete pod leftover");
  expect(live.loop.state().result?.isSolved).toBe(true);
});

test("a link that 0.7.0 made after Undo opens, and its commands can be undone", async () => {
  const [, packed] = readFileSync("test/released/stored-0.7.0/undo-link.txt", "utf8").trim().split("#at=");
  const cluster = { moment: (await unpackMoment(packed!))!, commands: [], transcript: "" };
  const live = await open(PODS, { files: {}, answers: {}, grades: [], cluster });
  expect(await run(live, "kubectl get pods -o name")).toBe("pod/greeter\npod/leftover\npod/shop\n");
  await undo(live);
  expect(await run(live, "kubectl get pods -o name")).toBe("pod/leftover\npod/shop\n");
  expect(live.sync.files()["pod.yaml"]).toContain("httpd:2.4");
});

/** `#` stands for a number that makes each use a change. */
const CHANGES: readonly { line: string; shell?: string }[] = [
  { line: "kubectl create configmap c#" },
  { line: "kubectl delete pod leftover --ignore-not-found; kubectl run p# --image=httpd:2.4" },
  { line: "echo # > notes.txt" },
  { line: "mv notes.txt old#.txt; touch notes.txt" },
  { line: "kubectl get pods -o name > pods#.txt" },
  { line: "kubectl config set-context c#" },
  { line: "git init -q repo#" },
  { line: "ssh worker-1 ip route add 10.9.#.0/24 dev eth0" },
  { line: "touch /opt/f#", shell: "ssh worker-1" },
  { line: "touch /tmp/f#", shell: "kubectl exec -it shop -- sh" },
];

const SURVEY =
  "kubectl get pods,cm -o name; kubectl config get-contexts; ls -A; cat notes.txt; kubectl exec shop -- ls /tmp; ssh worker-1 'ls /opt; ip route | grep 10.9.'";

const turns = fc.record({
  change: fc.constantFrom(...CHANGES),
  isKept: fc.constantFrom(false, false, true),
  isSplit: fc.boolean(),
  between: fc.shuffledSubarray(["look", "edit", "reload"] as const),
  isReloadedAfter: fc.boolean(),
});

test("a command followed by Undo leaves the cluster, the files and the grade as they were", async () => {
  const lab = labOf(PODS)!;
  const prepared = prepare(lab);
  const observe = async (live: LiveLab) => ({
    cluster: await run(live, SURVEY),
    files: live.sync.files(),
    checks: live.loop.state().result?.final?.findings.map(({ passed }) => passed),
    downloaded: grade(lab, download(live), { prepared }).points,
  });
  const property = fc.property(fc.array(turns, { minLength: 4, maxLength: 4 }), async (all) => {
    let live = await open(PODS);
    live.sync.write("notes.txt", "mine\n");
    live.sync.write("draft.txt", "");
    for (const [number, { change, isKept, isSplit, between, isReloadedAfter }] of all.entries()) {
      const before = await observe(live);
      const line = change.line.replace("#", String(number));
      if (change.shell !== undefined) await run(live, change.shell, line, "exit");
      else live.session.command(line, undefined, isSplit ? 1 : undefined);
      while (live.session.state().frame?.lastCommand === "running") live.session.pass(1000);
      await live.finish();
      for (const action of between) {
        if (action === "look") expect(await run(live, SURVEY)).not.toBe(before.cluster);
        if (action === "edit") live.sync.write("draft.txt", line);
        if (action === "reload") live = await reload(live);
        // The page stores its cluster on a timer.
        await run(live, "true");
      }
      if (isKept) continue;
      expect(await undo(live)).toContain(`# Undone: ${line}\n`);
      expect(live.work().commands).not.toContain(line);
      if (isReloadedAfter) live = await reload(live);
      const edits = between.includes("edit") ? { "draft.txt": line } : {};
      expect(await observe(live)).toEqual({ ...before, files: { ...before.files, ...edits } });
      expect(live.session.state().frame?.isReplayDifferent).not.toBe(true);
    }
    live.close();
  });
  await fc.assert(property, { seed: 1, numRuns: 5, endOnFailure: true });
});
