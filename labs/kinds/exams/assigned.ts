// An exam paper in an assignment, with the id `paper/EXAM-CODE`. The code pins the catalog, so templates that are added
// later do not change the paper.
import { encodeLabCode, decodeLabCode } from "../../templating/code.ts";
import { highestNumbers } from "../incidents/assigned.ts";
import { seededRandom } from "../../model/fingerprint.ts";
import { drawPaper } from "./draw.ts";
import { type Exam, keyOf, type Materials } from "./paper.ts";
import { templateFiles } from "./template.ts";

export interface AssignedPaper {
  readonly exam: Exam;
  /** Whether each learner has a different paper. */
  readonly isPersonal: boolean;
  /** The id of the paper of the learner with this seed. */
  readonly paperFor: (learner: number) => string;
}

const COMMON_SEED = 1;

/**
 * Precedes the assignment's seed. Releases without seeds expect a template number at this position, so they reject the
 * code.
 */
const SEED_MARKER = 0;

/** `seed` makes the papers differ from those of other assignments. */
export function assignedPaperId(
  { exam, isPersonal, seed }: Omit<AssignedPaper, "paperFor"> & { readonly seed?: number },
  { source }: Materials,
): string {
  const head = `paper/${keyOf(exam)}`;
  const templates = templateFiles(source("exams")).at(-1)?.number ?? 0;
  const seedNumbers = seed === undefined ? [] : [SEED_MARKER, seed];
  return `${head}-${encodeLabCode(head, [Number(isPersonal), ...seedNumbers, templates, ...highestNumbers(source)])}`;
}

/** Undefined for any other id, and for one that needs the templates of a later release. */
export function assignedPaper(id: string, materials: Materials): AssignedPaper | undefined {
  const [, head = "", key = "", code = ""] = /^(paper\/(\w+))-(\w+)$/.exec(id) ?? [];
  const exam = materials.exams.find((candidate) => keyOf(candidate) === key);
  const [personal, ...rest] = decodeLabCode(head, code) ?? [];
  const assignmentSeed = rest[0] === SEED_MARKER ? rest[1] : undefined;
  const [templates, applications = 0, causes = 0, distractions = 0] =
    assignmentSeed === undefined ? rest : rest.slice(2);
  if (exam === undefined || templates === undefined) return undefined;
  if (!templateFiles(materials.source("exams")).some(({ number }) => number === templates)) return undefined;
  const isPersonal = personal === 1;
  const highest = { templates, applications, causes, distractions };
  const paperFor = (learner: number): string => {
    const learnerSeed = isPersonal ? learner : COMMON_SEED;
    const seed = assignmentSeed === undefined ? learnerSeed : seededRandom(`${learnerSeed}/${assignmentSeed}`);
    const drawn = drawPaper({ exam: key, seed, highest }, materials);
    return typeof drawn === "string" ? drawn : id;
  };
  return { exam, isPersonal, paperFor };
}
