import {
  type Answer,
  bonusChecksOf,
  type Check,
  isBelow,
  type Lab,
  type Quiz,
  type Words,
  wordsFrom,
} from "@workbook/labs";
import { allowedChangesOf, hasSituation, isPrediction, requirementsOf, scorecardOf, turnsOf } from "@workbook/labs";
import { type BenchCard, cardNameOf, type LabCard, type LabLinks, type QuizCard } from "../runtime/protocol/card.ts";
import { exampleFor } from "./lab-example.ts";
import { openingLinesOf } from "./opening-lines.ts";
import { minutesForLab } from "./estimates.ts";
import { listDemonstrations } from "./demonstration-cards.ts";
import { definitionsIn, type GlossaryFile } from "./glossary.ts";
import { levelCardOf, sectionOf } from "./level-cards.ts";
import { storedHashesOf } from "./stored-hashes.ts";

/** A file of data that pages fetch, or import from `@generated/workbook/default/<name>`. */
export interface DataFile {
  readonly name: string;
  readonly data: unknown;
}

/** The cards of all labs and quizzes. The labs' own code stays behind: the page loads it with the engine, on demand. */
export async function makeCards(
  glossary: GlossaryFile,
  apartIn: (quiz: string) => readonly string[] = () => [],
  words: Words = wordsFrom(undefined),
  { pageOf, linksOf, addressOf }: Placement = {
    pageOf: () => undefined,
    linksOf: () => ({}),
    addressOf: () => undefined,
  },
): Promise<readonly DataFile[]> {
  const { beliefsOf, labs, misconceptions, pointsOf, quizzes, variantsOf } = await import("@workbook/labs");
  const definitionOf = definitionsIn(glossary);
  const nameOf = definitionsIn(glossary, "name");
  const cardOf = (lab: Lab): BenchCard => {
    const card = benchCard(lab, words, pointsOf(lab), labs);
    const defined = card.words.terms.map(({ term }) => [term, definitionOf(term)] as const);
    const named = card.words.terms.map(({ term }) => [term, nameOf(term)] as const);
    const { level } = card;
    const page = pageOf(lab.id);
    const explainedAt = level && page && addressOf(sectionOf(level));
    return {
      ...withPages(card, pageOf),
      ...linksOf(lab.id),
      ...(level && explainedAt !== undefined && { level: { ...level, explainedAt } }),
      example: exampleFor(lab.id, page),
      definitions: recordOf(defined),
      termNames: recordOf(named),
    };
  };
  return [
    ...labs.flatMap((lab) => labFiles(cardOf(lab))),
    ...quizzes.map((quiz) => {
      const beliefs = new Set(quiz.items.flatMap(variantsOf).flatMap(beliefsOf));
      return {
        name: `quiz-${quiz.chapter}.json`,
        data: { ...quizCard(quiz, words, beliefs), hashes: storedHashesOf(quiz), apart: apartIn(quiz.chapter) },
      };
    }),
    { name: "misconceptions.json", data: words.misconceptions },
    { name: "models.json", data: misconceptions.flatMap(({ id, asIf }) => (asIf === undefined ? [] : [id])) },
  ];
}

type PageOf = (lab: string) => Readonly<Record<"path" | "title" | "text", string>> | undefined;

interface Placement {
  readonly pageOf: PageOf;
  readonly linksOf: (lab: string) => LabLinks;
  /** Of a section, as `PAGE#ANCHOR`. */
  readonly addressOf: (section: string) => string | undefined;
}

function withPages(card: BenchCard, pageOf: PageOf): BenchCard {
  if (card.stage === undefined) return card;
  const scorecard = card.stage.scorecard.map((entry) => {
    const page = pageOf(entry.id);
    return page === undefined ? entry : { ...entry, page: { path: page.path, title: page.title } };
  });
  return { ...card, stage: { ...card.stage, scorecard } };
}

function recordOf(entries: readonly (readonly [string, string | undefined])[]): Readonly<Record<string, string>> {
  return Object.fromEntries(entries.flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));
}

function questionsByCheck(lab: Lab): Readonly<Record<string, string>> {
  return recordOf(
    lab.checks.filter(isPrediction).map((check) => {
      const read = listAnswersRead(lab, check);
      return [check.id, read.length === 1 ? read[0] : undefined];
    }),
  );
}

/** Runs a check with getters that record which answers it reads. */
function listAnswersRead(lab: Lab, check: Check): readonly string[] {
  const read = new Set<string>();
  const answers = {};
  for (const { id } of lab.predictions) Object.defineProperty(answers, id, { get: () => void read.add(id) });
  const evidence = { lab, truth: {}, submission: { files: {}, commands: [], answers } };
  try {
    check.judge(evidence as unknown as Parameters<Check["judge"]>[0]);
  } catch {
    // It needs a cluster from here on.
  }
  return [...read];
}

/** The page stores every number as text. */
export function answerOf(value: unknown): Answer {
  if (Array.isArray(value)) return value.map(String);
  return typeof value === "object" && value !== null ? answersOf(value) : String(value);
}

export function answersOf(values: object): Readonly<Record<string, Answer>> {
  return Object.fromEntries(Object.entries(values).map(([id, value]) => [id, answerOf(value)]));
}

function labFiles(bench: BenchCard): readonly DataFile[] {
  const name = cardNameOf(bench.id);
  return [
    { name: `lab-${name}.json`, data: labCard(bench) },
    { name: `bench-${name}.json`, data: bench },
  ];
}

function labCard({ id, kind, version, points, minutes = 0, words: { title, task } }: BenchCard): LabCard {
  return { id, kind, version, points, minutes, words: { title, task } };
}

/** The stages of a project must be among `others`, and their texts in `words`. */
export function benchCard(lab: Lab, words: Words, points: number, others: readonly Lab[] = [lab]): BenchCard {
  const labWords = words.labs[lab.id];
  if (labWords === undefined) throw new Error(`lab ${lab.id} has no words`);
  const { id, kind, version, files, handIn, predictions, checks, play } = lab;
  const isStory = Object.keys(play.parameters).length > 0;
  return {
    id,
    kind,
    version,
    points,
    minutes: minutesForLab(lab),
    rules: requirementsOf(lab, labWords, words.common),
    mayChange: allowedChangesOf(lab, words.common),
    files,
    openingLines: openingLinesOf(lab),
    handIn,
    takesCommands: lab.takesCommands === true,
    ...([labWords.task, ...lab.solution.commands].some((text) => text.includes("git clone ")) && { clonesFiles: true }),
    predictions,
    observations: lab.foundInCluster ?? [],
    views: lab.views,
    picture: pictureKindOf(lab),
    checks: checks.map((check) => check.id),
    guards: checks
      .filter(({ isInvariant, isScope }) => isInvariant === true || isScope === true)
      .map((check) => check.id),
    scopeChecks: checks.filter(({ isScope }) => isScope === true).map((check) => check.id),
    questionOf: questionsByCheck(lab),
    bonusChecks: bonusChecksOf(lab),
    reference: { ...lab.solution, answers: answersOf(lab.solution.answers) },
    ...stageCardOf(lab, others, words),
    ...levelCardOf(lab, others, words),
    schedules: play.schedules,
    hasStory: isStory,
    demonstrations: listDemonstrations(id, labWords, words),
    words: labWords,
    phrases: words.phrases,
  };
}

function stageCardOf(lab: Lab, others: readonly Lab[], words: Words): Pick<BenchCard, "stage"> {
  if (lab.stage === undefined) return {};
  const { checkSince: _checkSince, retiredIn: _retiredIn, year, ...stage } = lab.stage;
  const turns = turnsOf(lab.play.days ?? []).map(({ day }) => day.checks);
  const scorecard = scorecardOf(lab, others, (id) => words.labs[id]).map((entry, index) => {
    // The preview of a later stage has only its goals.
    const later = index < stage.number ? undefined : others.find(({ id }) => id === entry.id);
    const guards = later?.checks.filter(({ isInvariant }) => isInvariant === true).map(({ id }) => id) ?? [];
    return { ...entry, checks: entry.checks.filter(({ id }) => !guards.includes(id)) };
  });
  const hasYear = year !== undefined && stage.number === scorecard.length;
  const stages = [lab, ...others].filter((other) => other.stage?.project === stage.project);
  const allDirectories = [...new Set(stages.flatMap((other) => other.stage?.directories ?? []))];
  const readOnly = stages.flatMap(({ files }) => files.filter(({ isEditable }) => !isEditable));
  const allReadOnly = [...new Set(readOnly.map(({ path }) => path))];
  const earlier = stages.find((other) => other.stage?.number === stage.number - 1)?.stage?.directories;
  const openingPath = earlier && Object.keys(lab.solution.files).find((path) => !isBelow(earlier, path));
  const paths = { allDirectories, allReadOnly, ...(openingPath !== undefined && { openingPath }) };
  return { stage: { ...stage, turns, scorecard, ...paths, ...(hasYear ? { year } : {}) } };
}

function pictureKindOf({ picture }: Lab): BenchCard["picture"] {
  if (typeof picture !== "object") return picture;
  return picture.checksOnly === true ? "checks" : "drawn";
}

function quizCard(quiz: Quiz, words: Words, beliefs: ReadonlySet<string>): Omit<QuizCard, "hashes" | "apart"> {
  const { chapter, items } = quiz;
  const runs = Object.fromEntries(
    Object.entries(quiz.runs ?? {}).map(([id, run]) => [id, { hasSituation: hasSituation(run) }]),
  );
  const misconceptions = Object.fromEntries(Object.entries(words.misconceptions).filter(([id]) => beliefs.has(id)));
  return { chapter, items, runs, words: words.quizzes[chapter] ?? {}, misconceptions };
}
