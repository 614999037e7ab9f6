// Plays random work on a browser's record with the page's functions, hands it in, and compares the page's standing with the command's.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  answerAmong,
  bonusChecksOf,
  compileLab,
  grade,
  isProduced,
  isSolvedBy,
  type Item,
  type ItemAnswer,
  judgeItem,
  type Lab,
  labOf,
  NOT_SURE,
  pointsOf,
  quizzes,
  referenceAnswerOf,
  runOf,
  starterOf,
  type Submission,
  variantsOf,
} from "@workbook/labs";
import * as fc from "fast-check";
import { expect } from "vitest";
import { inThreadPool } from "../cli/in-thread-pool.ts";
import { judgeAnswer } from "../../labs/kinds/quiz/judge-answer.ts";
import { type AssignedItem, idsOf } from "../../src/assignment/assignment.ts";
import { fileNameOf, handInOf } from "../../src/assignment/hand-in.ts";
import { seedOfLearner } from "../../src/assignment/learner-seed.ts";
import { outcomeOf, type Replay } from "../../src/assignment/own-outcome.ts";
import { quizOutcomeOf } from "../../src/assignment/quiz-outcome.ts";
import { type Outcome, standingOf } from "../../src/assignment/standing.ts";
import { storedHashesById } from "../../src/cards/stored-hashes.ts";
import { readAssignmentFile } from "../../src/cli/assign/assignment-file.ts";
import { planOf } from "../../src/cli/assign/plan.ts";
import { contentsOfPlan } from "../../src/cli/assign/site-contents.ts";
import { idForLearner } from "../../src/cli/exercises/generated-entries.ts";
import { generatedLabOf } from "../../src/cli/input/generated-labs.ts";
import { standingIn } from "../../src/cli/reporters/standings.ts";
import { replayWork } from "../../src/features/assignment/worker/replay-work.ts";
import { mergeProjects, newProject, withKept, withReplaced } from "../../src/kinds/project/project-history.ts";
import { servedHashesOf } from "../../src/runtime/protocol/custom-labs.ts";
import { itemOfForm } from "../../src/runtime/protocol/question-form.ts";
import { provideLab } from "../../src/runtime/simulation/labs/labs.ts";
import { withBest } from "../../src/runtime/storage/best-work.ts";
import { withWork } from "../../src/runtime/storage/lab-versions.ts";
import { mergeProgress, noProgress, type Progress } from "../../src/runtime/storage/progress.ts";
import type { Project } from "../../src/runtime/storage/work/project-format.ts";
import { withAnswer } from "../../src/runtime/storage/work/quiz-progress.ts";
import { desk } from "../cli/desk.ts";
import { backupOf } from "../cli/records.ts";
import { loadLab } from "../labs/load.ts";

interface Browser {
  readonly progress: Progress;
  readonly project?: Project | undefined;
}

/** Its numbers choose among the items, their answers and the occasions. */
const MOVE = fc.record({
  kind: fc.constantFrom("work", "work", "work", "work", "work", "type", "switch", "merge", "hand in"),
  item: fc.nat(),
  part: fc.nat(),
  choice: fc.nat(),
  isReview: fc.boolean(),
});

type Move = typeof MOVE extends fc.Arbitrary<infer Value> ? Value : never;

const pick = <Value>(values: readonly Value[], number: number): Value => values[number % values.length]!;

function memoized<Input, Output>(
  compute: (input: Input) => Output,
  keyOf: (input: Input) => unknown = (input) => input,
) {
  const known = new Map<string, Output>();
  return (input: Input): Output => known.getOrInsertComputed(JSON.stringify(keyOf(input)), () => compute(input));
}

function finish(replay: Replay): Outcome {
  for (const steps = replayWork(replay); ;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

function answersTo(item: Item, chapter: string): readonly ItemAnswer[] {
  if ("options" in item) return item.options.map(({ id }) => (item.kind === "multiple" ? [id] : id));
  if (item.kind === "number") return [String(item.right || 0), "977"];
  if (item.kind === "text") return [item.accepted[0] ?? "a", "b"];
  if (item.kind === "order") return [item.steps, item.steps.toReversed()];
  if (item.kind === "match") return [item.pairs, Object.fromEntries(item.left.map((id) => [id, item.right[0]!]))];
  return [
    referenceAnswerOf(
      runOf(
        quizzes.find((quiz) => quiz.chapter === chapter)!,
        item,
      )!,
    ),
    NOT_SURE,
  ];
}

export async function expectSamePoints(fields: string, { numRuns, seed }: { numRuns: number; seed: number }) {
  const { home, run, write, copy, remove, grade: gradeAt } = desk();
  await run("new course --example two-days");
  write("course/assignment.yaml", `title: Course\nsite: false\n${fields}`);
  expect(await run("assign course")).toMatchObject({ code: 0 });
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home, pool: inThreadPool };
  const site = contentsOfPlan(planOf(readAssignmentFile(join(home, "course")), terminal), terminal);
  const [assignment] = site.assignments;
  const items = idsOf(assignment!.parts).map((id) => assignment!.items[id]!);
  const learner = assignment!.isPerLearner ? "Ada" : undefined;
  const learnersSeed = learner === undefined ? undefined : seedOfLearner(learner);
  const drawn = Object.fromEntries(items.map(({ id }) => [id, idForLearner(id, learnersSeed)]));
  const own = new Map(site.labs.map(({ source, card }) => [card.id, (compileLab(source) as { lab: Lab }).lab]));
  for (const lab of own.values()) provideLab(lab);
  const hashes = { ...storedHashesById(quizzes), ...servedHashesOf(site.quizzes ?? []) };
  const labNamed = (id: string): Lab => own.get(id) ?? labOf(id) ?? generatedLabOf(id)!.lab;

  const submissionsTo = memoized((id: string): readonly Submission[] => {
    const lab = labNamed(id);
    const starter = starterOf(lab);
    if (lab.stage !== undefined) return [lab.solution, starter];
    if (own.has(id))
      return [
        {
          ...starter,
          files: { "api.yaml": readFileSync(join(home, "course/labs", id.slice(7), "solution/api.yaml"), "utf8") },
        },
        starter,
      ];
    const mistakes =
      labOf(id) === undefined
        ? []
        : loadLab(id)
            .cases.mistakes.slice(0, 2)
            .map(({ submission }) => submission);
    return [lab.solution, { ...lab.solution, answers: {} }, { ...starter, answers: lab.solution.answers }, ...mistakes];
  });
  const scoreOf = memoized(([id, work]: readonly [string, Submission]) => {
    const report = grade(labNamed(id), work);
    const passed = isSolvedBy({ bonusChecks: bonusChecksOf(labNamed(id)) }, report);
    return { passed, points: report.points, maxPoints: report.maxPoints };
  });
  const replayed = memoized(finish);
  const isRight = memoized(
    ([chapter, item, answer]: readonly [string, Item, ItemAnswer]) =>
      answer !== NOT_SURE && isProduced(item)
        ? judgeAnswer(
            runOf(
              quizzes.find((quiz) => quiz.chapter === chapter)!,
              item,
            )!,
            answer as string,
          ).verdict.kind === "right"
        : answer !== NOT_SURE && judgeItem(item, answer).isRight,
    ([chapter, item, answer]) => [chapter, item.id, item.facts, answer],
  );

  function answer(progress: Progress, { questions = [] }: AssignedItem, move: Move, at: number): Progress {
    // A few questions, so that one is often answered twice.
    const id = pick(questions, move.part % (move.isReview ? 2 : questions.length));
    const [chapter, name] = [id.slice(0, id.lastIndexOf("/")), id.slice(id.lastIndexOf("/") + 1)];
    const served = site.quizzes?.find((quiz) => quiz.id === chapter);
    const question = { id, hash: hashes[id]! };
    if (served !== undefined && "withheld" in served) {
      const given = pick(answersTo(itemOfForm(served.withheld.find((one) => one.id === name)!), chapter), move.choice);
      return withAnswer(progress, question, { at, answer: given, isRight: false, isUnmarked: true }, "assignment");
    }
    const variants = variantsOf(
      quizzes.find((quiz) => quiz.chapter === chapter)!.items.find((one) => one.id === name)!,
    );
    const variant = move.item % variants.length;
    const given = pick(answersTo(variants[variant]!, chapter), move.choice);
    const attempt = { at, answer: given, variant, isRight: isRight([chapter, variants[variant]!, given]) };
    return withAnswer(progress, question, attempt, move.isReview ? "review" : "assignment");
  }

  function editProject({ project }: Browser, item: AssignedItem, move: Move, editedAt: number): Project {
    const stage = 1 + (move.part % 2);
    const id = item.stages![stage - 1]!;
    const { files } = pick(submissionsTo(id), move.choice);
    const set = { files, editedAt, stage, reached: stage, completed: 0 };
    const next = project === undefined ? newProject(item.project!, set) : withReplaced(project, set, "replaced");
    const { passed } = scoreOf([id, { files: answerAmong(labNamed(id), files).files, answers: {}, commands: [] }]);
    return passed ? withKept(next, [{ ...set, reason: "solved" }]) : next;
  }

  function play(browser: Browser, move: Move, savedAt: number): Browser {
    const item = pick(items, move.item);
    const { progress } = browser;
    if (item.kind === "quiz") return { ...browser, progress: answer(progress, item, move, savedAt) };
    if (item.kind === "project") return { progress, project: editProject(browser, item, move, savedAt) };
    const lab = labNamed(drawn[item.id]!);
    const card = { id: lab.id, version: lab.version, points: pointsOf(lab) };
    const work = pick(submissionsTo(lab.id), move.choice);
    const typed = withWork(progress, card, { ...work, savedAt });
    if (move.kind === "type") return { ...browser, progress: typed };
    const score = scoreOf([lab.id, work]);
    return { ...browser, progress: withBest(withWork(typed, card, score), card, { ...work, ...score }) };
  }

  function pageStandings({ progress, project }: Browser) {
    const work = {
      labs: progress.labs,
      projects: project === undefined ? [] : [project],
      isCurrent: () => true,
      seed: learnersSeed,
      drawn,
    };
    return items.map((item) => {
      const outcome =
        item.kind === "quiz" ? quizOutcomeOf(progress, item.questions!, hashes) : outcomeOf(item, work, replayed);
      return [item.id, standingOf(outcome, item.weight)];
    });
  }

  async function commandStandings() {
    const { labs, invalid } = await gradeAt("repository");
    expect(invalid).toEqual([]);
    return labs.map((lab) => [lab.id, standingIn(lab)]);
  }

  copy("course/handout", "repository");
  const states = new Set<string>();
  const property = fc.asyncProperty(fc.array(MOVE, { minLength: 10, maxLength: 40 }), async (moves) => {
    let [here, there]: Browser[] = [{ progress: noProgress }, { progress: noProgress }];
    const handIn = (savedAt: number, edit = (text: string) => text): void => {
      const cover = { about: "", of: assignment!.id, savedAt: savedAt * 1000, learner, drawn };
      const backup = { ...backupOf(here!.progress), projects: here!.project === undefined ? [] : [here!.project] };
      write(`repository/hand-ins/${fileNameOf(cover)}`, edit(JSON.stringify(handInOf(backup, items, cover))));
    };
    const merge = (): void => {
      const project =
        here!.project && there!.project
          ? mergeProjects(here!.project, there!.project)
          : (here!.project ?? there!.project);
      here = { progress: mergeProgress(here!.progress, there!.progress), project };
    };
    handIn(0);
    for (const [index, move] of moves.entries()) {
      if (move.kind === "switch") [here, there] = [there, here];
      else if (move.kind === "merge") merge();
      else if (move.kind === "hand in") handIn(index + 1);
      else here = play(here!, move, index + 1);
    }
    merge();
    handIn(100);
    const together = await commandStandings();
    remove("repository/hand-ins");
    handIn(100);
    const page = pageStandings(here!);
    expect(await commandStandings()).toEqual(page);
    for (const [index, [id, standing]] of page.entries()) {
      const [all, last] = [together[index]![1], standing] as ReturnType<typeof standingIn>[];
      states.add(last!.state);
      // An earlier hand-in can have work that the page never graded, but no other answer to a question.
      if (assignment!.items[id as string]!.kind === "quiz") expect(all).toEqual(last);
      else expect(all!.points).toBeGreaterThanOrEqual(last!.points);
    }
    handIn(100, (text) =>
      text.replaceAll(/"(points|maxPoints)":\d+/g, '"$1":999').replaceAll('"passed":false', '"passed":true'),
    );
    expect(await commandStandings()).toEqual(page);
    remove("repository/hand-ins");
  });
  await fc.assert(property, { numRuns, seed, endOnFailure: true });
  expect([...states]).toEqual(expect.arrayContaining(["solved", "begun", "untouched"]));
}
