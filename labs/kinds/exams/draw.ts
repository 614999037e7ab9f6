// Selects the tasks of an exam paper at random, in proportion to the published weights of the domains.
// Different competencies come first. Given the ids of recent papers, it prefers the tasks that were used longest ago,
// so only its id reproduces such a paper. Two troubleshooting tasks of a CKA paper are incidents of level 1.
import { listCauses } from "../incidents/plan.ts";
import { seededRandom } from "../../model/fingerprint.ts";
import { incidentNumbers } from "./from-incident.ts";
import { type Domain, type Exam, keyOf, type Materials, paperId, type PaperError } from "./paper.ts";
import { type LeastRecent, leastRecentIn } from "./recent.ts";
import { hostOf, taskId } from "./task.ts";
import { readTemplate, templateFiles } from "./template.ts";
import { examTextIn } from "./text/catalog.ts";

export interface Wanted {
  /** `cka`, `ckad` or `cks`. */
  readonly exam: string;
  readonly seed: number;
  /** Makes it a drill on the domain with this id. */
  readonly domain?: string | undefined;
  /** The highest numbers that may be drawn, so that later additions do not change the result. */
  readonly highest?: Readonly<Record<"templates" | "applications" | "causes" | "distractions", number>>;
  /** The ids of the learner's papers, latest first. Their tasks are drawn last, so the seed alone no longer gives the paper. */
  readonly recent?: readonly string[] | undefined;
}

type Pool = Materials & { readonly highest: Wanted["highest"]; readonly leastRecent: LeastRecent };

const DRILL = { tasks: 2, minutes: 10 } as const;

/** Keeps the codes short. */
const TASK_SEEDS = 1 << 20;

/** Returns the id of a task for a seed. */
type Candidate = (seed: number) => string;

/** The paper's id. The same seed gives the same paper until templates are added. */
export function drawPaper(options: Wanted, materials: Materials): string | PaperError {
  const { seed, domain: drillDomainId } = options;
  const examText = examTextIn(materials.source("exams").translation);
  const exam = materials.exams.find((candidate) => keyOf(candidate) === options.exam.toLowerCase());
  if (exam === undefined)
    return { problem: examText.unknownExam({ name: options.exam, known: materials.exams.map(keyOf) }) };
  const drillDomain = exam.domains.find(({ id }) => id === drillDomainId);
  if (drillDomainId !== undefined && drillDomain === undefined)
    return { problem: examText.unknownDomain({ name: drillDomainId, known: exam.domains.map(({ id }) => id) }) };
  if (!Number.isSafeInteger(seed) || seed < 0) return { problem: examText.badSeed({ seed: String(seed) }) };
  const key = `${keyOf(exam)}/${seed}`;
  const counts = drillDomain === undefined ? taskCountsOf(exam, key) : new Map([[drillDomain, DRILL.tasks]]);
  const leastRecent = leastRecentIn(options.recent ?? [], materials.source);
  const pool = { ...materials, highest: options.highest, leastRecent };
  const chosen = [...counts].flatMap(([domain, count]) =>
    [...incidentsOf(domain, count, key, pool), ...candidatesOf(exam, domain, key, pool)].slice(0, count),
  );
  const ids = onDistinctHosts(shuffled(chosen, `${key}/order`), key);
  return paperId(exam, ids, { seed, minutes: drillDomain === undefined ? exam.minutes : DRILL.minutes });
}

/** Divides the tasks among the domains by the largest remainder method. The seed breaks ties. */
function taskCountsOf({ domains, tasks }: Exam, key: string): ReadonlyMap<Domain, number> {
  const whole = ({ weight }: Domain): number => Math.floor((weight * tasks) / 100);
  const remainder = ({ weight }: Domain): number => (weight * tasks) % 100;
  const unassigned = domains.reduce((rest, domain) => rest - whole(domain), tasks);
  const ranked = shuffled(domains, key).toSorted((one, other) => remainder(other) - remainder(one));
  return new Map(ranked.map((domain, rank) => [domain, whole(domain) + Number(rank < unassigned)]));
}

/** An incident takes longer than other tasks, so there are two among five troubleshooting tasks and none in a drill. */
function incidentsOf({ id }: Domain, count: number, key: string, pool: Pool): readonly Candidate[] {
  const { source, highest, leastRecent } = pool;
  const incidentCount = id === "troubleshooting" ? Math.floor((count * 2) / 5) : 0;
  if (incidentCount === 0) return [];
  const causes = listCauses(source).filter(
    ({ number }) => incidentNumbers(source, { cause: number, seed: 0, highest }) !== undefined,
  );
  const order = shuffled(causes, `${key}/causes`).toSorted(leastRecent.causes);
  const firstOfEachArea = order.filter((cause) => order.find(({ area }) => area === cause.area) === cause);
  return firstOfEachArea.slice(0, incidentCount).map(
    ({ number }) =>
      (seed) =>
        taskId(incidentNumbers(source, { cause: number, seed, highest }) ?? []),
  );
}

/** The domain's templates in a seeded order. Among equally recent ones, no competency comes twice before each has come once. */
function candidatesOf(exam: Exam, domain: Domain, key: string, pool: Pool): readonly Candidate[] {
  const { source, highest, leastRecent } = pool;
  const files = source("exams");
  const eligible = templateFiles(files).flatMap((file) => {
    const { covers, codeVersion: version = 1, replacedBy } = readTemplate(files, file);
    const competency = covers[keyOf(exam)] ?? "";
    const exists = (number?: number): boolean => number !== undefined && number <= (highest?.templates ?? number);
    const isEligible = exists(file.number) && !exists(replacedBy) && competency.startsWith(`${domain.id}/`);
    return isEligible ? [{ number: file.number, version, competency }] : [];
  });
  const order = shuffled(eligible, `${key}/${domain.id}`).toSorted(leastRecent.templates);
  const rankInCompetency = (template: (typeof order)[number]): number =>
    order.filter(({ competency }) => competency === template.competency).indexOf(template);
  return order
    .toSorted((one, other) => leastRecent.templates(one, other) || rankInCompetency(one) - rankInCompetency(other))
    .map(
      ({ number, version }) =>
        (seed) =>
          taskId([number, version, seed]),
    );
}

/** Returns the task ids, with seeds chosen so that no two tasks have the same host name. */
function onDistinctHosts(candidates: readonly Candidate[], key: string): readonly string[] {
  const byHost = new Map<string, string>();
  for (const [index, candidate] of candidates.entries()) {
    let seed = seededRandom(`${key}/${index}`) % TASK_SEEDS;
    while (byHost.has(hostOf(candidate(seed)))) seed += 1;
    byHost.set(hostOf(candidate(seed)), candidate(seed));
  }
  return [...byHost.values()];
}

function shuffled<Item>(items: readonly Item[], key: string): readonly Item[] {
  const ranked = items.map((item, index) => ({ item, rank: seededRandom(`${key}/${index}`) }));
  return ranked.toSorted((one, other) => one.rank - other.rank).map(({ item }) => item);
}
