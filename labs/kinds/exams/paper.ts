// A paper is an exam's id and a list of tasks. Its id names each of them, so adding templates never changes a stored paper.
import { encodeLabCode, decodeLabCode } from "../../templating/code.ts";
import type { DataSource } from "../../templating/data-files.ts";
import type { Translation } from "../../text/translation.ts";
import { examTask, type Task } from "./task.ts";
import { examTextIn } from "./text/catalog.ts";

/** An entry of docs/exam.json. */
export interface Exam {
  readonly id: string;
  readonly tasks: number;
  readonly minutes: number;
  readonly passPercent: number;
  readonly domains: readonly Domain[];
}

export interface Domain {
  readonly id: string;
  readonly title: string;
  /** In percent. */
  readonly weight: number;
  readonly competencies: readonly Competency[];
}

interface Competency {
  readonly id: string;
  readonly title: string;
  /** No task exercises it, which makes the exam's papers partial. */
  readonly isLeftOut?: boolean;
}

/** The exam definitions and data files that papers are built from. */
export interface Materials {
  readonly exams: readonly Exam[];
  readonly source: DataSource;
}

export interface Paper {
  /** `paper/EXAM.CODE.CODE….CHECK`, which is all that an attempt or a link must store. */
  readonly id: string;
  readonly exam: Exam;
  readonly minutes: number;
  /** The seed that it was drawn with. */
  readonly seed: number;
  readonly tasks: readonly PaperTask[];
  /** The language of its texts. */
  readonly translation?: Translation | undefined;
}

export interface PaperTask extends Task {
  readonly domain: Domain;
  /** The title of the competency. */
  readonly competency: string;
  /** Its share of the paper in percent. The tasks of a domain divide that domain's weight equally. */
  readonly weight: number;
}

/** The parts of a paper that the learner may see during the exam. */
export interface PaperSheet extends Pick<Paper, "id" | "minutes">, Pick<Exam, "passPercent"> {
  readonly exam: string;
  readonly title: string;
  readonly tasks: readonly TaskSheet[];
  /** Only in a partial paper, which gets no verdict: the titles of the competencies that no paper exercises. */
  readonly leftOut?: readonly string[];
}

export interface TaskSheet extends Pick<PaperTask, "host" | "weight"> {
  /** From 1. */
  readonly number: number;
  readonly id: string;
  readonly title: string;
  /** Markdown. */
  readonly task: string;
}

export interface PaperError {
  /** A sentence for the learner. */
  readonly problem: string;
}

const PREFIX = "paper/";
const ID_LENGTH_MAX = 2000;

export function keyOf(exam: Exam): string {
  return exam.id.toLowerCase();
}

/** The last part holds the minutes and the seed, and its check digits cover the whole id, so a link that was cut short is noticed. */
export function paperId(
  exam: Exam,
  taskIds: readonly string[],
  { minutes, seed }: Pick<Paper, "minutes" | "seed">,
): string {
  const head = PREFIX + [keyOf(exam), ...taskIds.map((id) => id.slice("exam/".length))].join(".");
  return `${head}.${encodeLabCode(head, [minutes, seed])}`;
}

export function openPaper(id: string, { exams, source }: Materials): Paper | PaperError {
  const { translation } = source("exams");
  const examText = examTextIn(translation);
  const facts = { id: id.length > 30 ? `${id.slice(0, 30)}…` : id };
  const [, head = "", check = ""] = (id.length > ID_LENGTH_MAX ? null : /^(paper\/.+\..+)\.(.+)$/.exec(id)) ?? [];
  const [minutes, seed] = decodeLabCode(head, check) ?? [];
  if (minutes === undefined || seed === undefined) return { problem: examText.damagedPaper(facts) };
  const [key, ...codes] = head.slice(PREFIX.length).split(".");
  const exam = exams.find((candidate) => keyOf(candidate) === key);
  const tasks = codes.flatMap((code) => {
    const task = examTask(`exam/${code}`, decodeLabCode("exam", code) ?? [], source);
    return (exam && task && withDomain(exam, task)) ?? [];
  });
  if (exam === undefined || tasks.length < codes.length) return { problem: examText.unknownPaper(facts) };
  const domains = Map.groupBy(tasks, ({ domain }) => domain);
  const total = [...domains.keys()].reduce((sum, { weight }) => sum + weight, 0);
  const weightIn = (domain: Domain): number => (100 * domain.weight) / total / (domains.get(domain)?.length ?? 1);
  return {
    id,
    exam,
    minutes,
    seed,
    translation,
    tasks: tasks.map((task) => ({ ...task, weight: weightIn(task.domain) })),
  };
}

function withDomain(exam: Exam, task: Task): Omit<PaperTask, "weight"> | undefined {
  const [domainId, competencyId] = task.covers[keyOf(exam)]?.split("/") ?? [];
  const domain = exam.domains.find(({ id }) => id === domainId);
  const competency = domain?.competencies.find(({ id }) => id === competencyId)?.title ?? domain?.title ?? "";
  return domain && { ...task, domain, competency };
}

function leftOutOf({ domains }: Exam): readonly string[] {
  return domains.flatMap(({ competencies }) =>
    competencies.filter(({ isLeftOut }) => isLeftOut).map(({ title }) => title),
  );
}

export function paperTitleOf(exam: Exam, translation: Translation | undefined): string {
  const examText = examTextIn(translation);
  return leftOutOf(exam).length === 0
    ? examText.paperTitle({ exam: exam.id })
    : examText.partialTitle({ exam: exam.id });
}

export function sheetOf({ id, exam, minutes, tasks, translation }: Paper): PaperSheet {
  const examText = examTextIn(translation);
  const [firstDomain, ...others] = new Set(tasks.map(({ domain }) => domain.title));
  const leftOut = leftOutOf(exam);
  const title =
    others.length === 0
      ? examText.drillTitle({ exam: exam.id, domain: firstDomain ?? "" })
      : paperTitleOf(exam, translation);
  return {
    id,
    title,
    minutes,
    exam: keyOf(exam),
    passPercent: exam.passPercent,
    ...(leftOut.length === 0 ? {} : { leftOut }),
    tasks: tasks.map(({ lab, words, host, weight }, index) => ({
      number: index + 1,
      id: lab.id,
      title: words.title,
      task: words.task,
      host,
      weight,
    })),
  };
}
