// Incidents and papers in assignments. An entry's id is the same for everyone, and the learner's name decides what it stands for.
import { createHash } from "node:crypto";
import { assignedIncident, assignedPaper, assignedPaperId, drawIncident, personalId } from "@workbook/labs";
import { dataSource, MATERIALS } from "../generated-labs.ts";
import { InvalidInput } from "../invalid.ts";
import { messages } from "../text.ts";

interface DrawOptions {
  readonly isPerLearner: boolean;
  readonly isSolution: boolean;
  /** The assignment's seed. */
  readonly seed: number;
}

/** The entries that `paper/cka`, `incident/level-2` or `incident/level-2x3` stands for. Any other id stands for itself. */
export function entriesFor(id: string, { isPerLearner, isSolution, seed }: DrawOptions): readonly string[] {
  const exam = MATERIALS.exams.find((one) => `paper/${one.id.toLowerCase()}` === id);
  if (exam === undefined && !id.startsWith("incident/level")) return [id];
  if (isPerLearner && isSolution) throw new InvalidInput(messages.noCommonSolution());
  if (exam !== undefined) return [assignedPaperId({ exam, isPersonal: isPerLearner, seed }, MATERIALS)];
  const [, level, count = "1"] = /^incident\/level-([1-3])(?:x([1-9]))?$/.exec(id) ?? [];
  if (level === undefined) throw new InvalidInput(messages.badIncidentLevel({ id }));
  return Array.from({ length: Number(count) }, (_, index) => {
    const own = seedOfName(`${seed}/${index}`);
    return isPerLearner
      ? assignedIncident(dataSource, Number(level), own)
      : (drawIncident(dataSource, { seed: own, level: Number(level) }) ?? "");
  });
}

/** Three bytes keep the codes short. */
export function seedOfName(name: string): number {
  return createHash("sha256").update(name.normalize()).digest().readUIntBE(0, 3);
}

/** The answer takes a draw, and a class asks for it once per learner. */
const personal = new Map<string, boolean>();

/** Whether the id stands for a different incident or paper for each learner. */
export function isPersonal(id: string): boolean {
  const result =
    personal.get(id) ?? assignedPaper(id, MATERIALS)?.isPersonal ?? personalId(id, 0, dataSource) !== undefined;
  personal.set(id, result);
  return result;
}

/** The lab or paper that a learner with this seed works on. It is the given one, unless that is an entry that stands for another. */
export function idForLearner(id: string, seed: number | undefined): string {
  const paper = assignedPaper(id, MATERIALS);
  const own = paper?.paperFor(seed ?? 0) ?? personalId(id, seed ?? 0, dataSource);
  if (own !== undefined && seed === undefined && paper?.isPersonal !== false)
    throw new InvalidInput(messages.needsLearner({ id }));
  return own ?? id;
}
