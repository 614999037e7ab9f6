// Which test runs when. A unit is what a run can take or leave: a test file, one browser test, or half of the tests of a lab or a chapter.
// For example, the lab `probes/slow-starter` has two units. Its "basics" grade the reference and the starter, and its "answers" all other known answers.
import { basename, matchesGlob } from "node:path";
import { FLOWS } from "./flows.ts";

/** A run of one tier includes the tiers before it. */
export const TIERS = ["main", "ci", "exhaustive", "walk"] as const;
export type Tier = (typeof TIERS)[number];

export type Half = "basics" | "answers";

export interface Unit {
  readonly id: string;
  readonly kind: "module" | "browser" | Half;
  /** Relative to the repository's root, with forward slashes. */
  readonly file: string;
  readonly tier: Tier;
}

const CENTRAL_CHAPTERS = ["components", "etcd", "pods", "cni", "ip-classes", "load-balancing", "probes", "termination"];

/** These show that released programs keep working, and that stored data keeps opening. */
const COMPATIBILITY = [
  "src/cli/lock/update.test.ts",
  "test/compatibility/*.test.ts",
  "test/sessions/kinds-of-work.test.ts",
  "test/e2e/released*.e2e.ts",
];

/** What `npm test` leaves out: most tests that span modules, and the slow files of a module. */
export const NOT_IN_MAIN: readonly string[] = [
  "engine/**/{fork,hostile,second-scheduler}.test.ts",
  "labs/kinds/exams/exams.test.ts",
  "labs/format/version-2.test.ts",
  "labs/grading/**/{causes,compare,stage,timeline}.test.ts",
  "labs/kinds/incidents/**/{feedback,past,postmortem,recent,story}.test.ts",
  "src/cli/{bin,bundle,language,read-own-files,suggested-commands,commands/shell}.test.ts",
  "src/cli/{custom-labs,exam,incident,project,serve,threads}/*.test.ts",
  "src/cli/drill/{drill,export,gate}.test.ts",
  "src/cli/grade/{handed-in,real-cluster}.test.ts",
  "src/runtime/{protocol/free-cluster,simulation/customers,storage/progress}.test.ts",
  "src/tools/{install/chromium,package/prepare,worker/bundle}.test.ts",
  "src/features/lab/result/{failure-graphs,clips}.test.ts",
  "src/pictures/worker/views/demonstration.test.ts",
  "test/**/*.test.{ts,tsx}",
];

/** The exceptions in `test`. */
export const IN_MAIN: readonly string[] = [
  "test/book/{book,claims,competencies,glossary,not-simulated,offered-labs,run-chapter}.test.ts",
  "test/cli/addresses.test.ts",
  "test/labs/{constants,git-answers,lab-reference,lab-timelines}.test.ts",
  "test/sessions/{attempts,lab-loop,reload,restore,storage,terminals,typing}.test.ts",
  "test/{site,structure}/*.test.ts",
  "test/translations/{catalogs,translations}.test.ts",
];

/** CI always runs a file that is faster than this, or that has not been timed yet. */
export const SLOW_SECONDS = 3;

/** The files of `npm test` that are skipped on Windows. */
export const NEED_UNIX_SHELL: readonly string[] = [
  "src/cli/drill/repositories.test.ts",
  "src/cli/kubectl/plugins.test.ts",
  "src/cli/kubectl/real-server.test.ts",
  "src/cli/kubectl/standard-input.test.ts",
  "src/tools/install/install.test.ts",
  "test/structure/workflows.test.ts",
];

export function moduleTier(file: string, seconds: number): Tier {
  if (matchesAny(file, COMPATIBILITY)) return "ci";
  if (matchesAny(file, IN_MAIN) || !matchesAny(file, NOT_IN_MAIN)) return "main";
  return seconds < SLOW_SECONDS ? "ci" : "exhaustive";
}

export function contentTier(chapter: string, half: Half): Tier {
  if (half === "answers") return "exhaustive";
  return CENTRAL_CHAPTERS.includes(chapter) ? "main" : "ci";
}

export function browserTier(file: string, title: string, tags: readonly string[]): Tier {
  if (tags.includes("main")) return "main";
  if (tags.includes("walk")) return "walk";
  const isFlow = FLOWS[basename(file, ".e2e.ts")]?.some((part) => title.includes(part)) ?? false;
  return isFlow || matchesAny(file, COMPATIBILITY) ? "ci" : "exhaustive";
}

export function unitsUpTo(tier: Tier, units: readonly Unit[]): readonly Unit[] {
  return units.filter((unit) => TIERS.indexOf(unit.tier) <= TIERS.indexOf(tier));
}

/** `names` are a browser test's titles, or the name of a half. */
export function unitId(file: string, ...names: readonly string[]): string {
  return [file, ...names].join(" › ");
}

function matchesAny(file: string, globs: readonly string[]): boolean {
  return globs.some((glob) => matchesGlob(file, glob));
}
