// Whatever a learner does in a lab, each download earns on the command line the points that the page stated for it.
// `PROPERTY_RUNS=N` takes N labs, and includes those with many schedules.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isComplete, type Lab, labOf, labs, starterOf } from "@workbook/labs";
import * as fc from "fast-check";
import { zipSync } from "fflate";
import { afterAll, expect, test } from "vitest";
import { answersOf } from "../../src/cards/lab-cards.ts";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";
import {
  describePoints,
  isWorthOffering,
  listOpenQuestions,
  presentWorkOf,
  restoredAnswers,
  workToKeep,
} from "../../src/features/lab/model/steps/points.ts";
import { mainActivityOf } from "../../src/runtime/protocol/card.ts";
import { findBest, withBest } from "../../src/runtime/storage/best-work.ts";
import { type BestWork, noProgress } from "../../src/runtime/storage/progress.ts";
import { readProgress } from "../../src/runtime/storage/read-progress.ts";
import { workArchive } from "../../src/workbench/files/work-archive.ts";
import { startLocal } from "../../src/worker/local.ts";
import { runWorkbook } from "../cli/run-workbook.ts";
import { type LiveLab, openLiveLab } from "../labs/live-lab.ts";

const home = mkdtempSync(join(tmpdir(), "workbook-points-"));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const RUNS = process.env["PROPERTY_RUNS"];

/** Ways to mistype or paste a command, a file or an answer. */
const SLIPS: readonly ((text: string) => string)[] = [
  (text) => `$ ${text}`,
  (text) => text.replace(/ (?=\S)/, "\u00a0"),
  (text) => `${text}\u3000`,
  (text) => `\u200b${text}`,
  (text) => text.replace("-", "–").replace(":", "："),
  (text) => text.slice(1),
  (text) => `${text} >`,
  (text) => `# ${text}`,
  (text) => `＂${text}..`,
  (text) => `\`\`\`\n${text}\n\`\`\``,
  (text) => `${text}\nEND OF FILE\nit's`,
  () => "",
];

const DETOURS = [
  "kubectl delete pods,deployments,services --all --wait=false",
  "kubectl apply -f ../pod.yaml",
  "kubectl get nodes,clusterroles -o yaml > all.yaml",
  "kubectl logs <pod>",
  "echo tea | gzip > tea.gz",
  `echo tea > "it's mine.txt"`,
  "rm -f *.yaml",
  "echo 'a\n\n# b'",
  "exit",
];

const pick = <Item>(items: readonly Item[], choice: number) => items[choice % items.length]!;

function mistypeCell(answer: unknown, slip: (text: string) => string): unknown {
  if (typeof answer === "string") return slip(answer);
  if (Array.isArray(answer)) return answer.toReversed();
  const [key, value] = Object.entries(answer as object).at(-1) ?? [];
  return key === undefined ? answer : { ...(answer as object), [key]: mistypeCell(value, slip) };
}

function apply(live: LiveLab) {
  if (mainActivityOf(live.card) === "files") live.loop.apply();
  else live.type("ls");
}

const ACTIONS = {
  mistype: (live, { solution }, choice) => {
    const line = pick(SLIPS, choice)(pick([DETOURS[0]!, ...solution.commands], choice).split("\n")[0]!);
    // The terminal sends only whole commands, one at a time.
    if (line !== "" && !line.includes("\n") && isComplete(line)) live.type(line);
  },
  detour: (live, _, choice) => live.type(pick(DETOURS, choice)),
  edit: (live, _, choice) => {
    const files = Object.entries(live.work().files);
    const [path, text] = files.length === 0 ? ["notes.txt", "a: b"] : pick(files, choice);
    live.sync.write(path, pick(SLIPS, choice)(text));
    if (choice % 5 > 0) apply(live);
  },
  guess: (live, { solution }, choice) =>
    live.answer(mistypeCell(answersOf(solution.answers), pick(SLIPS, choice)) as BestWork["answers"]),
  interrupt: ({ session }, _, choice) => {
    const terminal = pick([undefined, 1], choice);
    session.command(
      pick(["kubectl get pods -w", "while true; do\nsleep 1\ndone", "sleep 9"], choice),
      undefined,
      terminal,
    );
    session.pass(100);
    session.interrupt(terminal);
  },
  undo: (live) => live.loop.undo(),
  reload: (live) => live.close(),
  solve: (live, lab, choice) => {
    if (choice % 3 > 0) live.answer(answersOf(lab.solution.answers));
    live.sync.replace({ ...live.sync.files(), ...starterOf(lab).files, ...lab.solution.files });
    apply(live);
    if (live.card.takesCommands) lab.solution.commands.forEach(live.type);
  },
} satisfies Record<string, (live: LiveLab, lab: Lab, choice: number) => void>;

type Action = readonly [name: keyof typeof ACTIONS, choice: number];

async function gradeOnCommandLine(...argv: readonly string[]) {
  const { out } = await runWorkbook(home, ["grade", ...argv, "--reporter", "json"]);
  const document = JSON.parse(out) as GradeDocument;
  expect(document.invalid).toEqual([]);
  return document.labs.map(({ points, maxPoints }) => `${points} of ${maxPoints} points`);
}

async function expectStatedPoints(lab: Lab, work: BestWork) {
  writeFileSync(join(home, "work.zip"), workArchive(lab, work));
  expect(await gradeOnCommandLine("work.zip")).toEqual([describePoints(work, []).split(":")[0]]);
}

/** Returns whether the page ended by offering the best work. */
async function play(lab: Lab, actions: readonly Action[]): Promise<boolean> {
  let live = openLiveLab(lab);
  let progress = noProgress;
  const grades: BestWork[] = [];
  for (const [name, choice] of actions) {
    ACTIONS[name](live, lab, choice);
    if (name === "reload") {
      live = openLiveLab(lab, live.stored);
      const read = readProgress(JSON.stringify(progress));
      progress = read.kind === "read" ? read.progress : noProgress;
    }
    await live.finish();
    live.session.pass(pick([0, 700, 2500], choice));
    const state = live.loop.state();
    const graded = workToKeep(state.result);
    if (graded !== undefined) progress = withBest(progress, live.card, graded);
    if (graded !== undefined) grades.push(graded);
    const present = presentWorkOf(state);
    if (present?.passed === true)
      expect(listOpenQuestions(state.result, live.position()).length > 0).toBe(present.points < present.maxPoints);
  }
  apply(live);
  await live.finish();
  const present = presentWorkOf(live.loop.state())!;
  live.close();
  await expectStatedPoints(lab, present);
  const best = findBest(progress, live.card);
  const solved = grades.filter(({ passed }) => passed);
  const most = Math.max(0, ...(solved.length > 0 ? solved : grades).map(({ points }) => points));
  expect(best?.points ?? 0).toBe(most);
  if (best === undefined) return false;
  await expectStatedPoints(lab, best);
  const isWorse = present.passed === best.passed ? present.points < most : best.passed;
  expect(isWorthOffering(best, present)).toBe(isWorse);
  if (!isWorse) return false;
  expect(await startLocal(lab.id, best.files, undefined, best.commands).typed(), "restored").toEqual(best.commands);
  return true;
}

test("every download earns the points that the page stated", async () => {
  const ids = labs
    .filter((lab) => lab.stage === undefined && lab.play.schedules <= (RUNS ? 200 : 1))
    .map(({ id }) => id);
  const names = fc.constantFrom(
    "mistype",
    "mistype",
    "detour",
    "detour",
    "edit",
    "guess",
    "interrupt",
    "undo",
    "reload",
  );
  const detours = fc.array(fc.tuple(names, fc.nat(179)), { minLength: 2, maxLength: 5 });
  const actions = fc
    .tuple(detours, fc.nat(2), detours)
    .map(([before, choice, after]): Action[] => [...before, ["solve", choice], ...after]);
  let offers = 0;
  const property = fc.property(fc.constantFrom(...ids), actions, async (id, steps) => {
    offers += Number(await play(labOf(id)!, steps));
  });
  const experiment: Action[] = [
    ["mistype", 0],
    ["detour", 2],
    ["undo", 1],
    ["solve", 1],
    ["detour", 0],
    ["reload", 0],
  ];
  const examples: [string, Action[]][] = [["first-steps/run-a-pod", experiment]];
  await fc.assert(property, { numRuns: Number(RUNS ?? 8), examples, unbiased: true, endOnFailure: true });
  expect(offers).toBeGreaterThan(0);
});

test("a download earns the same in a class and in a bulk download, also for a teacher's lab", async () => {
  const lab = labOf("first-steps/run-a-pod")!;
  await runWorkbook(home, ["new", "labs/greeter", "--example", "run-a-pod"]);
  await runWorkbook(home, ["start", lab.id, "custom/greeter", "--labs", "labs", "--assignment", "week"]);
  const slips = ["$ kubectl delete pod shop", "kubectl get\u00a0pods", "kubectl apply -f ../pod.yaml", "ls >"];
  const work = { files: {}, answers: {}, commands: [...slips, ...lab.solution.commands] };
  const [book, custom] = [workArchive(lab, work), workArchive({ id: "custom/greeter", version: 1 }, work)];
  mkdirSync(join(home, "class"));
  writeFileSync(join(home, "class/ada.zip"), zipSync({ "book.zip": book, "custom.zip": custom }));
  writeFileSync(join(home, "canvas.zip"), zipSync({ "ada_11_21_book.zip": book, "ada_11_22_custom.zip": custom }));
  const full = expect.stringMatching(/^(\d+) of \1 /);
  for (const path of ["class", "canvas.zip"])
    expect(await gradeOnCommandLine(path, "--class", "--locked", "week/workbook.lock.json")).toEqual([full, full]);
});

test("a solved lab counts its skipped and wrong predictions as open, and a restore keeps the right ones", async () => {
  const lab = labOf("controllers-tour/relabel-a-pod")!;
  const live = openLiveLab(lab);
  const sentenceAfter = async (name: Action[0], choice: number) => {
    ACTIONS[name](live, lab, choice);
    await live.finish();
    const state = live.loop.state();
    return describePoints(presentWorkOf(state), listOpenQuestions(state.result, live.position()));
  };
  expect(await sentenceAfter("detour", 1)).toContain("not solved yet");
  expect(await sentenceAfter("solve", 0)).toContain(`points: ${lab.predictions.length} questions are open.`);
  expect(await sentenceAfter("guess", 0)).toContain("points: one question is open.");

  const present = presentWorkOf(live.loop.state())!;
  const earlier = Object.fromEntries(Object.keys(present.answers).map((id) => [id, "earlier"]));
  const restored = restoredAnswers(live.card, { ...present, answers: earlier }, present.answers, live.position());
  expect(Object.values(restored)).toEqual([...Object.values(present.answers).slice(0, -1), "earlier"]);
  live.close();
});
